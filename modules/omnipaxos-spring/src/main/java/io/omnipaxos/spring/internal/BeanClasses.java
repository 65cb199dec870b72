package io.omnipaxos.spring.internal;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Finds the classes of beans, which may have annotations of this library. */
public final class BeanClasses {

	private BeanClasses() {
	}

	/**
	 * Returns the classes of all beans as they were written, without proxies, by the
	 * names with which the beans have to be called, also of those in parent contexts.
	 * Creates no beans, but should be called once singletons exist, because a factory
	 * method may declare less than it returns.
	 */
	public static Map<String, Class<?>> of(ConfigurableListableBeanFactory beans) {
		Map<String, Class<?>> classes = (beans.getParentBeanFactory() instanceof ConfigurableListableBeanFactory parent)
				? of(parent) : new LinkedHashMap<>();
		return addLocal(beans, classes);
	}

	/** Returns the same without the beans of parent contexts. */
	public static Map<String, Class<?>> local(ConfigurableListableBeanFactory beans) {
		return addLocal(beans, new LinkedHashMap<>());
	}

	private static Map<String, Class<?>> addLocal(ConfigurableListableBeanFactory beans,
			Map<String, Class<?>> classes) {
		Stream.of(Object.class, FactoryBean.class)
			.flatMap((type) -> Stream.of(beans.getBeanNamesForType(type)))
			.filter((name) -> !ScopedProxyUtils.isScopedTarget(name))
			.forEach((name) -> {
				Class<?> type = of(beans, name);
				classes.compute(name, (any, hidden) -> (type != null) ? ClassUtils.getUserClass(type) : null);
			});
		return classes;
	}

	private static @Nullable Class<?> of(ConfigurableListableBeanFactory beans, String name) {
		String scoped = ScopedProxyUtils.getTargetBeanName(name);
		return AutoProxyUtils.determineTargetClass(beans, beans.containsBeanDefinition(scoped) ? scoped : name);
	}

	/**
	 * Returns whether a subclass that Spring creates can override a method. A
	 * package-private method can only be overridden in its own package.
	 */
	public static boolean canOverride(Class<?> type, Method method) {
		int modifiers = method.getModifiers();
		Class<?> declaring = method.getDeclaringClass();
		return (modifiers & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0
				&& ((modifiers & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
						|| (declaring.getPackageName().equals(type.getPackageName())
								&& declaring.getClassLoader() == type.getClassLoader()));
	}

}
