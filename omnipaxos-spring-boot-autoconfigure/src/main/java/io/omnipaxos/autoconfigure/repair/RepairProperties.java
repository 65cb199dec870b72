package io.omnipaxos.autoconfigure.repair;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for the repair of a node's own storage.
 *
 * @param repair Whether this node scrubs its storage, sets a damaged one aside, gets its
 * vote back, rebuilds tables that differ from the majority's, and hands over the lead if
 * its disk is slow.
 * @param scrubInterval Time between two scrubs, if repair is on. The first one follows
 * the start.
 * @param scrubRate Bytes that a scrub reads in a second at most.
 */
@ConfigurationProperties("omnipaxos.storage")
record RepairProperties(@DefaultValue("false") boolean repair, @DefaultValue("1d") Duration scrubInterval,
		@DefaultValue("16MB") DataSize scrubRate) {

	RepairProperties {
		if (scrubInterval.toSeconds() < 1 || scrubInterval.toDays() > 366) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.storage.scrub-interval", scrubInterval,
					"must be between a second and a year, with its unit, such as 6h");
		}
		if (scrubRate.toKilobytes() < 64) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.storage.scrub-rate", scrubRate,
					"must be at least 64KB, with its unit, such as 16MB");
		}
	}

}
