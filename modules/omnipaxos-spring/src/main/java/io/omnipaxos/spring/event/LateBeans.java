package io.omnipaxos.spring.event;

import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.internal.BeanClasses;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Refuses beans that are created after the application has started, and whose event
 * methods could not be found by then: they would never be called.
 *
 * @param known classes of the beans, as far as they were known at the start
 */
record LateBeans(Map<String, Class<?>> known) implements BeanPostProcessor {

	/** Checks all beans that are created from now on. */
	static void watch(ConfigurableListableBeanFactory beans) {
		beans.addBeanPostProcessor(new LateBeans(BeanClasses.of(beans)));
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		String name = ScopedProxyUtils.isScopedTarget(beanName) ? ScopedProxyUtils.getOriginalBeanName(beanName)
				: beanName;
		Class<?> expected = this.known.get(name);
		Class<?> type = ClassUtils.getUserClass(bean);
		if (expected != null && expected != type) {
			Stream.of(Effect.class, OnEvents.class)
				.filter((annotation) -> AnnotatedMethod.of(Map.entry(name, expected), annotation).isEmpty())
				.flatMap((annotation) -> AnnotatedMethod.of(Map.entry(name, type), annotation).stream())
				.findFirst()
				.ifPresent((found) -> {
					throw new IllegalStateException(
							"%s would never be called: when the application started, the bean '%s' was only known as %s. Declare it as %s, or not as lazy"
								.formatted(found.method(), name, expected.getName(), type.getName()));
				});
		}
		return bean;
	}

}
