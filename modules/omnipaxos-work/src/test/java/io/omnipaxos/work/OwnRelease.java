package io.omnipaxos.work;

import java.util.Arrays;

import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.method.BeanMethod;

/**
 * A bean whose class is a release of its own. Otherwise, all classes in a directory or
 * JAR file are one release.
 */
record OwnRelease(Object bean) {

	void addTo(WorkRunner runner) {
		Class<?> type = this.bean.getClass();
		Arrays.stream(type.getDeclaredMethods())
			.filter((method) -> method.isAnnotationPresent(Durable.class))
			.map((method) -> BeanMethod.of(this.bean, type, method, Values.DEFAULT))
			.map((found) -> new BeanMethod(found.name(), type, this.bean, found.method(), type.getName().hashCode()))
			.forEach(runner::register);
	}

}
