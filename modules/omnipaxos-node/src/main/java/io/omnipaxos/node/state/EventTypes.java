package io.omnipaxos.node.state;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.omnipaxos.node.state.StateEntryCodec.UnknownToThisVersionException;
import org.jspecify.annotations.Nullable;

/** The events that the commands of a state may publish, by name and by class. */
final class EventTypes {

	static final EventTypes NONE = new EventTypes();

	private final Map<String, NamedType<Object>> byName = new TreeMap<>();

	private final Map<Class<?>, NamedType<Object>> byClass = new HashMap<>();

	private final Map<String, Class<?>> classes = new HashMap<>();

	private EventTypes() {
	}

	/** Returns these events with additional ones. */
	EventTypes with(Collection<Class<?>> types) {
		EventTypes all = new EventTypes();
		all.byName.putAll(this.byName);
		all.byClass.putAll(this.byClass);
		all.classes.putAll(this.classes);
		types.forEach(all::add);
		return all;
	}

	private void add(Class<?> type) {
		if (type.isSealed() && !type.isEnum()) {
			List.of(type.getPermittedSubclasses()).forEach(this::add);
		}
		if (this.byClass.containsKey(type) || isFamily(type)) {
			return;
		}
		if (Modifier.isAbstract(type.getModifiers()) && !type.isEnum()) {
			throw new IllegalArgumentException(
					"%s is not a class of events: name records, or a sealed interface of these"
						.formatted(type.getName()));
		}
		EventName named = type.getAnnotation(EventName.class);
		NamedType<Object> event = new NamedType<>((named != null) ? named.value() : NamedType.simpleNameOf(type), type);
		this.byClass.put(type, event);
		this.classes.put(event.name(), type);
		if (this.byName.put(event.name(), event) != null) {
			throw new IllegalArgumentException(
					"Two events are named %s: set another @EventName for one of them".formatted(event.name()));
		}
	}

	private static boolean isFamily(Class<?> type) {
		return type.isSealed() && Modifier.isAbstract(type.getModifiers()) && !type.isEnum();
	}

	Set<Class<?>> classes() {
		return this.byClass.keySet();
	}

	/** Returns the names of the types that belong to a class. */
	Set<String> namesOf(Class<?> wanted) {
		return this.classes.entrySet()
			.stream()
			.filter((type) -> wanted.isAssignableFrom(type.getValue()))
			.map(Map.Entry::getKey)
			.collect(Collectors.toUnmodifiableSet());
	}

	/** Returns the type of an event that will be published. */
	NamedType<Object> of(Object event) {
		NamedType<Object> type = this.byClass
			.get((event instanceof Enum<?> constant) ? constant.getDeclaringClass() : event.getClass());
		if (type == null) {
			throw new UnnamedTypeException(
					"%s is not among the events of this state, which are %s. Name its class where the type of the state is described"
						.formatted(event.getClass().getName(), this.byName.keySet()));
		}
		return type;
	}

	/**
	 * Checks that there can be events of a class.
	 * @throws IllegalArgumentException if not
	 */
	void checkWanted(Class<?> wanted) {
		if (this.byClass.keySet().stream().noneMatch(wanted::isAssignableFrom)) {
			throw new IllegalArgumentException(
					("This state has no event of type %s, but %s. Name its class where the type of the state is"
							+ " described")
						.formatted(wanted.getName(), this.byName.keySet()));
		}
	}

	/**
	 * Returns the type with a name.
	 * @throws UnknownToThisVersionException if it is unknown
	 */
	NamedType<Object> named(String name) {
		NamedType<Object> type = this.byName.get(name);
		if (type == null) {
			throw UnknownToThisVersionException.ofName("an event", name, EventName.class);
		}
		return type;
	}

	/**
	 * Returns whether events with a name may belong to some classes. A type that only a
	 * newer version of the application knows may belong to any class that is not an event
	 * itself.
	 */
	boolean mayBe(String name, Collection<? extends Class<?>> wanted) {
		Class<?> type = this.classes.get(name);
		return (type != null) ? wanted.stream().anyMatch((one) -> one.isAssignableFrom(type))
				: !this.byClass.keySet().containsAll(wanted);
	}

	/**
	 * Reads an event.
	 * @return the event, or {@code null} if it certainly has none of the classes
	 * @throws IllegalArgumentException if only a newer version can read it
	 */
	<E> @Nullable Event<E> read(Published event, Class<E> wanted) {
		Class<?> type = this.classes.get(event.type());
		if ((type != null) ? !wanted.isAssignableFrom(type) : this.byClass.containsKey(wanted)) {
			return null;
		}
		if (type == null) {
			throw new IllegalArgumentException(
					("%s, is not known to this version of the application: upgrade this node. Or, if its class was"
							+ " renamed, annotate that with @EventName(\"%s\")")
						.formatted(event, event.type()));
		}
		try {
			Published.Original original = event.original();
			Object value = (original != null) ? original.value() : named(event.type()).decode(event.content());
			return new Event<>(event.index(), event.number(), wanted.cast(value), event.key());
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					"%s, can't be read by this version of the application, and a newer one may have written it: %s"
						.formatted(event, ex.getMessage()),
					ex);
		}
	}

}
