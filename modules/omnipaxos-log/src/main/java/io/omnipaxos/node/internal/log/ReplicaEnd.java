package io.omnipaxos.node.internal.log;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Interruptions;
import org.jspecify.annotations.Nullable;

/**
 * Ends a replica that was told to stop: waits for its thread, and then closes its
 * storage. Runs on a separate thread, however long either takes.
 */
final class ReplicaEnd {

	private final Thread thread;

	private final Supplier<@Nullable Thread> writing;

	private final CompletableFuture<Void> done;

	private final FutureTask<Void> closed;

	private final Thread closing;

	/**
	 * Waits for the end of a replica that has been told to stop.
	 * @param thread its thread
	 * @param writing returns the thread that is writing to its storage, or {@code null}
	 * @param done completes when that thread no longer uses the storage
	 * @param close closes the storage
	 */
	ReplicaEnd(Thread thread, Supplier<@Nullable Thread> writing, CompletableFuture<Void> done, Runnable close) {
		this.thread = thread;
		this.writing = writing;
		this.done = done;
		this.closed = new FutureTask<>(() -> {
			this.done.join();
			close.run();
			return null;
		});
		this.closing = DaemonThread.of(this.closed, thread.getName() + "-closing");
		try {
			this.closing.start();
		}
		// The system can't start a thread: the replica's own thread does it, which may
		// take longer.
		catch (OutOfMemoryError ex) {
			done.thenRun(this.closed);
		}
	}

	/**
	 * Waits for the end; an interrupt is restored at the end.
	 * @throws ExecutionException if closing the storage has failed
	 * @throws TimeoutException if it takes longer than that
	 */
	void await(long nanos) throws ExecutionException, TimeoutException {
		Interruptions.getUninterruptibly(this.closed, nanos);
	}

	/** Returns a description of where the thread is, for the log. */
	Exception holdUp() {
		Thread slow = this.done.isDone() ? this.closing : Objects.requireNonNullElse(this.writing.get(), this.thread);
		Exception holdUp = new IllegalStateException("Thread %s is blocked".formatted(slow.getName()));
		holdUp.setStackTrace(slow.getStackTrace());
		return holdUp;
	}

}
