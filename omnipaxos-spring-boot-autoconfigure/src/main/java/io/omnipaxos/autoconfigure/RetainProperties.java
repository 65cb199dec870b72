package io.omnipaxos.autoconfigure;

import java.util.Map;

import io.omnipaxos.node.OmniPaxosNode;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for the retention of plain logs.
 *
 * @param retain Least number of its last entries that a log keeps, by the name of the
 * log. Older entries become a snapshot, or are deleted if the log has no snapshotter.
 * Zero means no retention.
 */
@ConfigurationProperties("omnipaxos")
record RetainProperties(@DefaultValue Map<String, Long> retain) {

	private static final String PREFIX = "omnipaxos.retain.";

	/**
	 * Gives the logs of a builder their retentions. The properties override the declared
	 * ones.
	 */
	void applyTo(OmniPaxosNode.Builder builder, NodeLogs logs, Map<String, Long> declared) {
		Map<String, Long> set = logs.byName(PREFIX, this.retain);
		declared.forEach((log, entries) -> {
			if (entries != 0 && !set.containsKey(log)) {
				builder.retain(log, entries);
			}
		});
		set.forEach((log, entries) -> {
			try {
				if (entries != 0) {
					builder.retain(log, entries);
				}
			}
			catch (IllegalArgumentException ex) {
				throw new InvalidConfigurationPropertyValueException(PREFIX + log, entries, ex.getMessage(), ex);
			}
		});
	}

}
