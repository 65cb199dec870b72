package io.omnipaxos.autoconfigure;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.release.FormatLevel;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for the formats that a cluster writes.
 *
 * @param formatLevel Format level to which the cluster rises once no instance of an older
 * release is left. Level 8 rules out a rollback to 0.0.7. The level never falls. By
 * default, a new cluster starts at 8, and an upgraded one stays at 7.
 */
@ConfigurationProperties("omnipaxos.cluster")
record FormatProperties(@Nullable Integer formatLevel) {

	void applyTo(OmniPaxosNode node) {
		try {
			if (this.formatLevel != null) {
				node.formatLevel(this.formatLevel);
			}
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(FormatLevel.PROPERTY, this.formatLevel,
					ex.getMessage(), ex);
		}
	}

}
