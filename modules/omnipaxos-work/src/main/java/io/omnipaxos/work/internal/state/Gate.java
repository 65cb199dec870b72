package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.omnipaxos.node.state.Applied;

/**
 * The limits of a method or a key, and the works that wait for them. No clock decides
 * about the rate: each admission counts until a command that is scheduled a second later.
 */
public final class Gate {

	/** How many works may run at once, or zero for any number. */
	public int atOnce;

	/** How many works may be admitted in a second, or zero for any number. */
	public int perSecond;

	/** Admissions in the last second. */
	public int recent;

	/** Whether an operator has stopped the method. */
	public boolean paused;

	/** Works that were admitted, and have not left since. */
	final Set<String> running = new HashSet<>();

	/** From format level 8 on, the works of a method wait in its {@link MethodQueue}. */
	public final Set<String> queue = new LinkedHashSet<>();

	/**
	 * Returns whether a work may run, and queues it otherwise.
	 * @param cancelling a work can be undone although all places are taken
	 */
	public boolean passes(String id, boolean cancelling) {
		if (this.paused) {
			this.running.remove(id);
		}
		boolean passes = cancelling || this.running.contains(id);
		if (passes) {
			this.queue.remove(id);
		}
		else {
			this.queue.add(id);
		}
		return passes;
	}

	void leave(String id) {
		this.running.remove(id);
		this.queue.remove(id);
	}

	/** Returns whether it lets every work pass. */
	boolean isOpen() {
		return this.atOnce == 0 && this.perSecond == 0 && !this.paused;
	}

	/**
	 * Returns whether another work may run.
	 * @param uncounted works that count against the rate in addition to the recent ones
	 */
	public boolean hasVacancy(int uncounted) {
		return !this.paused && (this.atOnce == 0 || this.running.size() < this.atOnce)
				&& (this.perSecond == 0 || this.recent + uncounted < this.perSecond);
	}

	/** Returns the queued works that may run now. */
	public List<String> admit(String method, Applied at) {
		List<String> admitted = new ArrayList<>();
		Iterator<String> queued = this.queue.iterator();
		while (queued.hasNext() && hasVacancy(admitted.size())) {
			String id = queued.next();
			queued.remove();
			this.running.add(id);
			admitted.add(id);
		}
		count(method, admitted.size(), Duration.ofSeconds(1), at);
		return admitted;
	}

	/** Lets so many admissions count against the rate for a time. */
	public void count(String method, int admissions, Duration time, Applied at) {
		if (this.perSecond > 0 && admissions > 0) {
			this.recent += admissions;
			at.later(time, new TimerCommand.Refill(method, admissions));
		}
	}

}
