package io.omnipaxos.node.state;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

import io.omnipaxos.node.state.internal.Unannounced;
import io.omnipaxos.objects.internal.json.JsonCodec;
import io.omnipaxos.objects.internal.json.Vocabulary;
import io.omnipaxos.objects.internal.shape.PlainObjects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.type.TypeFactory;

/**
 * A type of command: its name in the log, and the codecs of the commands and their
 * results.
 *
 * @param <S> type of the state
 */
final class CommandType<S> {

	private static final Set<Class<?>> SMALL = Set.of(Boolean.class, Byte.class, Short.class, Character.class,
			Integer.class, Long.class, Float.class, Double.class, UUID.class, Instant.class, Duration.class,
			LocalDate.class, LocalDateTime.class);

	/** Types of results whose JSON equals {@code toString}, with their parsers. */
	private static final Map<Class<?>, Function<String, Object>> NUMBERS = Map.of(Integer.class, Integer::valueOf,
			Long.class, Long::valueOf);

	private final NamedType<Command<? super S, ?>> commands;

	private final Vocabulary vocabulary;

	private final JsonCodec<Object> answers;

	private volatile CommandParts latestParts = CommandParts.UNKNOWN;

	/** Used because a snapshot may have a million of them. */
	private final @Nullable Function<String, Object> numbers;

	/** Whether callers may get the returned object, because it is immutable. */
	private final boolean answersAreValues;

	/** Whether these results can be kept as they are, because none is long. */
	private final boolean answersAreShort;

	private final boolean announced;

	CommandType(String name, Class<?> type, Type answer) {
		this.announced = !type.isAnnotationPresent(Unannounced.class);
		this.commands = new NamedType<>(name, type);
		this.vocabulary = new Vocabulary(name, type);
		this.answers = NamedType.checked(JsonCodec.of(answer));
		Class<?> raw = TypeFactory.createDefaultInstance().constructType(answer).getRawClass();
		this.numbers = NUMBERS.get(raw);
		this.answersAreValues = PlainObjects.isValue(answer);
		this.answersAreShort = this.answersAreValues && isShort(raw);
	}

	private static boolean isShort(Class<?> type) {
		return isSmall(type) || type.isRecord()
				&& Arrays.stream(type.getRecordComponents()).allMatch((component) -> isSmall(component.getType()));
	}

	private static boolean isSmall(Class<?> type) {
		return type.isPrimitive() || type.isEnum() || SMALL.contains(type);
	}

	/** Returns the codec of the commands. */
	NamedType<Command<? super S, ?>> commands() {
		return this.commands;
	}

	boolean isAnnounced() {
		return this.announced;
	}

	String name() {
		return this.commands.name();
	}

	byte[] encode(Command<? super S, ?> command) {
		return encode(command, 0);
	}

	/** Writes a command behind so many bytes, which are left to the caller. */
	byte[] encode(Command<? super S, ?> command, int head) {
		return this.commands.encode(command, head);
	}

	/** Reads a command inside an array. */
	Command<? super S, ?> decode(byte[] bytes, int from) {
		return this.commands.decode(bytes, from);
	}

	/**
	 * Adds the name of the type, and those of all types in a command.
	 * @return whether these are all types that a command can contain
	 */
	boolean collectNames(Command<? super S, ?> command, Set<String> names) {
		return this.vocabulary.collect(command, names);
	}

	/** Returns whether a name is that of this type, or of a type in its commands. */
	boolean knows(String other) {
		return other.equals(name())
				|| other.startsWith(name() + ".") && this.vocabulary.knows(other.substring(name().length() + 1));
	}

	/** Returns the parts of a command, which identify a repetition. */
	CommandParts parts(Command<? super S, ?> command) {
		CommandParts parts = CommandParts.of(this.vocabulary.parts(command));
		CommandParts latest = this.latestParts;
		if (parts.names().equals(latest.names())) {
			// Shares the list of names between requests.
			return new CommandParts(latest.names(), parts.bits());
		}
		this.latestParts = parts;
		return parts;
	}

	/**
	 * Returns the print of a command, which distinguishes it from another one with the
	 * same id.
	 */
	long print(Command<? super S, ?> command, byte[] content) {
		return this.commands.print(command, content);
	}

	/**
	 * Applies a command. An error is thrown, because it is not a result.
	 * @param turn lock that is held meanwhile, so that no other command of this state
	 * runs
	 */
	Answer apply(Command<? super S, ?> command, S state, Applied at, Object turn) {
		Object value;
		try {
			synchronized (turn) {
				value = command.applyTo(state, at);
			}
		}
		catch (Exception ex) {
			return Answer.Thrown.of(ex);
		}
		if (value == null) {
			return Answer.Given.NOTHING;
		}
		if (value instanceof String text && text.length() > Answers.MAX_LENGTH) {
			return Answers.TOO_LONG;
		}
		return this.answersAreValues ? new Answer.Given(value) : stored(value);
	}

	/**
	 * Returns the result in the form that the state keeps: as text, unless that is larger
	 * than the object.
	 */
	Answer kept(Answer answer) {
		return (answer instanceof Answer.Given && this.answersAreShort) ? answer : stored(answer);
	}

	/** Returns the result of a snapshot in the form that the state keeps. */
	Answer restored(Answer answer) {
		try {
			return (answer instanceof Answer.Stored stored && this.answersAreShort) ? new Answer.Given(read(stored))
					: answer;
		}
		catch (IllegalArgumentException ex) {
			// Another version of the type has written it. Callers who request it get an
			// exception.
			return answer;
		}
	}

	/** Returns a result in the form of snapshots. */
	Answer stored(Answer answer) {
		if (answer instanceof Answer.Thrown thrown) {
			return thrown.stored();
		}
		return (answer instanceof Answer.Given given && given.value() != null) ? stored(given.value()) : answer;
	}

	/**
	 * A result that can't be stored is only available to a caller who receives the
	 * object.
	 */
	private Answer stored(Object value) {
		if (this.numbers != null) {
			return new Answer.Stored(value.toString());
		}
		try {
			return new Answer.Stored(new String(this.answers.encode(value), StandardCharsets.UTF_8));
		}
		// The code of the result runs here, such as its hash code.
		catch (RuntimeException ex) {
			return Answer.unknown(Objects.requireNonNullElse(ex.getMessage(), ex.toString()));
		}
	}

	/** Returns whether two results are equal, except for the order of sets and maps. */
	boolean isSame(Answer.Stored one, Answer.Stored other) {
		Object first = read(one);
		Object second = read(other);
		return (first != null && second != null) ? this.answers.isSame(first, second) : first == second;
	}

	@Nullable Object read(Answer.Stored answer) {
		if (this.numbers != null) {
			return this.numbers.apply(answer.json());
		}
		return this.answers.decode(answer.json().getBytes(StandardCharsets.UTF_8));
	}

}
