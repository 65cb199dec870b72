package io.omnipaxos.objects.internal.shape;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Recognises what Kotlin's compiler generates. Uses names only, as most applications do
 * not have Kotlin's classes.
 */
final class Kotlin {

	private static final String MARKER = "kotlin.jvm.internal.DefaultConstructorMarker";

	private Kotlin() {
	}

	/**
	 * Returns whether a field belongs to a property declared with {@code by lazy}.
	 */
	static boolean isLazy(Field field) {
		return field.getType().getName().equals("kotlin.Lazy") && field.getName().endsWith("$delegate");
	}

	/**
	 * Returns the constructor of Kotlin's {@code ArrayDeque}, or {@code null} if Kotlin
	 * is not available.
	 */
	static @Nullable Constructor<?> arrayDeque() {
		try {
			return Class.forName("kotlin.collections.ArrayDeque").getConstructor();
		}
		catch (ReflectiveOperationException ex) {
			return null;
		}
	}

	static Object make(Constructor<?> constructor) {
		try {
			return constructor.newInstance();
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("It is Kotlin's own", ex);
		}
	}

	/**
	 * Returns whether the parameters of the constructor are the fields, in their order.
	 * This is so in data classes and value classes, even if they were compiled without
	 * parameter names.
	 */
	static boolean isOfFields(Class<?> type) {
		return isCompiled(type) && Arrays.stream(type.getDeclaredMethods())
			.anyMatch((method) -> method.getName().equals("component1") || method.getName().equals("box-impl"));
	}

	/** Returns whether a class was compiled by Kotlin. */
	static boolean isCompiled(Class<?> type) {
		return Arrays.stream(type.getAnnotations())
			.anyMatch((annotation) -> annotation.annotationType().getName().equals("kotlin.Metadata"));
	}

	/**
	 * Returns the constructor that supports default arguments, or {@code null} if no
	 * parameter has a default.
	 */
	static @Nullable Constructor<?> withDefaults(Constructor<?> constructor) {
		List<Class<?>> types = List.of(constructor.getParameterTypes());
		int masks = masks(types.size());
		return Arrays.stream(constructor.getDeclaringClass().getDeclaredConstructors()).filter((other) -> {
			List<Class<?>> all = List.of(other.getParameterTypes());
			return all.size() == types.size() + masks + 1 && all.subList(0, types.size()).equals(types)
					&& all.get(all.size() - 1).getName().equals(MARKER);
		}).findFirst().orElse(null);
	}

	/**
	 * Returns the arguments for that constructor.
	 * @param arguments values of the parameters
	 * @param absent whether each parameter gets its default
	 */
	static @Nullable Object[] arguments(@Nullable Object[] arguments, boolean[] absent) {
		int count = arguments.length;
		@Nullable Object[] all = Arrays.copyOf(arguments, count + masks(count) + 1);
		for (int mask = 0; mask < masks(count); mask++) {
			int bits = 0;
			for (int i = 32 * mask; i < Math.min(count, 32 * mask + 32); i++) {
				bits |= absent[i] ? 1 << i : 0;
			}
			all[count + mask] = bits;
		}
		return all;
	}

	/**
	 * Returns the number of bit masks, each of which has one bit for each of 32
	 * parameters.
	 */
	private static int masks(int parameters) {
		return (parameters + 31) / 32;
	}

}
