package io.omnipaxos.support.internal.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;

/**
 * Runs database operations on threads that are never interrupted, for callers that may
 * be. The threads exist as long as they are needed. Thread-safe.
 */
public final class CalmThreads implements AutoCloseable {

	private final ExecutorService threads;

	public CalmThreads() {
		this(DaemonThread.named("omnipaxos-calm"));
	}

	CalmThreads(ThreadFactory factory) {
		this.threads = Pools.elastic(factory);
	}

	/**
	 * Returns the result of the work, or throws its exception. An interrupted caller
	 * still waits for the result, and its interrupt status is restored.
	 * @throws StorageUnavailableException if the system can't start a thread at the
	 * moment
	 */
	public <T> T call(Supplier<T> work) {
		return resultOf(start(work));
	}

	/**
	 * Same as above, but without another thread, it {@linkplain #callHere uses this one}.
	 */
	public <T> T callInAnyCase(Supplier<T> work) {
		CompletableFuture<T> started;
		try {
			started = start(work);
		}
		catch (StorageException ex) {
			return callHere(work);
		}
		return resultOf(started);
	}

	private static <T> T resultOf(CompletableFuture<T> started) {
		try {
			return started.join();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof RuntimeException failure) {
				throw failure;
			}
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw ex;
		}
	}

	private <T> CompletableFuture<T> start(Supplier<T> work) {
		try {
			return CompletableFuture.supplyAsync(work, this.threads);
		}
		catch (OutOfMemoryError ex) {
			throw new StorageUnavailableException(
					"The database can't be used just now, as no thread can be started: " + ex.getMessage(), ex);
		}
		catch (RejectedExecutionException ex) {
			throw new StorageException("The storage is closed", ex);
		}
	}

	/**
	 * Runs work on the calling thread, and delays an interrupt that it already has. That
	 * is for the first use of a data source: its wrappers may then request beans, and
	 * another thread would wait for the lock of the thread that creates them.
	 */
	public static <T> T callHere(Supplier<T> work) {
		boolean interrupted = Thread.interrupted();
		try {
			return work.get();
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/** Accepts no more work. Running work is completed. */
	@Override
	public void close() {
		this.threads.shutdown();
	}

}
