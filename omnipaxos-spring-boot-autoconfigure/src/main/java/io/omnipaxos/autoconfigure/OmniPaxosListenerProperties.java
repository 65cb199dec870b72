package io.omnipaxos.autoconfigure;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for the listeners of this node's logs.
 *
 * @param keepEntries Maximum number of entries that a log keeps for a listener that is
 * behind and needs each of them. A listener that misses more receives a snapshot.
 */
@ConfigurationProperties("omnipaxos.listeners")
record OmniPaxosListenerProperties(@DefaultValue("100000") long keepEntries) {

	OmniPaxosListenerProperties {
		if (keepEntries < 0) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.listeners.keep-entries", keepEntries,
					"must not be negative");
		}
	}

}
