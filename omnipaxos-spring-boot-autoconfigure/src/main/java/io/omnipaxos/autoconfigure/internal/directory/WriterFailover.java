package io.omnipaxos.autoconfigure.internal.directory;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.omnipaxos.autoconfigure.internal.StorageChecks;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.support.internal.text.Repetitions;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the writer of a shared log. A follower that does not reach the writer tries to
 * claim its storage. The one that succeeds runs the {@link Writer} from then on, next to
 * its own node.
 */
final class WriterFailover implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(WriterFailover.class);

	private static final long PERIOD_MILLIS = 100;

	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private final SharedDirectory directory;

	private final FollowerStreams streams;

	private final Supplier<StorageChecks> storageChecks;

	private final ScheduledExecutorService thread = Pools.timer(DaemonThread.named("omnipaxos-failover"));

	private final Repetitions repetitions = new Repetitions();

	private volatile @Nullable Future<?> checks;

	private volatile @Nullable Writer writer;

	private long reachedNanos;

	WriterFailover(SharedDirectory directory, FollowerStreams streams, Supplier<StorageChecks> storageChecks) {
		this.directory = directory;
		this.streams = streams;
		this.storageChecks = storageChecks;
	}

	/**
	 * Starts to check the writer.
	 * @param own node of this instance, which has started
	 */
	void start(OmniPaxosNode own) {
		this.reachedNanos = System.nanoTime();
		this.checks = this.thread.scheduleWithFixedDelay(() -> check(own), 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
	}

	/** Returns the writer, if this instance has taken it over. */
	@Nullable Writer writer() {
		return this.writer;
	}

	private void check(OmniPaxosNode own) {
		try {
			if (this.streams.reachesWriter()) {
				this.reachedNanos = System.nanoTime();
			}
			else if (!this.streams.isClosed() && !this.streams.followMovedWriter() && this.writer == null) {
				takeOver(own);
			}
		}
		// The next check must follow.
		catch (RuntimeException | Error ex) {
			if (this.repetitions.isDue(SharedDirectory.WRITER, ex.toString())) {
				logger.warn("This instance can't run {} with the log in {}, and tries again", SharedDirectory.WRITER,
						this.directory, ex);
			}
		}
	}

	private void takeOver(OmniPaxosNode own) {
		if (!this.directory.hasStorage()) {
			throw new StorageException("The log was deleted. Stop all instances to start with an empty one", null);
		}
		WriterClaim claim;
		try {
			claim = this.directory.claim();
		}
		catch (StorageUnavailableException ex) {
			if (System.nanoTime() - this.reachedNanos > PATIENCE.toNanos()
					&& this.repetitions.isDue(SharedDirectory.WRITER, "silent")) {
				logger.warn(
						"The process that writes the log does not answer. {}. If it runs in another container, set"
								+ " 'omnipaxos.cluster.discovery' to 'dns:' and the name of their service",
						ex.getMessage());
			}
			return;
		}
		try {
			StorageChecks ofStorage = this.storageChecks.get();
			// A writer that has started has passed this check, which may wait for a
			// database.
			if (!this.streams.hasSeenWriter()) {
				ofStorage.place().accept(claim.storage());
			}
			ofStorage.names().accept(claim.storage());
		}
		catch (RuntimeException | Error ex) {
			claim.close();
			this.thread.shutdown();
			logger.error("This instance can't take over the log in {}, and stops its node. Restart it, and follow"
					+ " the message", this.directory, ex);
			own.stop(Duration.ZERO);
			return;
		}
		this.writer = Writer.start(own, claim, this.directory);
		logger.info("This instance writes the log now, as the process that did has ended");
	}

	@Override
	public void close() {
		Future<?> running = this.checks;
		if (running != null) {
			running.cancel(false);
		}
		this.thread.shutdown();
		try {
			if (!this.thread.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
				logger.warn("The log in {} is still being opened, while this instance stops", this.directory);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		Writer taken = this.writer;
		if (taken != null) {
			taken.close();
		}
	}

}
