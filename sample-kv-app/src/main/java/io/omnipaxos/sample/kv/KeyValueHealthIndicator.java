package io.omnipaxos.sample.kv;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** Down while this node does not apply the log, because its values become outdated. */
@Component
record KeyValueHealthIndicator(Store store) implements HealthIndicator {

	@Override
	public Health health() {
		String problem = this.store.problem();
		return ((problem != null) ? Health.down().withDetail("error", problem) : Health.up()).build();
	}

}
