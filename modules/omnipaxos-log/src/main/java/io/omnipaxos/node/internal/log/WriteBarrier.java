package io.omnipaxos.node.internal.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.node.ReplicaStoppedException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the appends of this node from a log until it is known whether they may be made,
 * and during a pause. Waiting appends keep their order, and count against the limit of
 * pending ones. Changes of members always pass. Open at first. Thread-safe.
 */
public final class WriteBarrier {

	private final List<AppendRequest> waiting = new ArrayList<>();

	/** Whether appends are allowed, and there is no pause. */
	private volatile boolean open = true;

	private boolean allowed = true;

	private int pauses;

	private volatile @Nullable Supplier<? extends AppendRefusedException> refusal;

	private @Nullable ReplicaStoppedException stopped;

	/** Has appends wait. */
	public synchronized void hold() {
		this.open = false;
		this.allowed = false;
		this.refusal = null;
	}

	/** Lets waiting and later appends pass, unless there is a pause. */
	public synchronized void open() {
		this.allowed = true;
		this.refusal = null;
		openIfPossible();
	}

	/** Has appends wait for some time, whether they are allowed or not. */
	public synchronized void pause(Duration length) {
		// Not on a pool, whose threads may all wait for appends.
		CompletableFuture.delayedExecutor(length.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
			.execute(this::endPause);
		this.open = false;
		this.pauses++;
	}

	private synchronized void endPause() {
		this.pauses--;
		openIfPossible();
	}

	private void openIfPossible() {
		if (this.allowed && this.pauses == 0) {
			takeWaiting().forEach(AppendRequest::offer);
			this.open = true;
		}
	}

	/** Refuses waiting and later appends. */
	public void refuse(Supplier<? extends AppendRefusedException> reason) {
		List<AppendRequest> refused;
		synchronized (this) {
			this.open = false;
			this.allowed = false;
			this.refusal = reason;
			refused = takeWaiting();
		}
		refused.forEach((request) -> request.refused(reason.get()));
	}

	/** Returns whether appends wait for {@link #open} or {@link #refuse}. */
	public synchronized boolean isHolding() {
		return !this.allowed && this.refusal == null;
	}

	/** Returns why appends are refused, or {@code null}. */
	public @Nullable AppendRefusedException refusal() {
		Supplier<? extends AppendRefusedException> reason = this.refusal;
		return (reason != null) ? reason.get() : null;
	}

	void pass(AppendRequest request) {
		if (this.open) {
			request.offer();
			return;
		}
		RuntimeException reason;
		synchronized (this) {
			reason = (this.stopped != null) ? this.stopped : refusal();
			if (reason == null && !this.open) {
				this.waiting.add(request);
				return;
			}
		}
		if (reason != null) {
			request.refused(reason);
		}
		else {
			request.offer();
		}
	}

	/** The replica has stopped, so nothing is left to wait for. */
	void close(ReplicaStoppedException reason) {
		List<AppendRequest> refused;
		synchronized (this) {
			this.stopped = reason;
			refused = takeWaiting();
		}
		refused.forEach((request) -> request.refused(reason));
	}

	private List<AppendRequest> takeWaiting() {
		List<AppendRequest> taken = List.copyOf(this.waiting);
		this.waiting.clear();
		return taken;
	}

}
