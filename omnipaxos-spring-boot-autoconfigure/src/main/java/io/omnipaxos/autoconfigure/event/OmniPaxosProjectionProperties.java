package io.omnipaxos.autoconfigure.event;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for projections.
 *
 * @param acceptEmptyStart Whether a new cluster in memory takes writes, and lets its
 * projections start over, although an earlier cluster has left positions in the database.
 * Meant for development. By default, only in tests.
 * @param compareInterval Pause between two comparisons of the tables that projections
 * name. Each comparison reads all of their rows on every node.
 */
@ConfigurationProperties("omnipaxos.projections")
record OmniPaxosProjectionProperties(@Nullable Boolean acceptEmptyStart,
		@DefaultValue("10m") Duration compareInterval) {

	OmniPaxosProjectionProperties {
		if (compareInterval.compareTo(Duration.ofSeconds(1)) < 0) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.projections.compare-interval",
					compareInterval, "must be at least a second. Write it with a unit, such as 10m");
		}
	}

}
