package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks for which writes need not wait, on a background thread that exists as long
 * as there are tasks. Thread-safe.
 */
final class Housekeeper implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Housekeeper.class);

	private static final int CLOSE_SECONDS = 5;

	private final ThreadPoolExecutor thread;

	private final AtomicLong deleted = new AtomicLong();

	/** Next segments of the open logs. */
	private final Set<NextSegment> nextSegments = ConcurrentHashMap.newKeySet();

	/**
	 * Creates a housekeeper.
	 * @param onEnd called after closing, when no file is used any more; if a disk does
	 * not respond, this may never happen
	 */
	Housekeeper(Runnable onEnd) {
		this.thread = Pools.limited(1, Integer.MAX_VALUE, DaemonThread.named("omnipaxos-files"), onEnd);
	}

	void execute(Runnable work) {
		this.thread.execute(work);
	}

	/**
	 * Registers the next segment of a log, whose space can be used for all logs when the
	 * disk is full.
	 */
	void add(NextSegment segment) {
		this.nextSegments.add(segment);
	}

	/** Unregisters the next segment of a log that is closing. */
	void remove(NextSegment segment) {
		this.nextSegments.remove(segment);
		if (segment.isThere()) {
			giveBack(Set.of(segment));
		}
	}

	/**
	 * Deletes files that are not needed any more. If that fails, they are deleted at the
	 * next start.
	 */
	void delete(Collection<Path> files) {
		this.thread.execute(() -> {
			for (Path file : files) {
				try {
					Disk.delete(file);
				}
				catch (IOException ex) {
					logger.warn("{} is no longer needed and can't be deleted: {}", file, ex.toString());
				}
			}
			this.deleted.addAndGet(files.size());
		});
	}

	/** Returns the number of files deleted so far. */
	long deleted() {
		return this.deleted.get();
	}

	/**
	 * Waits for a limited time until all pending files are deleted, and returns the total
	 * number.
	 */
	long awaitDeleted() {
		return giveBack(Set.of());
	}

	/**
	 * Same as {@link #awaitDeleted()}, and also deletes all files that were created in
	 * advance.
	 */
	long makeRoom() {
		return giveBack(this.nextSegments);
	}

	private long giveBack(Set<NextSegment> segments) {
		segments.forEach(NextSegment::stopMaking);
		try {
			this.thread.submit(() -> this.deleted.addAndGet(segments.stream().filter(NextSegment::giveBack).count()))
				.get(CLOSE_SECONDS, TimeUnit.SECONDS);
		}
		catch (ExecutionException | TimeoutException | RejectedExecutionException ex) {
			logger.debug("Files are still being created or deleted", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return this.deleted.get();
	}

	/**
	 * Accepts no more tasks, and waits for a limited time until the pending ones are
	 * done.
	 */
	@Override
	public void close() {
		this.thread.shutdown();
		boolean interrupted = Thread.interrupted();
		try {
			if (!this.thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
				logger.warn("Files are still being created or deleted after {} seconds, and their directory stays"
						+ " locked until that is done", CLOSE_SECONDS);
			}
		}
		catch (InterruptedException ex) {
			interrupted = true;
		}
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
	}

}
