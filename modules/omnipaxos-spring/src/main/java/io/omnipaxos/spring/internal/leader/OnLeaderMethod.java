package io.omnipaxos.spring.internal.leader;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.event.Effect;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.StartOver;
import io.omnipaxos.spring.internal.BeanClasses;
import io.omnipaxos.spring.internal.MethodAnnotations;
import org.jspecify.annotations.Nullable;

import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * The settings of an {@link OnLeader @OnLeader} method.
 *
 * @param role role that it needs
 * @param interrupt whether it is interrupted when that is lost
 * @param lockArgument which of its arguments is the lock, or -1
 * @param notRun what it returns on nodes where it does not run
 */
record OnLeaderMethod(String role, boolean interrupt, int lockArgument, @Nullable Object notRun) {

	/**
	 * What calls them takes a method that has returned for done. These are names, because
	 * an application may exclude {@code omnipaxos-work}.
	 */
	private static final List<String> COUNTED = List.of(Effect.class.getName(), OnEvents.class.getName(),
			StartOver.class.getName(), "io.omnipaxos.work.Durable");

	/** Limited by the length of a lock's name. */
	private static final int MAX_ROLE = 190;

	/**
	 * Reads the methods of a class.
	 * @throws IllegalStateException if one would run on all nodes, or has a return type
	 * without a result for nodes where it does not run
	 */
	static Collection<OnLeaderMethod> in(Class<?> type) {
		if (!MethodAnnotations.contain(type, OnLeader.class)) {
			return List.of();
		}
		Map<Method, OnLeaderMethod> methods = MethodIntrospector.selectMethods(type,
				(MethodIntrospector.MetadataLookup<@Nullable OnLeaderMethod>) OnLeaderMethod::of);
		methods.keySet().stream().filter((method) -> !BeanClasses.canOverride(type, method)).forEach((method) -> {
			throw refusal(method, "is only visible in its package, and %s is in another: make it protected or public"
				.formatted(type.getName()));
		});
		return methods.values();
	}

	/**
	 * Reads a method.
	 * @return its settings, or {@code null} if it is not annotated
	 * @throws IllegalStateException if it would run on all nodes, or has a return type
	 * without a result for nodes where it does not run
	 */
	static @Nullable OnLeaderMethod of(Method method) {
		OnLeader annotation = AnnotatedElementUtils.findMergedAnnotation(method, OnLeader.class);
		if (annotation == null) {
			return null;
		}
		int unguarded = Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL;
		if ((method.getModifiers() & unguarded) != 0) {
			throw refusal(method,
					"is private, static or final: a proxy can't intercept it, so it would run on every node");
		}
		boolean optional = method.getReturnType() == Optional.class;
		if (!optional && method.getReturnType() != void.class) {
			throw refusal(method, ("returns %s, but has no result on nodes where it does not run. Return"
					+ " nothing, or an Optional")
				.formatted(method.getReturnType().getSimpleName()));
		}
		COUNTED.stream()
			.filter(MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)::isPresent)
			.forEach((other) -> {
				throw refusal(method,
						"has @%s as well, so it would count as done on nodes where it does not run: remove @OnLeader"
							.formatted(ClassUtils.getShortName(other)));
			});
		if (annotation.value().length() > MAX_ROLE) {
			throw refusal(method, "has a role of %s characters, and the limit is %s"
				.formatted(annotation.value().length(), MAX_ROLE));
		}
		List<Class<?>> arguments = List.of(method.getParameterTypes());
		int lock = arguments.indexOf(ClusterLock.class);
		return new OnLeaderMethod(annotation.value(), annotation.interrupt(), lock, optional ? Optional.empty() : null);
	}

	static IllegalStateException refusal(Method method, String reason) {
		return new IllegalStateException("The @OnLeader method %s.%s %s".formatted(method.getDeclaringClass().getName(),
				method.getName(), reason));
	}

	/** Whether a method has no parameters except for the lock. */
	static boolean takesLockAlone(Method method) {
		return method.getParameterCount() == 1 && method.getParameterTypes()[0] == ClusterLock.class
				&& AnnotatedElementUtils.hasAnnotation(method, OnLeader.class);
	}

}
