package io.omnipaxos.work.internal.run;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.state.Holds;
import io.omnipaxos.work.internal.state.Work;
import org.jspecify.annotations.Nullable;

/**
 * A work at the beginning of a run.
 *
 * @param trace identifies the trace in which it was started
 * @param steps its steps, to which the run adds its own
 * @param starts starts of steps that have not ended, or {@code null} if no run of the
 * work was interrupted
 * @param accepted steps that a cancelled work need not undo
 * @param code checksum of the class that has run it before
 * @param child whether another work waits for it
 * @param round how often it has restarted
 * @param progress what it has published, to which the run adds its own
 */
public record Snapshot(String id, String method, String argument, String key, Map<String, String> trace,
		Map<String, Step> steps, @Nullable Map<String, Integer> starts, Set<String> accepted, long code,
		boolean cancelling, boolean child, int round, Map<String, String> progress, boolean hasDeadline) {

	public static @Nullable Snapshot of(String id, @Nullable Work work) {
		return (work != null) ? new Snapshot(id, work.method, work.argument, work.key,
				(work.trace != null) ? Holds.without(work.trace) : Map.of(), new ConcurrentHashMap<>(work.steps),
				(work.starts != null) ? Map.copyOf(work.starts) : null, accepted(work), work.code, work.cancelling,
				work.parent != null, work.round, new ConcurrentHashMap<>(work.progress()), work.deadline != null)
				: null;
	}

	/**
	 * A run that was interrupted may have marked steps, of which no operator was told.
	 */
	private static Set<String> accepted(Work work) {
		return (work.starts == null) ? Set.copyOf(work.failedSteps) : Set.of();
	}

	/** Returns the id for log lines, because callers choose it. */
	public String label() {
		return ForeignText.of(this.id);
	}

	/**
	 * Returns what makes the key of a step unique. A generated id may be forgotten before
	 * a relay repeats its start, and the job must have the same key then.
	 */
	String roundKey(String step) {
		return Names.ofRound((step.equals(Names.JOB) && JobIds.isGenerated(this.id)) ? this.id : this.key, this.round);
	}

	String childId(String step) {
		return Names.ofChild(Names.ofRound(this.id, this.round), step);
	}

}
