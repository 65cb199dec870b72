package io.omnipaxos.autoconfigure.event;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for the comparison of tables.
 *
 * @param compareInterval Pause between two comparisons of the tables that projections
 * name. Each comparison reads all of their rows on every node.
 */
@ConfigurationProperties("omnipaxos.projections")
record ComparisonProperties(@DefaultValue("10m") Duration compareInterval) {

	ComparisonProperties {
		if (compareInterval.compareTo(Duration.ofSeconds(1)) < 0) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.projections.compare-interval",
					compareInterval, "must be at least a second. Write it with a unit, such as 10m");
		}
	}

}
