package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import io.omnipaxos.node.Backoff;
import io.omnipaxos.work.RunCommand.Store;
import io.omnipaxos.work.Step.Kind;
import io.omnipaxos.work.Step.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Makes a job wait after the crashes of its nodes, so that it can't keep an application
 * down. A wait resets {@link Work#starts}, so an internal step keeps the count in its
 * attempts. That step waits during a pause, runs during an attempt, and is due after a
 * pause or a shutdown. A job that has met neither lacks it.
 */
final class Crashes {

	/** The name is stored, so it must not change. */
	private static final String NAME = Names.internal("crashes");

	/** The first pause is left out, because most crashes are not the fault of a job. */
	private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(30), Duration.ofHours(1));

	/** Leaves two more starts, in which no other suspect runs on the same node. */
	private static final int SUSPICIOUS = Journal.MAX_STARTS - 1;

	private final Journal journal;

	/** The crashes since an attempt has last ended. */
	private volatile int count;

	Crashes(Journal journal) {
		this.journal = journal;
	}

	static boolean isSuspect(Work work) {
		Step known = work.steps.get(NAME);
		return known != null && known.attempts() >= SUSPICIOUS;
	}

	/** Returns why a work waits, if that is a pause after a crash. */
	static @Nullable String reason(Work work) {
		Step known = work.steps.get(NAME);
		return (known != null && known.isWaiting() && !work.cancelling)
				? ("waits until %s, because its instance has crashed or lost its connections %s times while it ran."
						+ " Retry it to skip the pause")
					.formatted(Instant.ofEpochMilli(known.end()), known.attempts())
				: null;
	}

	/** Returns whether an earlier run may have committed without storing that. */
	boolean mayHaveCommitted() {
		return this.journal.work.starts() != null || known() != null;
	}

	/** Leaves the method if a job has to wait, or has crashed too often. */
	void check(Branch current) {
		if (this.journal.method.job() == null) {
			return;
		}
		Step known = known();
		if (known != null && known.isWaiting()) {
			throw Journal.pause(current, JobStep.NAME);
		}
		if (known != null && !known.isRunning()) {
			this.count = known.attempts();
			return;
		}
		this.count = countAfter(known);
		if (this.count > Journal.MAX_STARTS) {
			// A retry begins a new count.
			this.journal.store(current, NAME, step(0, 0));
			throw Journal.crashedTooOften(current, JobStep.NAME);
		}
		if (this.count > 1) {
			this.journal.store(current, NAME, Step.failed(null, "", this.count, PAUSES));
			throw Journal.pause(current, JobStep.NAME);
		}
	}

	private int countAfter(@Nullable Step running) {
		Map<String, Integer> starts = this.journal.work.starts();
		if (starts == null || this.journal.hasCalled) {
			return 0;
		}
		return 1 + ((running != null) ? running.attempts() : starts.getOrDefault(JobStep.NAME, 0));
	}

	/** An attempt begins. */
	void begin(Branch current) {
		if (known() != null) {
			this.journal.store(current, NAME, step(this.count, Step.NEVER));
		}
	}

	/** Returns the command after which the end of this node is no crash. */
	Store shutdown() {
		return this.journal.storing(NAME, step(this.count, 0));
	}

	private @Nullable Step known() {
		return this.journal.work.steps().get(NAME);
	}

	private static Step step(int count, long millis) {
		return new Step(Kind.RUN, Phase.DUE, null, null, count, 0, millis);
	}

}
