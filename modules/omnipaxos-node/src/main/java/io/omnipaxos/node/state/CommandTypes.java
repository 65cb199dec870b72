package io.omnipaxos.node.state;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.omnipaxos.node.state.StateEntryCodec.UnknownToThisVersionException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * The commands of a state by name and by class, and the exceptions that they may throw.
 *
 * @param <S> type of the state
 */
final class CommandTypes<S> {

	private static final List<Class<? extends Exception>> COMMON = List.of(RuntimeException.class,
			IllegalArgumentException.class, IllegalStateException.class, UnsupportedOperationException.class,
			NullPointerException.class, ArithmeticException.class, ClassCastException.class,
			IndexOutOfBoundsException.class, ArrayIndexOutOfBoundsException.class, NumberFormatException.class,
			NoSuchElementException.class, ConcurrentModificationException.class, RequestIdReusedException.class,
			AnswerUnknownException.class, CommandFailedException.class, UnnamedTypeException.class);

	private final Class<S> state;

	private final Map<String, CommandType<S>> byName = new HashMap<>();

	private final Map<Class<?>, CommandType<S>> byClass = new HashMap<>();

	private final Map<String, Class<?>> exceptions = new HashMap<>();

	private final EventTypes events;

	CommandTypes(Class<S> state, Collection<Class<?>> types) {
		this.state = state;
		this.events = EventTypes.NONE;
		COMMON.forEach((type) -> this.exceptions.put(type.getName(), type));
		types.forEach(this::add);
	}

	private CommandTypes(CommandTypes<S> commands, EventTypes events) {
		this.state = commands.state;
		this.events = events;
		this.byName.putAll(commands.byName);
		this.byClass.putAll(commands.byClass);
		this.exceptions.putAll(commands.exceptions);
	}

	/** Returns the same commands with additional events. */
	CommandTypes<S> publishing(Collection<Class<?>> types) {
		return new CommandTypes<>(this, this.events.with(types));
	}

	/** Returns their events. */
	EventTypes events() {
		return this.events;
	}

	private void add(Class<?> type) {
		if (Exception.class.isAssignableFrom(type)) {
			this.exceptions.put(type.getName(), type);
		}
		else if (Enum.class.isAssignableFrom(type)) {
			addEnum(type.isEnum() ? type : type.getSuperclass());
		}
		else if (type.isSealed()) {
			List.of(type.getPermittedSubclasses()).forEach(this::add);
		}
		else if (!this.byClass.containsKey(type)) {
			addCommand(type);
		}
	}

	/** An enum constant with methods has its own class. */
	private void addEnum(Class<?> type) {
		if (!this.byClass.containsKey(type)) {
			CommandType<S> command = addCommand(type);
			List.of(type.getEnumConstants()).forEach((constant) -> this.byClass.put(constant.getClass(), command));
		}
	}

	private CommandType<S> addCommand(Class<?> type) {
		TypeFactory types = TypeFactory.createDefaultInstance();
		JavaType[] parameters = types.findTypeParameters(types.constructType(type), Command.class);
		boolean fits = parameters != null && parameters.length == 2
				&& parameters[0].getRawClass().isAssignableFrom(this.state);
		if (!fits || parameters == null || (Modifier.isAbstract(type.getModifiers()) && !type.isEnum())) {
			throw new IllegalArgumentException("%s is not a class that implements Command<%s, ...>"
				.formatted(type.getName(), this.state.getSimpleName()));
		}
		CommandType<S> command = new CommandType<>(nameOf(type), type, parameters[1]);
		this.byClass.put(type, command);
		CommandType<S> other = this.byName.put(command.name(), command);
		if (other != null) {
			throw new IllegalArgumentException(
					("Two commands of %s are named %s: set another @CommandName for one of them")
						.formatted(this.state.getSimpleName(), command.name()));
		}
		return command;
	}

	private static String nameOf(Class<?> type) {
		CommandName named = type.getAnnotation(CommandName.class);
		return (named != null) ? named.value() : NamedType.simpleNameOf(type);
	}

	/** Returns the type of a command that will be submitted. */
	CommandType<S> of(Command<? super S, ?> command) {
		CommandType<S> type = this.byClass.get(command.getClass());
		if (type == null) {
			boolean isData = command instanceof Record || command instanceof Enum;
			throw new UnnamedTypeException(
					"%s is not among the commands of this state, which are %s. %s its class where the type of the state is described"
						.formatted(command.getClass().getName(), new TreeSet<>(this.byName.keySet()),
								isData ? "Name" : "Make the command a record, and name"));
		}
		return type;
	}

	/**
	 * Returns the type of a decided command.
	 * @throws UnknownToThisVersionException if it is unknown
	 */
	CommandType<S> named(String name) {
		CommandType<S> type = this.byName.get(name);
		if (type == null) {
			throw UnknownToThisVersionException.ofName("a command", name, CommandName.class);
		}
		return type;
	}

	/**
	 * Returns a result in the form of snapshots. The command may be unknown now if the
	 * result is in its stored form.
	 */
	Answer stored(String command, Answer answer) {
		return (answer instanceof Answer.Given given && given.value() != null) ? named(command).stored(answer) : answer;
	}

	/** Returns the result of a snapshot in the form that the state keeps. */
	Answer restored(String command, Answer answer) {
		CommandType<S> type = this.byName.get(command);
		return (type != null) ? type.restored(answer) : answer;
	}

	/** Returns whether a command, or a type in one, is known. */
	boolean isKnown(String name) {
		return this.byName.values().stream().anyMatch((type) -> type.knows(name));
	}

	/** Returns the names of the state's class and of all described types. */
	List<String> classNames() {
		List<String> names = new ArrayList<>(List.of(this.state.getName()));
		this.byClass.keySet().forEach((type) -> names.add(type.getName()));
		this.exceptions.values().forEach((type) -> names.add(type.getName()));
		return names;
	}

	/** Returns the class of the state. */
	Class<S> state() {
		return this.state;
	}

	/** Returns the classes of the commands. */
	Set<Class<?>> classes() {
		return this.byClass.keySet();
	}

	/** Restores an exception, with the same class if that is known. */
	Exception exception(Answer.StoredException stored) {
		Class<?> type = this.exceptions.get(stored.type());
		Exception again = (type != null) ? construct(type, stored.message()) : null;
		return (again != null) ? again
				: new CommandFailedException("%s: %s".formatted(stored.type(), stored.message()));
	}

	private static @Nullable Exception construct(Class<?> type, @Nullable String message) {
		try {
			Constructor<?> constructor = type.getDeclaredConstructor(String.class);
			constructor
				.setAccessible(type.getModule() == CommandTypes.class.getModule() || !type.getModule().isNamed());
			Exception again = (Exception) constructor.newInstance(message);
			// The parameter of the constructor may not be the message itself.
			return Objects.equals(again.getMessage(), message) ? again : null;
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			// The replacement has the name and message.
			return null;
		}
	}

}
