package io.omnipaxos.work.internal.run;

import java.time.Duration;
import java.util.Map;

import io.omnipaxos.support.internal.threads.Backoff;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.Work;
import org.jspecify.annotations.Nullable;

/**
 * Makes a job wait after the crashes of its nodes, so that it can't keep an application
 * down. A wait resets {@link Work#starts}, so an internal step keeps the count in its
 * attempts. That step waits during a pause, runs during an attempt, and is due after a
 * pause or a shutdown. A job that has met neither lacks it.
 */
public final class Crashes {

	/** The first pause is left out, because most crashes are not the fault of a job. */
	private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(30), Duration.ofHours(1));

	private final Journal journal;

	/** The crashes since an attempt has last ended. */
	private volatile int count;

	Crashes(Journal journal) {
		this.journal = journal;
	}

	/** Returns whether an earlier run may have committed without storing that. */
	public boolean mayHaveCommitted() {
		return this.journal.work.starts() != null || known() != null;
	}

	/** Leaves the method if a job has to wait, or has crashed too often. */
	void check(Branch current) {
		if (this.journal.method.job() == null) {
			return;
		}
		Step known = known();
		if (known != null && known.isWaiting()) {
			throw Journal.pause(current, Names.JOB);
		}
		if (known != null && !known.isRunning()) {
			this.count = known.attempts();
			return;
		}
		this.count = countAfter(known);
		if (this.count > Journal.MAX_STARTS) {
			// A retry begins a new count.
			this.journal.store(current, Names.CRASHES, step(0, 0));
			throw Journal.crashedTooOften(current, Names.JOB);
		}
		if (this.count > 1) {
			this.journal.store(current, Names.CRASHES, Step.failed(null, "", this.count, PAUSES));
			throw Journal.pause(current, Names.JOB);
		}
	}

	private int countAfter(@Nullable Step running) {
		Map<String, Integer> starts = this.journal.work.starts();
		if (starts == null || this.journal.hasCalled) {
			return 0;
		}
		return 1 + ((running != null) ? running.attempts() : starts.getOrDefault(Names.JOB, 0));
	}

	/** An attempt begins. */
	void begin(Branch current) {
		if (known() != null) {
			this.journal.store(current, Names.CRASHES, step(this.count, Step.NEVER));
		}
	}

	/** Returns the command after which the end of this node is no crash. */
	Store shutdown() {
		return this.journal.storing(Names.CRASHES, step(this.count, 0));
	}

	private @Nullable Step known() {
		return this.journal.work.steps().get(Names.CRASHES);
	}

	private static Step step(int count, long millis) {
		return new Step(Kind.RUN, Phase.DUE, null, null, count, 0, millis);
	}

}
