package io.omnipaxos.node.internal.log;

import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.wire.FrameCodec;
import org.jctools.queues.varhandle.MpscUnboundedVarHandleArrayQueue;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a replica's thread. Any thread can add to it without blocking. The
 * replica's thread empties it. While that of an idle log sleeps, another one may
 * {@link #standIn stand in} for it: one at a time.
 * <p>
 * The number of messages is limited here, and others are dropped: peers send them again.
 * Appends and reads have their limits where they are requested, and control requests are
 * always accepted. Ticks do not accumulate: however many come while the thread is busy,
 * it sees one. An idle log sees its ticks together, when a heartbeat round ends or a peer
 * asks something.
 */
final class Inbox {

	private static final int MESSAGE_SLOTS = 1 << 13;

	/** After so many batches, another thread returns to its own work. */
	private static final int STAND_IN_BATCHES = 8;

	private final Queue<Batch> messages = new MpscVarHandleArrayQueue<>(MESSAGE_SLOTS);

	/**
	 * Messages that were seen during a write, and wait for its end. They come before
	 * {@link #messages}. For the thread that empties this queue.
	 */
	private final Queue<Batch> seen = new ArrayDeque<>();

	/**
	 * Whether the replica's thread is in {@link #pollUntil}. It remains the worker while
	 * it sleeps there, so new work has to wake it all the same.
	 */
	private volatile boolean polling;

	private final long maxMessageBytes;

	private final AtomicLong messageBytes = new AtomicLong();

	private final Queue<Request> requests = new MpscUnboundedVarHandleArrayQueue<>(1 << 10);

	/** Ticks that the thread has not seen yet. */
	private final AtomicInteger ticks = new AtomicInteger();

	/** Number of ticks at which the thread wakes. */
	private volatile int ticksToWake = 1;

	private volatile boolean stopRequested;

	/**
	 * The thread that empties this queue, or {@code null} while the replica's thread
	 * sleeps.
	 */
	private final AtomicReference<@Nullable Thread> worker = new AtomicReference<>();

	/** The replica's thread, once it has started. */
	private volatile @Nullable Thread thread;

	/**
	 * What another thread has left to the replica's: the rest of a batch, or an exception
	 * to throw. For the thread that empties this queue.
	 */
	private @Nullable Runnable left;

	/** Adds several requests, and wakes the replica's thread after the last. */
	private volatile @Nullable Thread gatherer;

	/** Why nothing is accepted any more, or {@code null}. */
	private volatile @Nullable ReplicaStoppedException closed;

	Inbox(long maxMessageBytes) {
		this.maxMessageBytes = maxMessageBytes;
	}

	/** Makes the calling thread the replica's, which empties this queue. */
	void claim() {
		this.worker.set(Thread.currentThread());
		this.thread = Thread.currentThread();
	}

	/**
	 * Has the calling thread do the waiting work in place of the replica's thread, if
	 * that sleeps.
	 * @param batch does some of it, and returns whether there was any
	 */
	void standIn(BooleanSupplier batch) {
		VarHandle.fullFence();
		if (this.thread == null || !this.worker.compareAndSet(null, Thread.currentThread())) {
			return;
		}
		try {
			for (int i = 0; i < STAND_IN_BATCHES && !this.stopRequested && this.left == null; i++) {
				if (!batch.getAsBoolean()) {
					leave();
					return;
				}
			}
		}
		catch (Throwable ex) {
			this.left = new Failure(ex)::rethrow;
		}
		this.worker.set(this.thread);
		LockSupport.unpark(this.thread);
	}

	/**
	 * Has the replica's thread run a task before all other work. For a thread that stands
	 * in, whose batch then has to return {@code true}.
	 */
	void leaveToThread(Runnable task) {
		this.left = task;
	}

	/** Returns the role to the replica's thread, which may have new work. */
	private void leave() {
		this.worker.set(null);
		VarHandle.fullFence();
		if (hasWork()) {
			wake();
		}
	}

	/** Accepts messages of a peer, all or none, and wakes the replica's thread. */
	boolean offer(List<Envelope> envelopes) {
		boolean taken = put(envelopes);
		if (taken && (this.ticksToWake == 1 || !onlyHappyReplies(envelopes))) {
			wake();
		}
		return taken;
	}

	/**
	 * Accepts messages of a peer, all or none, for a thread that then does the work
	 * itself.
	 */
	boolean put(List<Envelope> envelopes) {
		if (this.closed != null) {
			return false;
		}
		long bytes = 0;
		for (Envelope envelope : envelopes) {
			bytes += FrameCodec.sizeOf(envelope.message());
		}
		long waiting = this.messageBytes.getAndAdd(bytes);
		if (waiting > 0 && waiting + bytes > this.maxMessageBytes
				|| !this.messages.offer(new Batch(envelopes, bytes))) {
			this.messageBytes.addAndGet(-bytes);
			return false;
		}
		return true;
	}

	/** These only count at the end of the round, when the thread wakes. */
	private static boolean onlyHappyReplies(List<Envelope> envelopes) {
		return envelopes.stream()
			.allMatch((envelope) -> envelope.message() instanceof HeartbeatReply reply && reply.happy());
	}

	/** Accepts a request, or refuses it if the replica has stopped. */
	void offer(Request request) {
		ReplicaStoppedException reason = this.closed;
		if (reason != null) {
			request.refuse(reason);
			return;
		}
		this.requests.offer(request);
		wake();
		if (this.closed != null) {
			refuseWaiting();
		}
	}

	/**
	 * Keeps the replica's thread asleep during an action in which the calling thread adds
	 * requests, so that one batch contains all of them. Anything else wakes it as usual.
	 * For one thread at a time.
	 */
	void gather(Runnable action) {
		this.gatherer = Thread.currentThread();
		try {
			action.run();
		}
		finally {
			this.gatherer = null;
			if (hasWork()) {
				wake();
			}
		}
	}

	/** Lets ticks pass, and returns whether the caller has to get them handled. */
	boolean tick(int count) {
		return this.ticks.addAndGet(count) >= this.ticksToWake;
	}

	int ticksUntilDue() {
		return this.ticksToWake - this.ticks.get();
	}

	/** Sets after how many ticks the thread wakes, if nothing else happens before. */
	void wakeAfter(int count) {
		if (count != this.ticksToWake) {
			this.ticksToWake = count;
		}
	}

	/** Returns whether the thread sleeps through ticks, because the log is idle. */
	boolean isCalm() {
		return this.ticksToWake > 1;
	}

	void requestStop() {
		this.stopRequested = true;
		wake();
	}

	boolean isStopRequested() {
		return this.stopRequested;
	}

	/** Returns whether nothing is accepted any more. */
	boolean isClosed() {
		return this.closed != null;
	}

	/**
	 * Accepts nothing more, and refuses waiting requests. Called by the thread that
	 * empties this queue.
	 */
	void close(ReplicaStoppedException reason) {
		this.closed = reason;
		VarHandle.fullFence();
		refuseWaiting();
		this.messages.clear();
		this.seen.clear();
	}

	/**
	 * Synchronized, because the queue allows one consumer, and late callers come here,
	 * too.
	 */
	private synchronized void refuseWaiting() {
		ReplicaStoppedException reason = this.closed;
		if (reason != null) {
			for (Request request = this.requests.poll(); request != null; request = this.requests.poll()) {
				request.refuse(reason);
			}
		}
	}

	@Nullable List<Envelope> pollMessages() {
		Batch batch = this.seen.isEmpty() ? this.messages.poll() : this.seen.remove();
		if (batch == null) {
			return null;
		}
		this.messageBytes.addAndGet(-batch.bytes());
		return batch.envelopes();
	}

	/**
	 * Shows each new message once, and keeps those that are not done.
	 * @return number of messages that are done
	 */
	int lookAhead(Predicate<Envelope> done) {
		int count = 0;
		while (this.seen.size() < MESSAGE_SLOTS && count < MESSAGE_SLOTS && !this.messages.isEmpty()) {
			Batch batch = this.messages.remove();
			List<Envelope> rest = new ArrayList<>(batch.envelopes());
			rest.removeIf(done);
			count += batch.envelopes().size() - rest.size();
			if (rest.isEmpty()) {
				this.messageBytes.addAndGet(-batch.bytes());
			}
			else {
				this.seen.add(new Batch(rest, batch.bytes()));
			}
		}
		return count;
	}

	@Nullable Request pollRequest() {
		return this.requests.poll();
	}

	/** Polls the next request if the protocol only queues it: an append or a read. */
	@Nullable Request pollQueueingRequest() {
		Request next = this.requests.peek();
		return (next instanceof AppendRequest || next instanceof ReadRequest) ? this.requests.poll() : null;
	}

	/**
	 * Runs an action whenever there may be something new, until a write has ended. For
	 * the replica's thread, which remains the worker meanwhile.
	 */
	void pollUntil(CompletableFuture<?> written, Runnable action) {
		Thread current = Thread.currentThread();
		written.whenComplete((nothing, failure) -> LockSupport.unpark(current));
		this.polling = true;
		try {
			while (!written.isDone()) {
				action.run();
				// A callback may have interrupted the thread, which could then not wait.
				Thread.interrupted();
				if (!written.isDone()) {
					LockSupport.park(this);
				}
			}
		}
		finally {
			this.polling = false;
		}
	}

	/** Returns the number of ticks, without those during which the thread was busy. */
	int pollTicks() {
		return (this.ticks.get() > 0) ? Math.min(this.ticks.getAndSet(0), this.ticksToWake) : 0;
	}

	/**
	 * Waits until there may be something to poll. Then does what another thread has left
	 * to this one.
	 */
	void await() {
		// A callback may have interrupted the thread, which could then not wait.
		Thread.interrupted();
		leave();
		while (this.worker.get() != Thread.currentThread()) {
			LockSupport.park(this);
		}
		Runnable task = this.left;
		if (task != null) {
			this.left = null;
			task.run();
		}
	}

	void wake() {
		Thread current = Thread.currentThread();
		if ((current == this.worker.get() && !this.polling) || current == this.gatherer) {
			return;
		}
		// The offered element must be visible before the worker is read. Otherwise each
		// side could see the other's previous state, and the thread would sleep although
		// there is work.
		VarHandle.fullFence();
		if (this.worker.get() == null && this.worker.compareAndSet(null, this.thread)) {
			LockSupport.unpark(this.thread);
		}
		else if (this.polling) {
			LockSupport.unpark(this.thread);
		}
	}

	boolean hasRequests() {
		return !this.requests.isEmpty();
	}

	boolean hasWork() {
		return this.ticks.get() >= this.ticksToWake || this.stopRequested || hasRequests() || !this.messages.isEmpty();
	}

	private record Batch(List<Envelope> envelopes, long bytes) {
	}

}
