package io.omnipaxos.storage.internal.backup;

import java.time.Instant;

import io.omnipaxos.support.internal.format.FormatLevels;

/**
 * Describes where a backup comes from.
 *
 * @param cluster name of the cluster
 * @param configurationId configuration that the cluster had reached
 * @param time time at which the backup was taken
 * @param formatLevel format level that the cluster had
 * @param hasTable whether it has all rows of the table of workflows, which may be none
 */
public record BackupHeader(String cluster, int configurationId, Instant time, int formatLevel, boolean hasTable) {

	/** Describes a backup of the logs alone. */
	public BackupHeader(String cluster, int configurationId, Instant time, int formatLevel) {
		this(cluster, configurationId, time, formatLevel, false);
	}

	/** Returns the lowest version of the file that can hold this header. */
	int version() {
		if (this.formatLevel > FormatLevels.FIRST) {
			return BackupFormat.WITH_LEVEL;
		}
		return this.hasTable ? BackupFormat.WITH_TABLE : BackupFormat.FIRST_VERSION;
	}

}
