package io.omnipaxos.autoconfigure.actuate;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint.Format;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@ExtendWith(OutputCaptureExtension.class)
class PlainLogNoticesTests {

	private static final EntryType<Visit> VISITS = EntryType.of(Visit.class);

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosEndpointAutoConfiguration.class))
		.withBean(EntryType.class, () -> VISITS)
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", "omnipaxos.storage.type=memory",
				"management.endpoints.web.exposure.include=omnipaxos");

	@Test
	void theEndpointSaysThatExpiryAllowsARollback() {
		this.runner.withPropertyValues("omnipaxos.retain.visit=10", "omnipaxos.cluster.format-level=8")
			.run((context) -> {
				Format format = context.getBean(OmniPaxosEndpoint.class).omniPaxos().format();
				assertThat(format.rollbackPossible()).isTrue();
			});
	}

	@Test
	void aListenerBeyondTheLogIsWarnedOf(CapturedOutput output) {
		this.runner.run((context) -> {
			context.getBean(OmniPaxosNode.class).log(VISITS).follow(7, (entry) -> {
			});
			await().untilAsserted(
					() -> assertThat(output).contains("follows from index 7, but the log has only 0 entries"));
		});
	}

	record Visit(String page) {
	}

}
