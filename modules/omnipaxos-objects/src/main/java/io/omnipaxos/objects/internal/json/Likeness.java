package io.omnipaxos.objects.internal.json;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares a value with the restored one, field by field. {@code equals} is not enough,
 * as arrays and some classes do not have it, and others ignore some of their fields.
 * Thread-safe.
 */
final class Likeness {

	private final JsonMapper mapper;

	/** Fields that have to be restored, by class. */
	private final Map<Class<?>, List<Field>> fields = new ConcurrentHashMap<>();

	/** Whether a number has to keep its class, as in workflows. A date need not there. */
	private final boolean exact;

	Likeness(JsonMapper mapper, boolean exact) {
		this.mapper = mapper;
		this.exact = exact;
	}

	/** Returns what is different in the restored value, or {@code null} if nothing is. */
	@Nullable String difference(Object written, Object read) {
		String difference = new Comparison(false).compare(written, read, "");
		if (difference == null) {
			return null;
		}
		// A getter may compute a value at its first call and keep it in a field.
		this.mapper.writeValueAsBytes(read);
		return new Comparison(true).compare(written, read, "");
	}

	private List<Field> fieldsOf(Class<?> type) {
		return this.fields.computeIfAbsent(type, this::findFields);
	}

	private List<Field> findFields(Class<?> type) {
		Set<String> ignored = Introspection.ignored(this.mapper, this.mapper.constructType(type));
		List<Field> found = new ArrayList<>();
		for (Class<?> part = type; part != null && !isOfTheJdk(part); part = part.getSuperclass()) {
			for (Field field : part.getDeclaredFields()) {
				if (isState(field) && !ignored.contains(field.getName())) {
					field.setAccessible(true);
					found.add(field);
				}
			}
		}
		return found;
	}

	/** Returns whether a field is part of the object's value. */
	static boolean isState(Field field) {
		return !field.isSynthetic() && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
	}

	static boolean isOfTheJdk(Class<?> type) {
		return type.getName().startsWith("java.") || type.getName().startsWith("javax.");
	}

	private static String differs(String path, String how) {
		return (path.isEmpty() ? "it" : path) + " " + how;
	}

	private static String className(Object value) {
		return value.getClass().getSimpleName();
	}

	/** A single comparison of two values. */
	private final class Comparison {

		/**
		 * Whether to call {@code hashCode} first, because some objects cache the result
		 * in a field.
		 */
		private final boolean hashing;

		/**
		 * Objects that were compared or are being compared, as they may refer to each
		 * other.
		 */
		private final Map<Object, Object> seen = new IdentityHashMap<>();

		Comparison(boolean hashing) {
			this.hashing = hashing;
		}

		@Nullable String compare(@Nullable Object was, @Nullable Object is, String path) {
			if (was == is) {
				return null;
			}
			if (was instanceof Optional<?> || is instanceof Optional<?>) {
				return compareOptionals(was, is, path);
			}
			if (was == null) {
				return differs(path, "is null, and is read as a " + className(Objects.requireNonNull(is)));
			}
			if (is == null) {
				return differs(path, "is read as null");
			}
			if (was instanceof Collection<?> before && is instanceof Collection<?> after) {
				return compareCollections(before, after, path);
			}
			if (was instanceof Map<?, ?> before && is instanceof Map<?, ?> after) {
				return compareMaps(before, after, path);
			}
			if ((Likeness.this.exact ? isSameDate(was, is) : isSameNumber(was, is))
					|| was instanceof JsonNode && was.toString().equals(is.toString())) {
				return null;
			}
			if (was.getClass() != is.getClass()) {
				return differs(path, "is a %s, and is read as a %s".formatted(className(was), className(is)));
			}
			if (was.getClass().isArray()) {
				return compareArrays(was, is, path);
			}
			if (was instanceof Enum<?> || isOfTheJdk(was.getClass())) {
				return isSameOfTheJdk(was, is) ? null : differs(path, "is read as another value");
			}
			return (this.seen.put(was, is) == is) ? null : compareFields(was, is, path);
		}

		private @Nullable String compareOptionals(@Nullable Object was, @Nullable Object is, String path) {
			boolean both = (was == null || was instanceof Optional<?>) && (is == null || is instanceof Optional<?>);
			return both ? compare(content(was), content(is), path) : differs(path, "is read as something else");
		}

		private static @Nullable Object content(@Nullable Object optional) {
			return (optional != null) ? ((Optional<?>) optional).orElse(null) : null;
		}

		/** If no type is declared, JSON does not distinguish a long from an int. */
		private static boolean isSameNumber(Object was, Object is) {
			return was instanceof Number && is instanceof Number && was.getClass() != is.getClass()
					&& was.toString().equals(is.toString());
		}

		/** A database puts a {@code Timestamp} into a {@code Date}. */
		private static boolean isSameDate(Object was, Object is) {
			return is.getClass() == Date.class && isOfTheJdk(was.getClass()) && is.equals(was);
		}

		private static boolean isSameOfTheJdk(Object was, Object is) {
			if (was instanceof AtomicReference<?> before && is instanceof AtomicReference<?> after) {
				return Objects.deepEquals(before.get(), after.get());
			}
			return was.equals(is) || !hasEquality(was.getClass()) && text(was).equals(text(is));
		}

		/**
		 * A native image may not have the method metadata; most classes of the JDK do.
		 */
		private static boolean hasEquality(Class<?> type) {
			try {
				return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
			}
			catch (NoSuchMethodException ex) {
				return true;
			}
		}

		/**
		 * Returns the result of {@code toString}, unless that contains the identity hash
		 * code.
		 */
		private static String text(Object value) {
			return value.toString().replace("@" + Integer.toHexString(System.identityHashCode(value)), "");
		}

		private @Nullable String compareArrays(Object was, Object is, String path) {
			int length = Array.getLength(was);
			if (length != Array.getLength(is)) {
				return differs(path, "is read with another length");
			}
			if (was.getClass().getComponentType().isPrimitive()) {
				return Objects.deepEquals(was, is) ? null : differs(path, "is read with other elements");
			}
			for (int i = 0; i < length; i++) {
				String difference = compare(Array.get(was, i), Array.get(is, i), path + "[" + i + "]");
				if (difference != null) {
					return difference;
				}
			}
			return null;
		}

		private @Nullable String compareCollections(Collection<?> was, Collection<?> is, String path) {
			if (was instanceof Set<?> != is instanceof Set<?> || was instanceof List<?> && !(is instanceof List<?>)) {
				return differs(path, "is a %s, and is read as a %s".formatted(className(was), className(is)));
			}
			if (was.size() != is.size()) {
				return differs(path, "has %s elements, and is read with %s".formatted(was.size(), is.size()));
			}
			if (was instanceof SortedSet<?> before && is instanceof SortedSet<?> after
					&& !Objects.equals(before.comparator(), after.comparator())) {
				return differs(path, "is read without its comparator");
			}
			if (was instanceof Set<?>) {
				return was.equals(is) ? null : compareUnordered(was, is, path);
			}
			Iterator<?> after = is.iterator();
			int index = 0;
			for (Object element : was) {
				String difference = compare(element, after.next(), path + "[" + index + "]");
				if (difference != null) {
					return difference;
				}
				index++;
			}
			return null;
		}

		/** Sets of objects without {@code equals} are restored in another order. */
		private @Nullable String compareUnordered(Collection<?> was, Collection<?> is, String path) {
			Map<String, Deque<Object>> byJson = new HashMap<>();
			for (Object element : is) {
				byJson.computeIfAbsent(json(element), (json) -> new ArrayDeque<>()).add(Optional.ofNullable(element));
			}
			for (Object element : was) {
				Deque<Object> candidates = byJson.get(json(element));
				Object candidate = (candidates != null) ? candidates.poll() : null;
				String difference = (candidate != null) ? compare(element, content(candidate), path + "[]")
						: differs(path + "[]", "is read as another element");
				if (difference != null) {
					return difference;
				}
			}
			return null;
		}

		private String json(@Nullable Object element) {
			return Likeness.this.mapper.writeValueAsString(element);
		}

		private @Nullable String compareMaps(Map<?, ?> was, Map<?, ?> is, String path) {
			if (was.size() != is.size()) {
				return differs(path, "has %s keys, and is read with %s".formatted(was.size(), is.size()));
			}
			if (was instanceof SortedMap<?, ?> before && is instanceof SortedMap<?, ?> after
					&& !Objects.equals(before.comparator(), after.comparator())) {
				return differs(path, "is read without its comparator");
			}
			for (Map.Entry<?, ?> entry : was.entrySet()) {
				Object key = entry.getKey();
				Object value = is.get(key);
				if (value == null && !is.containsKey(key)) {
					return differs(path, "is read with other keys than its " + className(key));
				}
				String difference = compare(entry.getValue(), value, path + "{}");
				if (difference != null) {
					return difference;
				}
			}
			return null;
		}

		private @Nullable String compareFields(Object was, Object is, String path) {
			List<Field> state;
			try {
				state = fieldsOf(was.getClass());
			}
			catch (InaccessibleObjectException ex) {
				return was.equals(is) ? null : differs(path, "does not equal what is read of it");
			}
			if (this.hashing) {
				was.hashCode();
				is.hashCode();
			}
			for (Field field : state) {
				String difference = compare(valueOf(field, was), valueOf(field, is),
						path.isEmpty() ? field.getName() : path + "." + field.getName());
				if (difference != null) {
					return difference;
				}
			}
			return null;
		}

		private static @Nullable Object valueOf(Field field, Object object) {
			try {
				return field.get(object);
			}
			catch (IllegalAccessException ex) {
				throw new IllegalStateException("It was made accessible", ex);
			}
		}

	}

}
