package io.omnipaxos.autoconfigure;

import io.omnipaxos.node.OmniPaxosNode;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the snapshots of plain logs.
 *
 * @param snapshotBySize Whether a log that has a snapshotter takes a snapshot whenever
 * its new entries are as large as the previous one. A small snapshot waits for 10,000
 * entries, or for the number in snapshot-every.
 */
@ConfigurationProperties("omnipaxos.storage")
record SnapshotProperties(@DefaultValue("false") boolean snapshotBySize) {

	void applyTo(OmniPaxosNode.Builder builder, OmniPaxosProperties.Storage storage) {
		Long every = storage.snapshotEvery();
		if (every != null) {
			builder.snapshotEvery(every);
		}
		if (this.snapshotBySize) {
			builder.snapshotBySize();
		}
	}

}
