package io.omnipaxos.spring.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/**
 * A method of a bean that has an annotation.
 *
 * @param bean name of the bean
 * @param type class of the bean, without proxies
 * @param method the method, which may be inherited
 */
public record AnnotatedMethod(String bean, Class<?> type, Method method) {

	/** Finds all of them without creating a bean. */
	public static List<AnnotatedMethod> in(ConfigurableListableBeanFactory beans,
			Class<? extends Annotation> annotation) {
		return BeanClasses.of(beans).entrySet().stream().flatMap((bean) -> of(bean, annotation).stream()).toList();
	}

	/** Finds those that are not in a parent context. */
	public static List<AnnotatedMethod> local(ConfigurableListableBeanFactory beans,
			Class<? extends Annotation> annotation) {
		return BeanClasses.local(beans).entrySet().stream().flatMap((bean) -> of(bean, annotation).stream()).toList();
	}

	/** Returns those of a bean with a name and a class. */
	public static List<AnnotatedMethod> of(Map.Entry<String, Class<?>> bean, Class<? extends Annotation> annotation) {
		Class<?> type = bean.getValue();
		if (!MethodAnnotations.contain(type, annotation)) {
			return List.of();
		}
		return MethodIntrospector
			.selectMethods(type,
					(ReflectionUtils.MethodFilter) (method) -> AnnotatedElementUtils.hasAnnotation(method, annotation))
			.stream()
			.map((method) -> new AnnotatedMethod(bean.getKey(), type, method))
			.toList();
	}

	/**
	 * Returns the method with which the bean has to be called, which may be a proxy.
	 * @throws IllegalStateException if the proxy does not pass on calls of the method, or
	 * returns from them although the work is not done
	 */
	public Method callableOn(Object target) {
		if (AnnotatedElementUtils.hasAnnotation(this.method, Async.class)
				|| AnnotatedElementUtils.hasAnnotation(this.type, Async.class)) {
			throw refusal("would run on another thread, and count as done before it is: remove @Async");
		}
		if (AopUtils.isCglibProxy(target) && !Modifier.isStatic(this.method.getModifiers())
				&& !BeanClasses.canOverride(this.type, this.method)) {
			throw refusal("can't be called through the bean's proxy. Make it public, and neither final nor private");
		}
		Method callable = AopUtils.selectInvocableMethod(this.method, target.getClass());
		ReflectionUtils.makeAccessible(callable);
		return callable;
	}

	private IllegalStateException refusal(String reason) {
		return new IllegalStateException("%s of the bean '%s' %s".formatted(this.method, this.bean, reason));
	}

	/**
	 * Calls a method, and throws its exception. A checked exception is wrapped, and named
	 * in the message.
	 */
	public static @Nullable Object call(Method method, Object bean, Object... arguments) {
		try {
			return ReflectionUtils.invokeMethod(method, bean, arguments);
		}
		catch (UndeclaredThrowableException ex) {
			Throwable thrown = ex.getUndeclaredThrowable();
			throw new IllegalStateException(thrown.toString(), thrown);
		}
	}

}
