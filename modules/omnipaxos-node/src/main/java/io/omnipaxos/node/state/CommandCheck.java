package io.omnipaxos.node.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

import io.omnipaxos.node.EntrySamples;
import io.omnipaxos.node.state.CheckedRun.Outcome;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.Submission;
import io.omnipaxos.node.state.StateEntry.TimeReset;

/**
 * Checks in a test, without a cluster, that commands are deterministic:
 * <pre class="code">
 * Inventory inventory = CommandCheck.apply(StateType.of(Inventory.class, Restock.class, Reserve.class),
 * 		new Restock("book", 10), new Reserve("book", 2), new Reserve("book", 9));
 * </pre>
 * <p>
 * They are applied one after the other, like those of a log; then again at a later time;
 * then with a snapshot after each, from which the state is restored; and then in another
 * JVM, with other hash codes, another order of immutable sets, another time zone and
 * another language. The state, the events and the results must be the same after each
 * command. A command that throws an exception must not have changed anything, because its
 * changes would remain.
 * <p>
 * Differences between processors are not tested. Instead, calls of {@link Math#pow} and
 * similar methods are searched in the classes of the commands and the state. Use
 * {@link StrictMath} for these.
 * <p>
 * A state with a {@link StateStore} needs digests for this check. The other JVM creates
 * the store with its constructor without parameters, and is skipped if there is none.
 */
public final class CommandCheck {

	private CommandCheck() {
	}

	/**
	 * Applies commands, and checks them.
	 * @return the state afterwards
	 * @throws AssertionError that names the first command with a different state or
	 * result, and the situation
	 */
	@SafeVarargs
	@SuppressWarnings("varargs")
	public static <S> S apply(StateType<S> type, Command<? super S, ?>... commands) {
		return apply(type, List.of(commands));
	}

	/** Applies commands and checks them, like {@link #apply(StateType, Command...)}. */
	public static <S> S apply(StateType<S> type, List<? extends Command<? super S, ?>> commands) {
		return check(type, commands).state();
	}

	private static <S> CheckedRun<S> check(StateType<S> type, List<? extends Command<? super S, ?>> commands) {
		type.image().code().forEach(CommandCheck::checkMath);
		List<byte[]> entries = new ArrayList<>();
		long time = 1_000_000_000_000L;
		for (Command<? super S, ?> command : commands) {
			Origin origin = new Origin(1, 42, entries.size(), true);
			if (command instanceof TimePasses passed) {
				time += passed.time().toMillis();
				entries.add(StateEntryCodec.encode(new TimeReset(origin, time)));
			}
			else {
				time++;
				CommandType<S> known = type.commands().of(command);
				entries.add(StateEntryCodec
					.encode(new Submission(origin, time, null, known.name(), known.encode(command))));
			}
		}
		CheckedRun<S> first = new CheckedRun<>(type, false);
		List<Outcome> expected = first.apply(entries);
		for (int i = 0; i < expected.size(); i++) {
			if (expected.get(i).what().equals(Outcome.CHANGED_AND_THREW)) {
				throw new AssertionError(
						("%s throws an exception after it has changed the state (command %s of %s). Nothing is"
								+ " rolled back, so check first, then change: %s")
							.formatted(commands.get(i), i + 1, commands.size(), expected.get(i)));
			}
		}
		compare(type, commands, expected, new CheckedRun<>(type, false).apply(entries), "is applied a second time");
		compare(type, commands, expected, new CheckedRun<>(type, true).apply(entries),
				"is applied to a state that was restored from a snapshot");
		if (OtherJvm.canApply(type)) {
			compare(type, commands, expected, OtherJvm.apply(type, entries),
					"is applied in another JVM, with other hash codes, another time zone and another language");
		}
		return first;
	}

	/**
	 * Lets time pass between the checked commands. Scheduled commands are applied when
	 * they are due, and checked as well: <pre class="code">
	 * CommandCheck.apply(type, new Hold("A1"), CommandCheck.after(Duration.ofMinutes(10)), new Hold("A1"));
	 * </pre>
	 */
	public static Command<Object, ?> after(Duration time) {
		return new TimePasses(time);
	}

	/**
	 * Same as above. Also asserts that the state can still be read as earlier releases
	 * have stored it: for example, a record must accept null for a new component. The
	 * state and each event are added to the samples if they have new fields.
	 * @param samples samples of the state, kept with the tests
	 * @throws IllegalArgumentException if the state has a {@link StateStore}
	 */
	public static <S> S apply(EntrySamples samples, StateType<S> type, List<? extends Command<? super S, ?>> commands) {
		if (!type.image().isPlain()) {
			throw new IllegalArgumentException(
					"The format of a store is its own: keep samples of it with its own codec");
		}
		CheckedRun<S> applied = check(type, commands);
		StateSamples.check(samples, type, applied.state(), applied.published());
		return applied.state();
	}

	private static void checkMath(Class<?> code) {
		SortedSet<String> called = InexactMath.calledBy(code);
		if (!called.isEmpty()) {
			throw new AssertionError(
					"%s calls Math.%s, which may have a different result on another processor. Use StrictMath"
						.formatted(code.getSimpleName(), String.join(", Math.", called)));
		}
	}

	private static <S> void compare(StateType<S> type, List<? extends Command<? super S, ?>> commands,
			List<Outcome> expected, List<Outcome> found, String when) {
		for (int i = 0; i < expected.size(); i++) {
			Command<? super S, ?> command = commands.get(i);
			boolean same = (command instanceof TimePasses) ? expected.get(i).equals(found.get(i))
					: expected.get(i).isSameAs(found.get(i), type.commands().of(command));
			if (!same) {
				throw new AssertionError(
						("%s has a different state or result when it %s (command %s of %s): first [%s], then"
								+ " [%s]. It may only use the state, its own components and Applied, but no"
								+ " clock, other random numbers, order of a HashSet or HashMap, default time"
								+ " zone or language")
							.formatted(command, when, i + 1, commands.size(), expected.get(i), found.get(i)));
			}
		}
	}

	/** Only used between commands, and never written to a log. */
	private record TimePasses(Duration time) implements Command<Object, Object> {

		@Override
		public Object applyTo(Object state, Applied at) {
			throw new UnsupportedOperationException("Only CommandCheck can let time pass");
		}

		@Override
		public String toString() {
			return "A scheduled command after " + this.time;
		}

	}

}
