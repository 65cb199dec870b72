package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.node.internal.log.StateKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots of replicated states before the node stops, if there is time: otherwise
 * its next start applies all commands since the last snapshot again, before it answers
 * the first caller.
 */
final class LastSnapshots {

	private static final Logger logger = LoggerFactory.getLogger(LastSnapshots.class);

	/** Applying fewer commands again is as fast as reading a snapshot. */
	private static final long WORTH_IT = 5_000;

	/** A larger state needs a command for each so many bytes to be worth it. */
	private static final long BYTES_PER_COMMAND = 2 << 10;

	/** Size up to which a state is always written. */
	private static final int SMALL = 8 << 20;

	/** What a slow machine writes, reads back and stores in a millisecond. */
	private static final long BYTES_PER_MILLI = 16 << 10;

	/**
	 * The stop waits so many times as long for a large state. By default these are ten
	 * seconds, a third of the time that Spring and Kubernetes give it.
	 */
	private static final int LARGE_PATIENCE = 5;

	private LastSnapshots() {
	}

	/**
	 * Takes the snapshots that save time.
	 * @param patience total time to wait for small states
	 * @param inMemory whether the logs end with the process, so that a large state is
	 * written in vain
	 */
	static void take(Collection<DefaultReplicatedLog<?>> logs, Duration patience, boolean inMemory) {
		// The limit keeps the products below from overflowing.
		long millis = Math.min(TimeUnit.MILLISECONDS.convert(patience), Integer.MAX_VALUE);
		List<CompletableFuture<Void>> taken = new ArrayList<>();
		for (DefaultReplicatedLog<?> log : logs) {
			LogIndexes indexes = log.indexes();
			long size = indexes.snapshotSize();
			long time = (size > SMALL) ? LARGE_PATIENCE * millis : millis;
			int maxBytes = inMemory ? SMALL : (int) Math.min(Math.max(SMALL, time * BYTES_PER_MILLI), 1 << 30);
			boolean worthIt = indexes.decided() - indexes.compacted() >= Math.max(WORTH_IT, size / BYTES_PER_COMMAND);
			StateKeeper<?, ?> keeper = StateKeeper.of(log.type());
			if (keeper != null && worthIt && StateRules.isResponsible(log) && size <= maxBytes
					&& keeper.hurry(maxBytes)) {
				taken.add(log.snapshot(true).exceptionally((failure) -> {
					logger.debug("Log {} has not changed: {}", log.name(), failure.getMessage());
					return null;
				}).completeOnTimeout(null, time, TimeUnit.MILLISECONDS));
			}
		}
		taken.forEach(CompletableFuture::join);
	}

}
