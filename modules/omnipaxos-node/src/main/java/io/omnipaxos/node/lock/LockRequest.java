package io.omnipaxos.node.lock;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

/**
 * The result for which a caller of a lock waits. A lock that is granted after the caller
 * has stopped waiting is released here. This also applies to a lock that was granted just
 * before: a caller that cancels after a while has not received it.
 *
 * @param <T> result for the caller
 */
final class LockRequest<T> extends CompletableFuture<T> {

	private final CompletableFuture<Void> over = new CompletableFuture<>();

	/** Whether the caller, or a dependent future, has received the lock. */
	private final AtomicBoolean taken = new AtomicBoolean();

	private volatile @Nullable HeldLock lock;

	LockRequest() {
		whenComplete((answer, failure) -> this.over.complete(null));
		this.taken.set(false);
	}

	/** Completes when the caller has its result, or stops waiting. */
	CompletableFuture<Void> over() {
		return this.over;
	}

	/**
	 * Completes the request with a lock, or releases the lock if the caller has stopped
	 * waiting.
	 */
	void grant(HeldLock granted, T answer) {
		this.lock = granted;
		if (!complete(answer)) {
			granted.abandon();
		}
	}

	@Override
	public boolean cancel(boolean mayInterruptIfRunning) {
		if (!super.cancel(mayInterruptIfRunning) && !isCompletedExceptionally()) {
			// Checked here, because it may have been granted at this moment.
			HeldLock granted = this.lock;
			if (granted != null && this.taken.compareAndSet(false, true)) {
				obtrudeException(new CancellationException());
				granted.abandon();
			}
		}
		return isCancelled();
	}

	@Override
	public T get() throws InterruptedException, ExecutionException {
		return taken(super.get());
	}

	@Override
	public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
		return taken(super.get(timeout, unit));
	}

	@Override
	public T join() {
		return taken(super.join());
	}

	@Override
	public T getNow(T valueIfAbsent) {
		return isDone() ? join() : valueIfAbsent;
	}

	@Override
	public T resultNow() {
		return join();
	}

	private T taken(T answer) {
		this.taken.set(true);
		return answer;
	}

	/** Like the JDK, if another future would depend on this one. */
	@Override
	public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
		CompletableFuture<Void> limit = new CompletableFuture<Void>().orTimeout(timeout, unit);
		limit.whenComplete((none, late) -> completeExceptionally(late));
		this.over.thenRun(() -> limit.cancel(false));
		return this;
	}

	/** Called for all dependent futures. */
	@Override
	public <U> CompletableFuture<U> newIncompleteFuture() {
		this.taken.set(true);
		return new CompletableFuture<>();
	}

}
