package io.omnipaxos.node.internal.log;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.SnapshotTask;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the snapshots of one log on a thread that all logs of the node share, and reads
 * what its trims need on a separate thread. The log keeps running meanwhile.
 * <p>
 * The shared thread starts the next snapshot, of any log, after the last one is stored.
 * So the heap never holds more than three copies of a snapshot.
 */
final class SnapshotMaker {

	private static final Logger logger = LoggerFactory.getLogger(SnapshotMaker.class);

	private static final long RETRY_SECONDS = 1;

	private final @Nullable SnapshotSource source;

	private final OccasionalThread shared;

	private final OccasionalThread own;

	private final PatientLog log;

	private final Inbox inbox;

	private final CountDownLatch stopped = new CountDownLatch(1);

	/** The current task of the log's thread, until it is finished. */
	private volatile @Nullable Work work;

	/**
	 * Creates the maker of a log.
	 * @param source where its snapshots come from, or {@code null} if it has none
	 * @param shared thread of the node that makes them
	 * @param own thread of the log that reads
	 * @param log what is stored
	 * @param inbox way to the log's thread
	 */
	SnapshotMaker(@Nullable SnapshotSource source, OccasionalThread shared, OccasionalThread own, LogSource log,
			Inbox inbox) {
		this.source = source;
		this.shared = shared;
		this.own = own;
		this.log = new PatientLog(log, this::pause);
		this.inbox = inbox;
	}

	/** Runs a task when its turn comes. For the log's thread. */
	void make(SnapshotTask task) {
		Work next = new Work(task, new CountDownLatch(1));
		Work before = this.work;
		this.work = next;
		if (before != null) {
			// The protocol requests one task at a time, so the previous one is finished,
			// even if there was no tick since.
			before.over().countDown();
		}
		if (!(task.isTrim() ? this.own : this.shared).run(() -> work(next))) {
			task.fail(new IllegalStateException("There is no thread for the snapshot"));
			this.inbox.offer((core) -> core.made(task));
		}
	}

	/**
	 * Returns whether a snapshot is being taken, or the thread has not seen its end yet.
	 */
	boolean isAtWork() {
		return this.work != null;
	}

	/**
	 * Releases the thread for other snapshots once this one is finished. Called at every
	 * tick.
	 */
	void tick() {
		Work current = this.work;
		if (current != null && current.task().isOver()) {
			this.work = null;
			current.over().countDown();
		}
	}

	/** Takes no more snapshots, and waits for nothing. */
	void stop() {
		this.stopped.countDown();
		Work current = this.work;
		if (current != null) {
			current.over().countDown();
		}
	}

	private void work(Work current) {
		try {
			read(current.task());
			this.inbox.offer((core) -> core.made(current.task()));
			if (!current.task().isTrim()) {
				current.over().await();
			}
		}
		catch (ReplicaStoppedException | InterruptedException ex) {
			// The log is closed, and no longer needs a snapshot.
		}
		// A failure of the storage stops the replica, as in all other cases.
		catch (StorageException ex) {
			this.inbox.offer(new Failure(ex));
		}
	}

	private void read(SnapshotTask task) {
		try {
			if (this.source == null || task.isTrim()) {
				task.fold(null, this.log);
			}
			else {
				SnapshotSource from = this.source;
				// A replicated state reads the log itself.
				this.log.patiently(() -> {
					from.make(task, this.log);
					return task;
				});
			}
		}
		catch (ReplicaStoppedException | StorageException ex) {
			throw ex;
		}
		// A state that can't be written is a fault of the application, and no reason to
		// stop.
		catch (RuntimeException | Error ex) {
			task.fail(ex);
		}
	}

	private void pause(StorageUnavailableException reason) {
		logger.warn("A log can't be read for its compaction, which is tried again: {}", reason.getMessage());
		try {
			if (this.stopped.await(RETRY_SECONDS, TimeUnit.SECONDS)) {
				throw new ReplicaStoppedException("The log was closed during its compaction");
			}
		}
		catch (InterruptedException ex) {
			throw reason;
		}
	}

	/**
	 * A task in progress.
	 *
	 * @param task task of the protocol
	 * @param over opens when the result is stored or dropped
	 */
	private record Work(SnapshotTask task, CountDownLatch over) {
	}

}
