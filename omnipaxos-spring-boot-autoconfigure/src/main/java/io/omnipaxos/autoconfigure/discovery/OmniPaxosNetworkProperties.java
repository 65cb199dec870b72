package io.omnipaxos.autoconfigure.discovery;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Cluster of instances that find each other over the network.
 *
 * @param founders Number of instances that start a new cluster together. By default, the
 * number of voters. Set it to the number of replicas.
 * @param voters Number of instances that vote. Three voters tolerate one failure, and
 * five tolerate two.
 * @param replaceAfter How long a voter may be away before another instance votes instead.
 * @param machine Machine or zone of this instance. The votes are spread over as many as
 * possible. By default, each instance counts as a separate machine.
 */
@ConfigurationProperties("omnipaxos.cluster")
record OmniPaxosNetworkProperties(@Nullable Integer founders, @DefaultValue("3") int voters,
		@DefaultValue("10s") Duration replaceAfter, @Nullable String machine) {

	OmniPaxosNetworkProperties {
		check(founders == null || founders > 0, "founders", founders, "must be positive");
		check(voters > 0, "voters", voters, "must be positive");
		check(replaceAfter.compareTo(Duration.ofSeconds(1)) >= 0, "replace-after", replaceAfter,
				"must be at least one second");
	}

	private static void check(boolean holds, String property, @Nullable Object value, String rule) {
		if (!holds) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster." + property, value, rule);
		}
	}

	int foundersOrVoters() {
		return (this.founders != null) ? this.founders : this.voters;
	}

}
