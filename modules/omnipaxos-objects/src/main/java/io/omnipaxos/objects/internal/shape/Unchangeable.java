package io.omnipaxos.objects.internal.shape;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The JDK's collections and maps that are immutable or have a fixed size, by the names
 * that identify them in stored data. Some of them throw an exception when they are
 * searched for {@code null}, and some do not. A command may depend on that, so each is
 * restored as the same kind.
 */
final class Unchangeable {

	private static final String LIST = "List.of";

	private static final String SET = "Set.of";

	private static final String MAP = "Map.of";

	private static final String LIST_WITH_NULL = "Stream.toList";

	private static final String SET_WITH_NULL = "Collections.singleton";

	private static final String MAP_WITH_NULL = "Collections.singletonMap";

	private static final String ARRAY = "Arrays.asList";

	private static final String LIST_VIEW = "Collections.unmodifiableList";

	private static final String SET_VIEW = "Collections.unmodifiableSet";

	private static final String MAP_VIEW = "Collections.unmodifiableMap";

	/** Names by the suffix of the class name. */
	private static final Map<String, String> WRAPPERS = Map.of("List", LIST_VIEW, "RandomAccessList", LIST_VIEW, "Set",
			SET_VIEW, "Map", MAP_VIEW);

	private static final String WRAPPER = "java.util.Collections$Unmodifiable";

	/**
	 * Prefixes of the names of classes that can be searched for {@code null}. Those of
	 * Kotlin are returned by its {@code emptyList()} and {@code buildList()}.
	 */
	private static final List<String> WITH_NULL = List.of("java.util.Collections$Empty",
			"java.util.Collections$Singleton", "kotlin.collections.Empty", "kotlin.collections.builders.");

	private static final Set<String> NAMES = Set.of(LIST, SET, MAP, LIST_WITH_NULL, SET_WITH_NULL, MAP_WITH_NULL, ARRAY,
			LIST_VIEW, SET_VIEW, MAP_VIEW);

	private Unchangeable() {
	}

	static boolean isOne(String name) {
		return NAMES.contains(name);
	}

	/** Returns whether an object is a read-only view of another collection. */
	static boolean isWrapper(@Nullable Object object) {
		return object != null && object.getClass().getName().startsWith(WRAPPER);
	}

	/**
	 * Returns the name of an object's kind, or {@code null} if it is not one of these. A
	 * read-only view is assumed to be the only reference to the collection behind it.
	 */
	static @Nullable String name(Object object) {
		String type = object.getClass().getName();
		if (type.equals("java.util.Arrays$ArrayList")) {
			return ARRAY;
		}
		if (type.startsWith(WRAPPER)) {
			return WRAPPERS.get(type.substring(WRAPPER.length()));
		}
		if (WITH_NULL.stream().anyMatch(type::startsWith)) {
			return (object instanceof Map) ? MAP_WITH_NULL : (object instanceof Set) ? SET_WITH_NULL : LIST_WITH_NULL;
		}
		if (object instanceof LateSet set) {
			return set.refusesNull() ? SET : SET_WITH_NULL;
		}
		if (object instanceof LateMap map) {
			return map.refusesNull() ? MAP : MAP_WITH_NULL;
		}
		if (!type.startsWith("java.util.ImmutableCollections$")) {
			return null;
		}
		return (object instanceof Map) ? MAP
				: (object instanceof Set) ? SET : mayHoldNull((List<?>) object) ? LIST_WITH_NULL : LIST;
	}

	private static boolean mayHoldNull(List<?> list) {
		try {
			// Immutable collections return themselves as a copy.
			return List.copyOf(list) != list;
		}
		catch (NullPointerException ex) {
			return true;
		}
	}

	/** Returns a mutable object, to be filled and then passed to {@link #finish}. */
	static Object begin(String name) {
		return switch (name) {
			case SET, SET_WITH_NULL, SET_VIEW -> new LinkedHashSet<>();
			case MAP, MAP_WITH_NULL, MAP_VIEW -> new LinkedHashMap<>();
			default -> new ArrayList<>();
		};
	}

	/**
	 * Makes an object immutable.
	 * @param filled whether it contains all its elements already, as lists do
	 */
	@SuppressWarnings("unchecked")
	static Object finish(String name, Object made, boolean filled) {
		return switch (name) {
			case SET, SET_WITH_NULL ->
				filled ? set(name, (Set<?>) made) : new LateSet((Set<@Nullable Object>) made, name.equals(SET));
			case MAP, MAP_WITH_NULL -> filled ? map(name, (Map<?, ?>) made)
					: new LateMap((Map<@Nullable Object, @Nullable Object>) made, name.equals(MAP));
			case LIST_VIEW -> Collections.unmodifiableList((List<?>) made);
			case SET_VIEW -> Collections.unmodifiableSet((Set<?>) made);
			case MAP_VIEW -> Collections.unmodifiableMap((Map<?, ?>) made);
			case ARRAY -> Arrays.asList(((List<?>) made).toArray());
			case LIST ->
				((List<?>) made).contains(null) ? ((List<?>) made).stream().toList() : List.copyOf((List<?>) made);
			default -> ((List<?>) made).stream().toList();
		};
	}

	private static Set<?> set(String name, Set<?> held) {
		if (name.equals(SET) && !held.contains(null)) {
			return Set.copyOf(held);
		}
		return held.isEmpty() ? Collections.emptySet() : Collections.unmodifiableSet(held);
	}

	private static Map<?, ?> map(String name, Map<?, ?> held) {
		if (name.equals(MAP) && !held.containsKey(null) && !held.containsValue(null)) {
			return Map.copyOf(held);
		}
		return held.isEmpty() ? Collections.emptyMap() : Collections.unmodifiableMap(held);
	}

}
