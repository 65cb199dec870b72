package io.omnipaxos.session;

import io.omnipaxos.session.SessionTable.Usage;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Warns before logins are refused. It stays up: all instances share the limit, so all
 * would leave the load balancer together, and users who are logged in would be locked
 * out. Shown as {@code omniPaxosSessions}.
 */
record SessionsHealthIndicator(Capacity capacity) implements HealthIndicator {

	@Override
	public Health health() {
		Health.Builder health = Health.up().withDetail("limit", this.capacity.limit());
		Usage usage = this.capacity.usage();
		if (usage != null) {
			health.withDetail("sizeOfUsers", usage.sizeOfUsers());
			String warning = this.capacity.warning(usage);
			if (warning != null) {
				health.withDetail("code", "sessions-nearly-full").withDetail("reason", warning);
			}
		}
		return health.build();
	}

}
