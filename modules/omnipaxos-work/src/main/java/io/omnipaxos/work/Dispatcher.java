package io.omnipaxos.work;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.work.WorkerCommand.Limit;
import io.omnipaxos.work.internal.FairQueue;

/**
 * Decides which of a worker's runs begin. It has no thread and no clock, and is not
 * thread-safe.
 * <ul>
 * <li>Jobs without limits share {@code concurrency} slots. A free slot goes to the method
 * that runs the fewest jobs.
 * <li>A method that runs no job may always begin one, because the jobs of other methods
 * may take long, or wait for it.
 * <li>A job with {@code atOnce} has that many slots of its own, and one with only
 * {@code perSecond} has {@code concurrency} of its own. So it delays no other method
 * while it waits for its rate, and long jobs can't keep it below that rate.
 * <li>Workflows, and jobs with limits, share the worker's threads in the same way.
 * </ul>
 * A job frees its slot when its code returns, so the next one does not wait for a commit.
 */
final class Dispatcher {

	/** As many as Spring Boot runs for {@code @Async}, for which heaps are sized. */
	static final int DEFAULT_CONCURRENCY = 8;

	/** A method gets so many threads although slow steps of others have all the rest. */
	private static final int RESERVE = 8;

	private final int concurrency;

	private final int threads;

	/** By the names of the methods that are jobs. */
	private final Map<String, Slots> jobs = new HashMap<>();

	private final FairQueue<Ticket> queue = new FairQueue<>();

	/** The runs that have begun, and not ended. */
	private final Set<Ticket> running = new HashSet<>();

	private int takenSlots;

	private int takenThreads;

	private boolean draining;

	/**
	 * Creates a dispatcher.
	 * @param jobs the limits of the methods that are jobs. All others are workflows
	 */
	Dispatcher(int concurrency, int threads, Collection<Limit> jobs) {
		this.concurrency = concurrency;
		this.threads = threads;
		for (Limit job : jobs) {
			int own = (job.atOnce() > 0) ? job.atOnce() : (job.perSecond() > 0) ? concurrency : 0;
			this.jobs.put(job.method(), new Slots(own, new HashSet<>()));
		}
	}

	/** Queues a run behind the others of its method. */
	void add(Ticket run) {
		this.queue.add(run.method(), run);
	}

	/** Removes a run, and returns whether it was still queued. */
	boolean remove(Ticket run) {
		return this.queue.remove(run.method(), run);
	}

	/** Returns the runs that begin now. Each counts until its {@link #end}. */
	List<Ticket> dispatch() {
		List<Ticket> begun = new ArrayList<>();
		while (true) {
			Ticket run = this.queue.poll(this::mayBegin, this::load);
			if (run == null) {
				return begun;
			}
			begin(run);
			begun.add(run);
		}
	}

	private boolean mayBegin(String method) {
		int own = this.queue.taken(method);
		// A job keeps its thread until its end is stored.
		boolean hasThread = sharesSlots(method) ? own - this.concurrency < this.threads
				: this.takenThreads < this.threads || own < RESERVE;
		return hasThread && hasSlot(method);
	}

	private boolean hasSlot(String method) {
		Slots slots = this.jobs.get(method);
		if (slots == null || slots.ids().isEmpty() || this.draining) {
			return true;
		}
		return slots.areShared() ? this.takenSlots < this.concurrency : slots.ids().size() < slots.own();
	}

	private int load(String method) {
		Slots slots = this.jobs.get(method);
		return (slots != null && slots.areShared()) ? slots.ids().size() : this.queue.taken(method);
	}

	private boolean sharesSlots(String method) {
		Slots slots = this.jobs.get(method);
		return slots != null && slots.areShared();
	}

	private void begin(Ticket run) {
		this.running.add(run);
		Slots slots = this.jobs.get(run.method());
		if (slots != null && slots.ids().add(run.id()) && slots.areShared()) {
			this.takenSlots++;
		}
		if (!sharesSlots(run.method())) {
			this.takenThreads++;
		}
	}

	/**
	 * Frees the slot of a job whose code has returned, and returns whether it had one.
	 */
	boolean returned(String method, String id) {
		Slots slots = this.jobs.get(method);
		if (slots == null || !slots.ids().remove(id)) {
			return false;
		}
		if (slots.areShared()) {
			this.takenSlots--;
		}
		return true;
	}

	/** Frees all that a run has. It may be repeated. */
	void end(Ticket run) {
		if (this.running.remove(run)) {
			returned(run.method(), run.id());
			this.queue.release(run.method());
			if (!sharesSlots(run.method())) {
				this.takenThreads--;
			}
		}
	}

	/** Lets jobs begin without a slot, because they will only give their works back. */
	void drain() {
		this.draining = true;
	}

	/** Returns how many runs of a method are queued. */
	int waiting(String method) {
		return this.queue.waiting(method);
	}

	/** Returns the first queued runs of each method. */
	List<Ticket> queued(int most) {
		return this.queue.first(most).toList();
	}

	/** Returns whether a higher {@code concurrency} would let a method run more jobs. */
	boolean lacksSlot(String method) {
		return sharesSlots(method) && !hasSlot(method);
	}

	/**
	 * The slots of one method.
	 *
	 * @param own how many it has, or zero if it uses the shared ones
	 * @param ids the jobs that are in them
	 */
	private record Slots(int own, Set<String> ids) {

		boolean areShared() {
			return this.own == 0;
		}

	}

}
