package io.omnipaxos.autoconfigure.internal;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.backup.RunningLogs;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.storage.internal.backup.BackupHeader;
import io.omnipaxos.storage.internal.backup.BackupTarget;
import io.omnipaxos.storage.internal.backup.BackupWriter;
import io.omnipaxos.support.internal.format.FormatLevels;

/**
 * Copies the logs of a running node to a backup. Its methods throw an
 * {@link IllegalStateException} if that is not possible now. For one thread.
 */
public record NodeBackup(OmniPaxosNode node, RunningLogs logs) {

	public static final Duration PATIENCE = Duration.ofSeconds(10);

	/** A compaction that has begun, or that a full storage needs, can't be delayed. */
	private static final int ATTEMPTS = 5;

	/** With the shorter ones before it, writes wait for two seconds at most. */
	private static final Duration LONGEST_PAUSE = Duration.ofMillis(1024);

	/** Returns the ends of the logs, after all writes that were confirmed before. */
	public List<LogIndexes> confirmedEnds() {
		return this.logs.confirmedEnds(PATIENCE, LONGEST_PAUSE);
	}

	/**
	 * Writes a complete backup.
	 * @param ends returns the ends of the logs for each attempt
	 */
	public BackupWriter write(Supplier<List<LogIndexes>> ends, BackupTarget target) throws IOException {
		for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
			List<LogIndexes> chosen = ends.get();
			BackupWriter backup = new BackupWriter(target.begin(),
					new BackupHeader(this.node.clusterName(), this.node.configuration().configurationId(),
							Instant.now(), FormatLevel.of(this.node.logs()).stored().orElse(FormatLevels.FIRST)));
			if (this.logs.writeTo(backup, chosen)) {
				backup.finish();
				return backup;
			}
		}
		throw new IllegalStateException(
				"Snapshots have replaced entries during %s attempts. Try again, or on another node"
					.formatted(ATTEMPTS));
	}

}
