package io.omnipaxos.storage.internal.backup;

import java.time.Instant;

/**
 * Describes where a backup comes from.
 *
 * @param cluster name of the cluster
 * @param configurationId configuration that the cluster had reached
 * @param time time at which the backup was taken
 */
public record BackupHeader(String cluster, int configurationId, Instant time) {
}
