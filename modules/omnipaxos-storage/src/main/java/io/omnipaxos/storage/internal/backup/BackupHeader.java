package io.omnipaxos.storage.internal.backup;

import java.time.Instant;

/**
 * Describes where a backup comes from.
 *
 * @param cluster name of the cluster
 * @param configurationId configuration that the cluster had reached
 * @param time time at which the backup was taken
 * @param hasTable whether it has all rows of the table of workflows, which may be none
 */
public record BackupHeader(String cluster, int configurationId, Instant time, boolean hasTable) {

	/** Describes a backup of the logs alone. */
	public BackupHeader(String cluster, int configurationId, Instant time) {
		this(cluster, configurationId, time, false);
	}

}
