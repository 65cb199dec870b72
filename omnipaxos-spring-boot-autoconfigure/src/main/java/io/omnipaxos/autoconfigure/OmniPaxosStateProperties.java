package io.omnipaxos.autoconfigure;

import java.time.Duration;

import io.omnipaxos.node.OmniPaxosNode;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for all replicated states, including those of the library.
 *
 * @param maxSize Heap that all replicated states together may take, including workflows
 * and sessions. Warnings begin at 70% of it. By default, 60% of the heap beyond its first
 * 32 MB.
 * @param eraseWithin Time after which a snapshot replaces the commands of a state at the
 * latest, so that deleted data leaves the storage.
 * @param retention Time after which the states of the application erase their events, and
 * the results of requests with an ID. By default, only newer ones replace them.
 */
@ConfigurationProperties("omnipaxos.state")
record OmniPaxosStateProperties(@Nullable DataSize maxSize, @DefaultValue("1d") Duration eraseWithin,
		@Nullable Duration retention) {

	OmniPaxosStateProperties {
		if (eraseWithin.toSeconds() < 1) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.state.erase-within", eraseWithin,
					"must be at least 1s. Write it with a unit, as in 12h");
		}
		if (retention != null && (retention.toMinutes() < 1 || retention.toDays() > 36_500)) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.state.retention", retention,
					"must be from one minute to 100 years. Write it with a unit, as in 30d");
		}
		if (maxSize != null && maxSize.toKilobytes() < 1) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.state.max-size", maxSize,
					"must be at least 1KB. Write it with a unit, as in 200MB");
		}
	}

	void applyTo(OmniPaxosNode node) {
		node.eraseWithin(this.eraseWithin);
		if (this.retention != null) {
			node.stateRetention(this.retention);
		}
		if (this.maxSize != null) {
			node.maxStateSize(this.maxSize.toBytes());
		}
	}

}
