package io.omnipaxos.autoconfigure.work;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.spring.internal.work.DurableMethods;
import io.omnipaxos.work.DurableWork;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Says if no instance runs a method that this one can start. It stays up, because starts
 * are still stored, and the web instances must not leave the load balancer when the
 * workers stop. Shown as {@code omniPaxosWork}.
 */
record WorkHealthIndicator(DurableMethods methods) implements HealthIndicator {

	@Override
	public Health health() {
		DurableWork work = this.methods.work();
		if (work == null) {
			return Health.up().build();
		}
		// The component omniPaxos says why a state does not answer.
		return DurableWorkEndpoint.inspection(work)
			.methodsWithoutInstance()
			.orTimeout(1, TimeUnit.SECONDS)
			.handle((names, failure) -> (failure != null) ? Health.unknown().build() : describe(names))
			.join();
	}

	private static Health describe(List<String> withoutInstance) {
		return withoutInstance.isEmpty() ? Health.up().build() : Health.up()
			.withDetail("code", "no-worker")
			.withDetail("reason",
					"No instance runs %s. Their jobs and workflows are stored, and wait. Start an instance with omnipaxos.work.run=true"
						.formatted(withoutInstance))
			.build();
	}

}
