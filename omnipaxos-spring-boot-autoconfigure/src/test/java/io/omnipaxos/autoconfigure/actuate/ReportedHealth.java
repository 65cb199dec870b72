package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;

import org.awaitility.Awaitility;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** The details of an application's health indicator about its node. */
final class ReportedHealth {

	private ReportedHealth() {
	}

	static Health of(ApplicationContext context) {
		Health health = context.getBean(OmniPaxosHealthIndicator.class).health(true);
		assertThat(health).isNotNull();
		return health;
	}

	static void awaitUp(ApplicationContext context, Duration patience) {
		Awaitility.await()
			.atMost(patience)
			.untilAsserted(() -> assertThat(of(context).getStatus()).isEqualTo(Status.UP));
	}

	/** A log's thread that is late has a reason of its own for a moment. */
	static void await(ApplicationContext context, Status status, String... details) {
		Awaitility.await()
			.untilAsserted(() -> assertThat(of(context)).returns(status, Health::getStatus)
				.extracting((health) -> health.getDetails().get("logs"))
				.asString()
				.contains(details));
	}

}
