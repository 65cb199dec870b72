package io.omnipaxos.work.internal.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

import io.omnipaxos.work.internal.FairQueue;
import io.omnipaxos.work.internal.state.WorkerCommand.Limit;

/**
 * Decides which of a worker's runs begin, and how many it has room for. It has no thread,
 * and is not thread-safe.
 * <ul>
 * <li>Jobs without limits share {@code concurrency} slots. A free slot goes to the method
 * that runs the fewest jobs.
 * <li>Each of these methods may always run {@code minSlots} jobs, because the jobs of
 * other methods may take long, or wait for it.
 * <li>A job with {@code atOnce} has that many slots of its own, and one with only
 * {@code perSecond} has {@code concurrency} of its own. So it delays no other method
 * while it waits for its rate, and long jobs can't keep it below that rate.
 * <li>Workflows, and jobs with limits, share the worker's threads in the same way.
 * <li>A run that has waited for a second goes back to the state.
 * </ul>
 * A job frees its slot when its code returns, so the next one does not wait for a commit.
 */
final class Dispatcher {

	/** A method gets so many threads although slow steps of others have all the rest. */
	private static final int RESERVE = 8;

	/** Beyond so many works, the room of a method only grows while they make progress. */
	private static final int FIRST_ROOM = 200;

	private static final long PATIENCE = Duration.ofSeconds(1).toNanos();

	private final LongSupplier nanoTime;

	private final int concurrency;

	private final int minSlots;

	private final int threads;

	/** By the names of the methods that are jobs. */
	private final Map<String, Slots> jobs = new HashMap<>();

	private final FairQueue<Ticket> queue = new FairQueue<>();

	/** When each queued run was added, the oldest first. */
	private final Map<Ticket, Long> waiting = new LinkedHashMap<>();

	/** When the runs have begun that have not ended. */
	private final Map<Ticket, Long> running = new HashMap<>();

	/** When a shared slot has last become free. */
	private long slotFreed;

	/** The same for a thread. */
	private long threadFreed;

	private int takenSlots;

	private int takenThreads;

	private boolean draining;

	/**
	 * Creates a dispatcher.
	 * @param jobs the limits of the methods that are jobs. All others are workflows
	 */
	Dispatcher(int concurrency, int minSlots, int threads, Collection<Limit> jobs, LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
		this.slotFreed = nanoTime.getAsLong() - PATIENCE;
		this.threadFreed = this.slotFreed;
		this.concurrency = concurrency;
		this.minSlots = minSlots;
		this.threads = threads;
		for (Limit job : jobs) {
			int own = (job.atOnce() > 0) ? job.atOnce() : (job.perSecond() > 0) ? concurrency : 0;
			this.jobs.put(job.method(), new Slots(own, new HashMap<>(), new Prefetch()));
		}
	}

	/** Queues a run behind the others of its method. */
	void add(Ticket run) {
		this.queue.add(run.method(), run);
		this.waiting.put(run, this.nanoTime.getAsLong());
	}

	/** Removes a run, and returns whether it was still queued. */
	boolean remove(Ticket run) {
		this.waiting.remove(run);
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
		if (slots == null || this.draining) {
			return true;
		}
		int taken = slots.ids().size();
		return slots.areShared() ? taken < this.minSlots || this.takenSlots < this.concurrency : taken < slots.own();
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
		this.waiting.remove(run);
		this.running.put(run, this.nanoTime.getAsLong());
		Slots slots = this.jobs.get(run.method());
		if (slots != null && slots.ids().put(run.id(), run) == null && slots.areShared()) {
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
		Ticket run = (slots != null) ? slots.ids().remove(id) : null;
		if (slots == null || run == null) {
			return false;
		}
		long now = this.nanoTime.getAsLong();
		slots.prefetch().completed(run, this.running.getOrDefault(run, now), now);
		if (slots.areShared()) {
			this.takenSlots--;
			this.slotFreed = now;
		}
		return true;
	}

	/** Frees all that a run has. It may be repeated. */
	void end(Ticket run) {
		if (this.running.containsKey(run)) {
			returned(run.method(), run.id());
			this.running.remove(run);
			this.queue.release(run.method());
			if (!sharesSlots(run.method())) {
				this.takenThreads--;
				this.threadFreed = this.nanoTime.getAsLong();
			}
		}
	}

	/** Notes how long the cluster has taken to answer a report. */
	void reportTook(long nanos) {
		this.jobs.values().forEach((slots) -> slots.prefetch().reportTook(nanos));
	}

	/** Removes the runs that have waited for too long, and returns them. */
	List<Ticket> surplus() {
		long now = this.nanoTime.getAsLong();
		List<Ticket> surplus = this.waiting.entrySet()
			.stream()
			.takeWhile((run) -> now - run.getValue() >= PATIENCE)
			.map(Map.Entry::getKey)
			.toList();
		surplus.forEach(this::remove);
		return surplus;
	}

	/**
	 * Returns how many works of a method this worker should hold. An idle method has the
	 * room of an idle worker, so that most rooms stay the same from report to report.
	 * @param blocked how many of its runs wait for a connection. With virtual threads,
	 * one worker would otherwise take a whole backlog that others could run
	 */
	Room room(String method, int blocked) {
		Slots slots = this.jobs.get(method);
		boolean shared = sharesSlots(method);
		int all = shared ? this.concurrency : this.threads;
		int own = (slots != null) ? slots.ids().size() : this.queue.taken(method);
		int free = (this.queue.taken(method) + waiting(method) == 0) ? all
				: all - (shared ? this.takenSlots : this.takenThreads);
		int now = Math.max(own + Math.max(free, isNext(method) ? 1 : 0), shared ? this.minSlots : RESERVE);
		if (!shared && now > FIRST_ROOM) {
			int active = (own >= FIRST_ROOM / 2) ? own - blocked : 0;
			now = Math.min(now, Math.max(FIRST_ROOM, 2 * Integer.highestOneBit(Math.max(0, active))));
		}
		return (slots == null) ? new Room(now, 0)
				: new Room(shared ? now : Math.min(now, slots.own()), slots.prefetch().jobs(this.nanoTime.getAsLong()));
	}

	/**
	 * Returns whether a method would soon get a slot or a thread from one that has more.
	 * That never holds after a return, which shows that none has become free for a
	 * second.
	 */
	private boolean isNext(String method) {
		boolean shared = sharesSlots(method);
		return this.nanoTime.getAsLong() - (shared ? this.slotFreed : this.threadFreed) < PATIENCE
				&& this.queue.holders()
					.anyMatch((other) -> sharesSlots(other) == shared && load(other) > load(method) + 1);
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
	 * How many works of a method a worker should hold.
	 *
	 * @param now those that run, or could begin
	 * @param prefetched those that would begin during the next commits
	 */
	record Room(int now, int prefetched) {

		int total() {
			return this.now + this.prefetched;
		}

	}

	/**
	 * The slots of one method.
	 *
	 * @param own how many it has, or zero if it uses the shared ones
	 * @param ids the jobs that are in them, by their ids
	 */
	private record Slots(int own, Map<String, Ticket> ids, Prefetch prefetch) {

		boolean areShared() {
			return this.own == 0;
		}

	}

}
