package io.omnipaxos.autoconfigure.internal;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.OnLeader;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A bean of the application that can't be made without a node, if there is one: it
 * requires a log, a replicated state, the locks or the works of the cluster, which no
 * other bean provides, or has a method that is durable or has a role.
 *
 * @param bean name of the bean, or {@code null}
 */
record NodeUser(@Nullable String bean) {

	private static final String NAME = NodeUser.class.getName();

	/** These are names, because an application may exclude {@code omnipaxos-work}. */
	private static final Set<String> PROVIDED = Set.of(ReplicatedLog.class.getName(), Replicated.class.getName(),
			ClusterLocks.class.getName(), "io.omnipaxos.work.DurableWork");

	private static final String DURABLE = "io.omnipaxos.work.Durable";

	private static final String[] INJECTED = { "jakarta.inject.Inject", "jakarta.annotation.Resource" };

	/**
	 * Looks for one, once: later there are definitions of this library, which need a node
	 * themselves.
	 */
	static NodeUser in(ConfigurableListableBeanFactory beans) {
		if (beans.getSingleton(NAME) instanceof NodeUser known) {
			return known;
		}
		NodeUser found = new NodeUser(Stream.of(beans.getBeanDefinitionNames())
			.filter((name) -> needsNode(name, beans))
			.findFirst()
			.orElse(null));
		beans.registerSingleton(NAME, found);
		return found;
	}

	private static boolean needsNode(String name, ConfigurableListableBeanFactory beans) {
		if (beans.getBeanDefinition(name).getRole() == BeanDefinition.ROLE_INFRASTRUCTURE) {
			return false;
		}
		try {
			Class<?> type = beans.getType(name, false);
			BeanDefinition definition = beans.getMergedBeanDefinition(name);
			Method factory = (definition instanceof RootBeanDefinition root) ? root.getResolvedFactoryMethod() : null;
			if (factory != null && needsNode(factory, beans)) {
				return true;
			}
			return type != null && !type.getName().startsWith("org.springframework.")
					&& needsNode(ClassUtils.getUserClass(type), definition.getFactoryMethodName() == null, beans);
		}
		// It lacks an optional library, or can't be made either way.
		catch (IllegalStateException | LinkageError ex) {
			return false;
		}
	}

	private static boolean needsNode(Class<?> type, boolean constructed, ConfigurableListableBeanFactory beans) {
		if (constructed && constructors(type).anyMatch((constructor) -> needsNode(constructor, beans))) {
			return true;
		}
		boolean[] found = { false };
		ReflectionUtils.doWithFields(type,
				(field) -> found[0] |= isInjected(field) && isMissing(new DependencyDescriptor(field, true), beans));
		ReflectionUtils.doWithMethods(type,
				(method) -> found[0] |= MergedAnnotations.from(method).isPresent(OnLeader.class)
						|| MergedAnnotations.from(method).isPresent(DURABLE)
						|| (isInjected(method) && needsNode(method, beans)));
		return found[0];
	}

	/** Returns the one that Spring calls, if it has parameters. */
	private static Stream<Constructor<?>> constructors(Class<?> type) {
		Constructor<?>[] all = type.getDeclaredConstructors();
		return Stream.of(all).filter((constructor) -> all.length == 1 || isInjected(constructor));
	}

	private static boolean isInjected(AnnotatedElement element) {
		MergedAnnotations annotations = MergedAnnotations.from(element);
		MergedAnnotation<Autowired> autowired = annotations.get(Autowired.class);
		return autowired.isPresent() ? autowired.getBoolean("required")
				: Stream.of(INJECTED).anyMatch(annotations::isPresent);
	}

	private static boolean needsNode(Executable executable, ConfigurableListableBeanFactory beans) {
		return IntStream.range(0, executable.getParameterCount())
			.mapToObj((index) -> MethodParameter.forExecutable(executable, index))
			.anyMatch((parameter) -> isMissing(new DependencyDescriptor(parameter, true), beans));
	}

	private static boolean isMissing(DependencyDescriptor dependency, ConfigurableListableBeanFactory beans) {
		return PROVIDED.contains(dependency.getDependencyType().getName()) && dependency.isRequired()
				&& beans.getBeanNamesForType(dependency.getResolvableType(), true, false).length == 0;
	}

}
