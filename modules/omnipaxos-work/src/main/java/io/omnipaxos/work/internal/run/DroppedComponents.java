package io.omnipaxos.work.internal.run;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.omnipaxos.work.internal.method.BeanMethod;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/**
 * The components of stored values that a run has dropped, because this release does not
 * know them. Such a run leaves its work to a release that was deployed later. Without
 * one, it continues until it would store a class that has lost a component, unless that
 * class ignores unknown ones. Thread-safe.
 */
public final class DroppedComponents {

	private static final String WAITS = "The workflow waits for a release in which %s has the stored component '%s'."
			+ " If you have removed that, add @JsonIgnoreProperties(\"%2$s\") to the class";

	private final Journal journal;

	/** Another release has written these with the same class. */
	private final Set<Component> declared = ConcurrentHashMap.newKeySet();

	/** These may be unknown to all releases, as the unused fields of a webhook are. */
	private final Set<Component> foreign = ConcurrentHashMap.newKeySet();

	DroppedComponents(Journal journal) {
		this.journal = journal;
	}

	/**
	 * Reads a value.
	 * @param sameType whether it was written with the type with which it is read
	 */
	@Nullable Object read(Type type, @Nullable String json, boolean sameType) {
		Set<Component> dropped = sameType ? this.declared : this.foreign;
		return this.journal.values().read(type, json, (owner, name) -> dropped.add(new Component(owner, name)));
	}

	/**
	 * Leaves the method if it must not make and store a value of a type. A branch that is
	 * being undone has to find and run its compensations.
	 */
	void beforeStoring(Branch current, Type type) {
		if ((this.declared.isEmpty() && this.foreign.isEmpty()) || this.journal.cancelled.isDone()
				|| this.journal.isUndoing(current) || current.hasLost()) {
			return;
		}
		Optional<Component> needed = this.declared.stream()
			.filter((one) -> !one.isIgnored() && one.isIn(JsonMapper.shared().constructType(type), new HashSet<>()))
			.findFirst()
			.or(() -> Stream.concat(this.declared.stream(), this.foreign.stream())
				.findFirst()
				.filter((any) -> this.journal.hasLaterRelease(current)));
		if (needed.isPresent()) {
			throw this.journal.postpone(current, null,
					WAITS.formatted(needed.get().owner().getName(), needed.get().name()));
		}
	}

	/** A component that a class does not have in this release. */
	public record Component(Class<?> owner, String name) {

		/** Returns whether the class asks Jackson to ignore unknown components. */
		boolean isIgnored() {
			JavaType type = JsonMapper.shared().constructType(this.owner);
			return ignoresUnknown(JsonMapper.shared()
				.deserializationConfig()
				.classIntrospectorInstance()
				.introspectClassAnnotations(type)
				.getAnnotation(JsonIgnoreProperties.class));
		}

		private static boolean ignoresUnknown(@Nullable JsonIgnoreProperties said) {
			return said != null && said.ignoreUnknown();
		}

		/** Returns whether values of a type may contain the class. */
		boolean isIn(JavaType type, Set<JavaType> seen) {
			return seen.add(type) && !type.isJavaLangObject() && (type.getRawClass().isAssignableFrom(this.owner)
					|| partsOf(type).anyMatch((part) -> isIn(JsonMapper.shared().constructType(part), seen)));
		}

		private static Stream<Type> partsOf(JavaType type) {
			Class<?> raw = type.getRawClass();
			Stream.Builder<Type> parts = Stream.builder();
			type.getBindings().getTypeParameters().forEach(parts);
			Optional.ofNullable(type.getContentType()).ifPresent(parts);
			if (raw.getClassLoader() != null) {
				Stream.ofNullable(raw.getPermittedSubclasses()).flatMap(Arrays::stream).forEach(parts);
				BeanMethod.supertypes(raw)
					.flatMap((one) -> Arrays.stream(one.getDeclaredFields()))
					.filter((field) -> !Modifier.isStatic(field.getModifiers()))
					.filter((field) -> !ignoresUnknown(field.getAnnotation(JsonIgnoreProperties.class)))
					.forEach((field) -> parts.add(field.getGenericType()));
			}
			return parts.build();
		}

	}

}
