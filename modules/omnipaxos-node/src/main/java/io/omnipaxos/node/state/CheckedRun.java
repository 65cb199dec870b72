package io.omnipaxos.node.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.omnipaxos.node.state.StateEntry.Due;
import io.omnipaxos.node.state.StateEntry.Submission;
import io.omnipaxos.node.state.StateEntry.TimeReset;
import org.jspecify.annotations.Nullable;

/**
 * Applies commands to a state, and records the result of each.
 *
 * @param <S> type of the state
 */
final class CheckedRun<S> {

	private final StateType<S> type;

	private final boolean snapshots;

	private StateMachine<S> machine;

	CheckedRun(StateType<S> type, boolean snapshots) {
		this.type = type;
		this.snapshots = snapshots;
		this.machine = type.image().begin();
	}

	S state() {
		return this.machine.state();
	}

	/** Returns the events that were published, or the latest of them. */
	List<Object> published() {
		return this.machine.events()
			.all()
			.stream()
			.map((event) -> this.type.commands().events().named(event.type()).decode(event.content()))
			.toList();
	}

	List<Outcome> apply(List<byte[]> entries) {
		List<Outcome> outcomes = new ArrayList<>();
		long before = digest();
		for (byte[] entry : entries) {
			if (this.snapshots) {
				this.machine = this.type.image().read(this.type.image().write(this.machine));
			}
			StateEntry decoded = StateEntryCodec.decode(entry);
			Answer answer = this.machine.apply(this.machine.next(), decoded);
			long after = digest();
			if (decoded instanceof TimeReset passed) {
				outcomes.add(applyDue(passed, after));
				after = digest();
			}
			else {
				outcomes.add(outcome(((Submission) decoded).command(), answer, before != after, after));
			}
			before = after;
		}
		return outcomes;
	}

	/** Applies commands that are due by then, one after the other, like the leader. */
	private Outcome applyDue(TimeReset passed, long digest) {
		List<String> texts = new ArrayList<>();
		String what = Outcome.ANSWERED;
		long before = digest;
		for (Scheduled due = nextDue(passed.time()); due != null; due = nextDue(passed.time())) {
			Answer answer = this.machine.apply(this.machine.next(), new Due(passed.origin(), due.due(), due.id()));
			long after = digest();
			Outcome outcome = outcome(due.command(), answer, after != before - due.digest(), after);
			texts.add("%s %s %s".formatted(due.command(), outcome.what(), outcome.text()));
			what = outcome.what().equals(Outcome.CHANGED_AND_THREW) ? outcome.what() : what;
			before = after;
		}
		return new Outcome(before, what, String.join(", ", texts));
	}

	private @Nullable Scheduled nextDue(long time) {
		return this.machine.schedules()
			.all()
			.stream()
			.filter((scheduled) -> scheduled.due() <= time)
			.min(Comparator.comparingLong(Scheduled::due).thenComparing(Scheduled::id))
			.orElse(null);
	}

	private long digest() {
		return this.type.image()
			.digest(this.machine)
			.orElseThrow(() -> new IllegalArgumentException("The store of this state has no digests to compare"));
	}

	private Outcome outcome(String command, @Nullable Answer answer, boolean changed, long digest) {
		if (answer instanceof Answer.Thrown thrown && thrown.exception() instanceof UnnamedTypeException mistake) {
			throw new AssertionError("%s: %s".formatted(command, mistake.getMessage()), mistake);
		}
		if (answer instanceof Answer.Thrown thrown) {
			return new Outcome(digest, changed ? Outcome.CHANGED_AND_THREW : Outcome.THREW,
					thrown.exception().toString());
		}
		Answer kept = (answer != null) ? this.type.commands().stored(command, answer) : null;
		if (kept instanceof Answer.StoredException failure) {
			throw new AssertionError("%s: %s".formatted(command, failure.message()));
		}
		return (kept instanceof Answer.Stored stored) ? new Outcome(digest, Outcome.ANSWERED, stored.json())
				: new Outcome(digest, "gave", "no answer");
	}

	/**
	 * Result of a command.
	 *
	 * @param digest digest of the state after it
	 * @param what description of the command
	 * @param text result as JSON, or exception
	 */
	record Outcome(long digest, String what, String text) {

		static final String ANSWERED = "answered";

		static final String THREW = "threw";

		static final String CHANGED_AND_THREW = "changed the state and threw";

		/** Returns whether another node would consider this equal. */
		boolean isSameAs(Outcome other, CommandType<?> type) {
			boolean alike = this.digest == other.digest && this.what.equals(other.what);
			return alike && (this.text.equals(other.text) || this.what.equals(ANSWERED)
					&& type.isSame(new Answer.Stored(this.text), new Answer.Stored(other.text)));
		}

		@Override
		public String toString() {
			return "%s %s, digest %s".formatted(this.what, this.text, this.digest);
		}

	}

}
