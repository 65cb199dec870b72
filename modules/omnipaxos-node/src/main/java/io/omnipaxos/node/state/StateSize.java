package io.omnipaxos.node.state;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.internal.KnowsSize;

/**
 * Tells the {@link Room} how much heap a state takes. Unless the state knows that, all
 * its objects are visited, and commands wait meanwhile. So that is rare, except while the
 * state grows towards the limit. For the state's thread.
 *
 * @param <S> type of the state
 */
final class StateSize<S> {

	private static final long MIN_REST_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** Regular visits take at most this fraction of the time. */
	private static final int SHARE = 300;

	/** The same while an operator may wait for the room that a deletion frees. */
	private static final int SHARE_IF_NEARLY_FULL = 100;

	/** A state that has not grown lately may begin to. */
	private static final double MIN_GROWTH = 0.5;

	/** Bytes of entries after which even a small state is visited again. */
	private static final long MIN_STEP = 2 << 20;

	private final LiveState<S> state;

	private final StateImage<S> image;

	private final Room room;

	/** The result of the last visit. */
	private long visited;

	/** Bytes of the entries since then. */
	private long applied;

	/** Bytes by which the state has lately grown for each byte of the entries. */
	private double growth = 64;

	private long costNanos;

	private final AtomicBoolean scheduled = new AtomicBoolean();

	StateSize(LiveState<S> state, StateImage<S> image, Room room) {
		this.state = state;
		this.image = image;
		this.room = room;
	}

	/** Counts an entry of so many bytes. */
	void applied(int bytes) {
		this.applied += bytes;
	}

	/** Reports the size after a batch of entries. */
	void update(StateMachine<S> machine) {
		if (machine.state() instanceof KnowsSize || mayHaveGrown()) {
			measure(machine);
			return;
		}
		report(machine);
		if (this.applied > 0 && this.scheduled.compareAndSet(false, true)) {
			long rest = this.costNanos * (this.room.isNearlyFull() ? SHARE_IF_NEARLY_FULL : SHARE);
			CompletableFuture.delayedExecutor(Math.max(MIN_REST_NANOS, rest), TimeUnit.NANOSECONDS, Runnable::run)
				.execute(this::measureSoon);
		}
	}

	/** Compared with the free room, or with its own size. */
	private boolean mayHaveGrown() {
		long step = Math.max((this.room.limit() - this.room.used()) / 6, this.room.used() / 16);
		return this.applied * Math.max(MIN_GROWTH, this.growth) >= step || (this.applied >= MIN_STEP
				&& (this.applied * this.growth >= this.visited / 4.0 || this.applied >= 16 * this.visited));
	}

	/** A state that is not available is measured after its next entries. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void measureSoon() {
		this.scheduled.set(false);
		this.state.at(0, this::measure);
	}

	/** Reports and returns the present size. */
	long measure(StateMachine<S> machine) {
		long start = System.nanoTime();
		long size = (machine.state() instanceof KnowsSize known) ? known.heapBytes()
				: this.image.heapBytes(machine.state());
		this.costNanos = System.nanoTime() - start;
		if (this.applied > 0) {
			this.growth = (double) (size - this.visited) / this.applied;
		}
		this.applied = 0;
		this.visited = size;
		return report(machine);
	}

	private long report(StateMachine<S> machine) {
		long size = this.visited + machine.schedules().heapBytes() + machine.events().heapBytes()
				+ machine.open().heapBytes() + machine.answers().heapBytes();
		this.room.measured(this.state.log().name(), size);
		this.image.history().fit(machine, this.room);
		return size;
	}

}
