package io.omnipaxos.storage.internal.disk;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;

/**
 * Completes file operations even if their thread is interrupted. Java closes a channel
 * for all threads when a thread that uses it is interrupted.
 */
public final class CalmIo {

	private CalmIo() {
	}

	/**
	 * Returns the result of the work. The interrupt status of the caller is restored.
	 * @param work operation, which opens its channel if that is closed, and may be
	 * repeated from the start
	 */
	public static <T> T call(Work<T> work) throws IOException {
		boolean interrupted = Thread.interrupted();
		try {
			while (true) {
				try {
					return work.call();
				}
				catch (ClosedByInterruptException ex) {
					interrupted = true;
					Thread.interrupted();
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/**
	 * Runs the work on a separate thread that is never interrupted. This is needed for
	 * syncs of data that are not written again: the system reports an error only once,
	 * and an interrupt could hide it.
	 */
	public static void apart(Work<?> work) throws IOException {
		apart(work, (task) -> new Thread(task, "omnipaxos-sync"));
	}

	static void apart(Work<?> work, ThreadFactory threads) throws IOException {
		CompletableFuture<Void> done = new CompletableFuture<>();
		Thread thread = threads.newThread(() -> {
			try {
				work.call();
				done.complete(null);
			}
			catch (Throwable ex) {
				done.completeExceptionally(ex);
			}
		});
		thread.setDaemon(true);
		try {
			thread.start();
		}
		// The JVM reports in this way that the system's limit on threads is reached.
		catch (OutOfMemoryError ex) {
			call(work);
			return;
		}
		try {
			// Not ended by an interrupt, which is restored.
			done.join();
		}
		catch (CompletionException ex) {
			Throwable cause = Objects.requireNonNullElse(ex.getCause(), ex);
			throw new IOException(cause.getMessage(), cause);
		}
	}

	/**
	 * A file operation.
	 *
	 * @param <T> type of the result
	 */
	@FunctionalInterface
	public interface Work<T> {

		T call() throws IOException;

	}

}
