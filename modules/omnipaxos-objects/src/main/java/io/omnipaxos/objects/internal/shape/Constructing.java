package io.omnipaxos.objects.internal.shape;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Creates the objects of a class with its own constructor: the canonical one of a record,
 * otherwise one without parameters, otherwise one whose parameters have the names of
 * fields.
 *
 * @param constructor the constructor
 * @param parameters names of its parameters
 * @param defaults the constructor that Kotlin generates for default arguments, if there
 * are any
 */
record Constructing(Constructor<?> constructor, List<String> parameters, @Nullable Constructor<?> defaults) {

	static Constructing of(Class<?> type, Map<String, Field> fields, String path) {
		if (type.isRecord()) {
			RecordComponent[] components = type.getRecordComponents();
			Class<?>[] types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
			try {
				return accessible(type.getDeclaredConstructor(types),
						Arrays.stream(components).map(RecordComponent::getName).toList(), path);
			}
			catch (NoSuchMethodException ex) {
				throw new IllegalStateException("A record has a canonical constructor", ex);
			}
		}
		return Arrays.stream(type.getDeclaredConstructors())
			.filter((constructor) -> constructor.getParameterCount() == 0)
			.findFirst()
			.map((constructor) -> accessible(constructor, List.of(), path))
			.orElseGet(() -> withParameters(type, fields, path));
	}

	private static Constructing withParameters(Class<?> type, Map<String, Field> fields, String path) {
		return Arrays.stream(type.getDeclaredConstructors())
			.filter((constructor) -> fields.keySet().containsAll(names(constructor, fields)))
			.max((one, other) -> Integer.compare(one.getParameterCount(), other.getParameterCount()))
			.map((constructor) -> accessible(constructor, names(constructor, fields), path))
			.orElseThrow(() -> new ShapeException(("%s: a %s can't be created when it is read. Give it a constructor"
					+ " without parameters (it may be private), or one whose parameters have the names of its fields,"
					+ " compiled with -parameters; or make it a record")
				.formatted(path, type.getSimpleName())));
	}

	/**
	 * Returns the constructor that takes all final fields of a class which also has one
	 * without parameters, or {@code null} if there is none. Without it, final fields
	 * would have to be changed after the object was created.
	 */
	static @Nullable Constructing ofFinals(Class<?> type, Map<String, Field> fields, String path) {
		List<String> finals = fields.values()
			.stream()
			.filter((field) -> Modifier.isFinal(field.getModifiers()))
			.map(Field::getName)
			.toList();
		return Arrays.stream(type.getDeclaredConstructors())
			.filter((constructor) -> constructor.getParameterCount() > 0 && !finals.isEmpty())
			.filter((constructor) -> fields.keySet().containsAll(names(constructor, fields))
					&& names(constructor, fields).containsAll(finals))
			.findFirst()
			.map((constructor) -> accessible(constructor, names(constructor, fields), path))
			.orElse(null);
	}

	/** Returns the names of the parameters; empty strings for unknown ones. */
	private static List<String> names(Constructor<?> constructor, Map<String, Field> fields) {
		List<Class<?>> types = fields.values().stream().<Class<?>>map(Field::getType).toList();
		if (types.equals(List.of(constructor.getParameterTypes()))
				&& Kotlin.isOfFields(constructor.getDeclaringClass())) {
			return List.copyOf(fields.keySet());
		}
		return Arrays.stream(constructor.getParameters())
			.map((parameter) -> parameter.isNamePresent() ? parameter.getName() : "")
			.toList();
	}

	private static Constructing accessible(Constructor<?> constructor, List<String> parameters, String path) {
		Constructor<?> defaults = parameters.isEmpty() ? null : Kotlin.withDefaults(constructor);
		try {
			constructor.setAccessible(true);
			if (defaults != null) {
				defaults.setAccessible(true);
			}
		}
		catch (RuntimeException ex) {
			throw new ShapeException("%s: %s".formatted(path, ex.getMessage()), ex);
		}
		return new Constructing(constructor, parameters, defaults);
	}

	boolean needsNothing() {
		return this.parameters.isEmpty() && !this.constructor.getDeclaringClass().isRecord();
	}

	/**
	 * Creates an object. Missing values get the default of their parameter, or otherwise
	 * zero, false or {@code null}.
	 */
	Object construct(Map<String, @Nullable Object> held) {
		@Nullable Object[] arguments = new Object[this.parameters.size()];
		boolean[] absent = new boolean[arguments.length];
		boolean complete = true;
		for (int i = 0; i < arguments.length; i++) {
			Object argument = held.get(this.parameters.get(i));
			Class<?> type = this.constructor.getParameterTypes()[i];
			arguments[i] = (argument == null && type.isPrimitive()) ? Array.get(Array.newInstance(type, 1), 0)
					: argument;
			absent[i] = argument == null && !held.containsKey(this.parameters.get(i));
			complete &= !absent[i];
		}
		try {
			return (complete || this.defaults == null) ? this.constructor.newInstance(arguments)
					: this.defaults.newInstance(Kotlin.arguments(arguments, absent));
		}
		catch (InvocationTargetException ex) {
			if (ex.getTargetException() instanceof Error error) {
				// An error such as a full heap does not mean that the stored data are
				// wrong.
				throw error;
			}
			throw new ShapeException(refusal(held, RedactedException.describe(ex.getTargetException())),
					RedactedException.of(ex.getTargetException()));
		}
		catch (ReflectiveOperationException | IllegalArgumentException ex) {
			throw new ShapeException("Can't create a %s: %s"
				.formatted(this.constructor.getDeclaringClass().getSimpleName(), ex.getMessage()), ex);
		}
	}

	private String refusal(Map<String, @Nullable Object> held, String why) {
		String type = this.constructor.getDeclaringClass().getSimpleName();
		List<String> added = new ArrayList<>(this.parameters);
		added.removeAll(held.keySet());
		return added.isEmpty() ? "The constructor of %s refuses the stored data: %s".formatted(type, why)
				: ("This %s was stored before it had %s, and its constructor refuses null for that: %s. Let it"
						+ " replace null by a default")
					.formatted(type, added, why);
	}

}
