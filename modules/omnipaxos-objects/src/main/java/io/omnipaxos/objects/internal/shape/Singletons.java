package io.omnipaxos.objects.internal.shape;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Finds the only object of a singleton class: Kotlin's {@code object} and
 * {@code companion object}, Scala's {@code object}, Groovy's {@code @Singleton}, and the
 * usual patterns in Java. Programs compare such objects by identity, as they do with enum
 * constants.
 */
public final class Singletons {

	private Singletons() {
	}

	/** Returns the only object of a class, or {@code null} if there may be others. */
	public static @Nullable Object of(Class<?> type) {
		if (type.isEnum() || type.isRecord() || Modifier.isAbstract(type.getModifiers()) || !hasOneWayToMakeIt(type)) {
			return null;
		}
		List<Object> kept = Stream.of(type, type.getDeclaringClass())
			.filter(Objects::nonNull)
			.flatMap((owner) -> Arrays.stream(owner.getDeclaredFields()))
			.filter((field) -> isConstant(field) && field.getType().isAssignableFrom(type))
			.map(Singletons::valueOf)
			.filter((value) -> value != null && value.getClass() == type)
			.distinct()
			.toList();
		return (kept.size() == 1) ? kept.get(0) : kept.isEmpty() ? given(type) : null;
	}

	/**
	 * Returns whether all objects of a class would be equal, and only the class itself
	 * creates them.
	 */
	private static boolean hasOneWayToMakeIt(Class<?> type) {
		List<Constructor<?>> constructors = Arrays.stream(type.getDeclaredConstructors())
			.filter((constructor) -> !constructor.isSynthetic())
			.toList();
		boolean hidden = constructors.size() == 1 && constructors.get(0).getParameterCount() == 0
				&& Modifier.isPrivate(constructors.get(0).getModifiers());
		// Scala uses these names, and some versions of its compiler add fields to the
		// class.
		return hidden && (type.getName().endsWith("$") || hasNone(type, Modifier.STATIC | Modifier.TRANSIENT)
				&& (Kotlin.isCompiled(type) || inheritsNone(type)));
	}

	/**
	 * Returns whether a class inherits no fields. With inherited ones, a program may
	 * create several objects that differ.
	 */
	private static boolean inheritsNone(Class<?> type) {
		return Stream.<Class<?>>iterate(type.getSuperclass(), Objects::nonNull, Class::getSuperclass)
			.allMatch((owner) -> hasNone(owner, Modifier.STATIC | Modifier.TRANSIENT | Modifier.FINAL));
	}

	/**
	 * Returns whether all fields that a class declares have one of the given modifiers.
	 */
	private static boolean hasNone(Class<?> type, int but) {
		return Arrays.stream(type.getDeclaredFields()).allMatch((field) -> (field.getModifiers() & but) != 0);
	}

	/** Older versions of the Scala compiler do not mark the field as final. */
	private static boolean isConstant(Field field) {
		return Modifier.isStatic(field.getModifiers())
				&& (Modifier.isFinal(field.getModifiers()) || field.getName().equals("MODULE$"));
	}

	private static @Nullable Object valueOf(Field field) {
		try {
			field.setAccessible(true);
			return field.get(null);
		}
		catch (IllegalAccessException | RuntimeException ex) {
			// The class is not accessible to reflection, so it is treated like any other.
			return null;
		}
	}

	/** Calls the accessor of a class that creates its object lazily. */
	private static @Nullable Object given(Class<?> type) {
		try {
			Method method = type.getDeclaredMethod("getInstance");
			if (!Modifier.isStatic(method.getModifiers()) || method.getReturnType() != type) {
				return null;
			}
			method.setAccessible(true);
			Object first = method.invoke(null);
			return (first == method.invoke(null)) ? first : null;
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			// There is no accessor, or it can't be called.
			return null;
		}
	}

}
