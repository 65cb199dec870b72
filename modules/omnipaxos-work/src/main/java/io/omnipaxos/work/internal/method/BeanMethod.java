package io.omnipaxos.work.internal.method;

import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.state.JobDelay;
import io.omnipaxos.work.internal.state.KeyLimits;
import io.omnipaxos.work.internal.state.WorkerCommand.Limit;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.TypeFactory;

/**
 * A method with {@link Durable @Durable} of a bean.
 *
 * @param name name under which its work is stored
 * @param type class of the bean, without proxies
 * @param code checksum of its release, or zero if that is not known
 * @param job its only step if it is a job, or {@code null} if it has {@link Steps}
 */
public record BeanMethod(String name, Class<?> type, Object bean, Method method, long code, @Nullable JobStep job) {

	/**
	 * The step at which a job waits for its time. The name is stored, so it must not
	 * change.
	 */
	public BeanMethod(String name, Class<?> type, Object bean, Method method, long code) {
		this(name, type, bean, method, code, null);
	}

	public static BeanMethod of(Object bean, Class<?> type, Method method, Values values) {
		return of(bean, type, method, values, UnaryOperator.identity());
	}

	/**
	 * Creates one, after a check.
	 * @throws IllegalArgumentException if the method can't be used, and why
	 */
	public static BeanMethod of(Object bean, Class<?> type, Method method, Values values,
			UnaryOperator<Steps> jobOptions) {
		List<Class<?>> parameters = List.of(method.getParameterTypes());
		boolean isJob = parameters.size() < 2 && !parameters.contains(Steps.class);
		if (!isJob && (parameters.size() != 2 || parameters.get(1) != Steps.class)) {
			throw new IllegalArgumentException(
					("%s must have one parameter for a job, or two parameters for a workflow: its argument, and Steps."
							+ " Pass several values in a record")
						.formatted(method));
		}
		if (!method.trySetAccessible()) {
			throw new IllegalArgumentException("%s must be public".formatted(method));
		}
		String name = name(type, method);
		try {
			JobStep job = isJob ? JobStep.of(annotation(type, method).orElse(null), jobOptions) : null;
			BeanMethod found = new BeanMethod(name, type, bean, method, Release.of(type), job);
			values.check(found.argumentType());
			values.check(found.resultType());
			if (found.limit().atOnce() < 0 || found.limit().perSecond() < 0 || found.keyLimit().most() < 0) {
				throw new IllegalArgumentException("The limits of @Durable can't be negative");
			}
			annotation(type, method).ifPresent(found::checkKind);
			found.checkKey();
			return found;
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("%s: %s".formatted(method, ex.getMessage()), ex);
		}
	}

	/** Refuses what only applies to jobs, or only to workflows. */
	private void checkKind(Durable durable) {
		if (this.job == null && (durable.attempts() != 0 || !durable.timeout().isEmpty() || durable.failOn().length > 0
				|| durable.pauses().length > 0)) {
			throw new IllegalArgumentException(
					"The attempts, timeout, failOn and pauses of @Durable only apply to a job."
							+ " In a method with Steps, use steps.attempts, steps.timeout, steps.failOn or steps.pauses");
		}
		if (this.job != null && durable.undoOn().length > 0) {
			throw new IllegalArgumentException(
					"A job has no steps that undoOn could undo. Remove it, or add a parameter Steps, and use onCancel");
		}
		if (this.method.getParameterCount() == 0 && durable.perKey() > 0) {
			throw new IllegalArgumentException("perKey needs an argument with the key. Without one, use atOnce");
		}
	}

	private static Optional<Durable> annotation(Class<?> type, Method method) {
		if (method.getDeclaringClass() == type && method.isAnnotationPresent(Durable.class)) {
			return Optional.of(method.getAnnotation(Durable.class));
		}
		return supertypes(type).flatMap((one) -> Arrays.stream(one.getDeclaredMethods()))
			.filter((one) -> one.getName().equals(method.getName())
					&& Arrays.equals(one.getParameterTypes(), method.getParameterTypes()))
			.flatMap((one) -> Stream.ofNullable(one.getAnnotation(Durable.class)))
			.findFirst();
	}

	/** Returns the command that sets its limits. */
	Limit limit() {
		return annotation(this.type, this.method)
			.map((durable) -> new Limit(this.name, durable.atOnce(), durable.perSecond()))
			.orElseGet(() -> new Limit(this.name, 0, 0));
	}

	/** Returns the command that sets its limit for each key. */
	public LimitKeys keyLimit() {
		return annotation(this.type, this.method)
			.map((durable) -> new LimitKeys(this.name, durable.key(), durable.perKey()))
			.orElseGet(() -> new LimitKeys(this.name, "", 0));
	}

	/**
	 * Only the names of a plain record are certain before an {@link #argument} is
	 * written.
	 */
	private void checkKey() {
		String path = keyLimit().path();
		if (!path.isEmpty() && keyLimit().most() == 0) {
			throw new IllegalArgumentException("The key of @Durable has no effect without a limit. Add perKey = 1");
		}
		if (path.isEmpty()) {
			return;
		}
		Class<?> argument = this.method.getParameterTypes()[0];
		boolean plain = argument.isRecord() && argument.getAnnotations().length == 0
				&& Arrays.stream(argument.getDeclaredMethods()).allMatch((one) -> one.getAnnotations().length == 0);
		if (plain && Arrays.stream(argument.getRecordComponents())
			.noneMatch((one) -> (path + ".").startsWith(one.getName() + "."))) {
			throw missingKey(path);
		}
	}

	private IllegalArgumentException missingKey(String path) {
		return new IllegalArgumentException(
				"The argument of %s has no '%s'. Set the key of @Durable to the name that a component has in JSON"
					.formatted(this.name, path));
	}

	/** Returns whether its works undo themselves after a failure. */
	public boolean isUndoneBy(Failure failure) {
		return annotation(this.type, this.method).stream()
			.flatMap((durable) -> Arrays.stream(durable.undoOn()))
			.anyMatch((thrown) -> failure.classes().contains(thrown.getName()));
	}

	private static String name(Class<?> type, Method method) {
		String name = annotation(type, method).map(Durable::name).orElse("");
		if (!name.isEmpty()) {
			return name;
		}
		String simple = type.getSimpleName();
		if (simple.isEmpty()) {
			throw new IllegalArgumentException(
					"%s needs a name, because its class has none: set it with @Durable".formatted(method));
		}
		return Character.toLowerCase(simple.charAt(0)) + simple.substring(1) + "." + method.getName();
	}

	/** Returns a class, and after it the classes and interfaces that it extends. */
	public static Stream<Class<?>> supertypes(Class<?> type) {
		return Stream.concat(Stream.of(type),
				Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
					.flatMap(BeanMethod::supertypes));
	}

	/** Returns whether the method can be referred to by a class. */
	boolean isOf(String type) {
		return supertypes(this.type).anyMatch((known) -> known.getName().equals(type));
	}

	/**
	 * Returns whether a reference names this method, and not another one with its name.
	 * It may name a generic one that this one overrides.
	 */
	boolean isNamed(String name, String signature) {
		String parameters = signature.substring(0, signature.indexOf(')'));
		return this.method.getName().equals(name) && Arrays.stream(this.method.getDeclaringClass().getDeclaredMethods())
			.filter((one) -> one.equals(this.method) || (one.isBridge() && one.getName().equals(name)))
			.anyMatch((one) -> MethodType.methodType(void.class, one.getParameterTypes())
				.descriptorString()
				.startsWith(parameters + ")"));
	}

	/** A job without a parameter is started with a time, as by a schedule. */
	public Type argumentType() {
		return (this.method.getParameterCount() > 0) ? resolve(this.method.getGenericParameterTypes()[0])
				: Instant.class;
	}

	/** Returns an argument as JSON. */
	public String argument(Values values, Object argument) {
		String json = write(values, Objects.requireNonNull(argument, "A workflow needs an argument"));
		LimitKeys limit = keyLimit();
		if (limit.most() > 0 && KeyLimits.find(json, limit.path()).isMissingNode()) {
			throw missingKey(limit.path());
		}
		return json;
	}

	/** The publisher of an event may not know that one of its listeners is a job. */
	private String write(Values values, Object argument) {
		try {
			return Objects.requireNonNull(values.write(argumentType(), argument));
		}
		catch (IllegalArgumentException ex) {
			throw (this.job == null) ? ex : new IllegalArgumentException(
					"The job %s can't store its argument. Pass a record of the declared type, with plain values. %s"
						.formatted(name(), ex.getMessage()),
					ex);
		}
	}

	/**
	 * Returns the type of a result that a caller expects: the elements of a list, for
	 * example.
	 */
	public Type exact(Class<?> expected) {
		return (this.method.getReturnType() == expected) ? resultType() : expected;
	}

	public Type resultType() {
		return resolve(this.method.getGenericReturnType());
	}

	/** Returns what a type is for this bean, if the method belongs to a generic class. */
	private Type resolve(Type declared) {
		if (declared instanceof Class<?>) {
			return declared;
		}
		TypeFactory types = JsonMapper.shared().getTypeFactory();
		JavaType owner = types.constructType(this.bean.getClass()).findSuperType(this.method.getDeclaringClass());
		JavaType type = types.resolveMemberType(declared, owner.getBindings());
		return type.hasGenericTypes() ? type : type.getRawClass();
	}

	/** NullAway does not see from the type argument that a job may return nothing. */
	@SuppressWarnings("NullAway")
	public @Nullable Object call(@Nullable Object argument, Steps steps) throws Exception {
		JobIds.timeOf(steps.id()).ifPresent((time) -> steps.sleepUntil(JobDelay.NAME, time));
		if (this.job == null) {
			return invoke(argument, steps);
		}
		return this.job.run(steps, resultType(),
				(key) -> (this.method.getParameterCount() > 0) ? invoke(argument) : invoke());
	}

	private @Nullable Object invoke(@Nullable Object... arguments) throws Exception {
		try {
			return this.method.invoke(this.bean, arguments);
		}
		catch (InvocationTargetException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw (ex.getCause() instanceof Exception thrown) ? thrown : ex;
		}
	}

}
