package io.omnipaxos.autoconfigure;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.release.FormatLevel;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for the formats that a cluster writes.
 *
 * @param formatLevel Format level that the cluster should have: 8 or 11. An existing
 * cluster keeps its level until this raises it, which ends the possibility of a rollback.
 * A new cluster begins at 11 by default.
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
