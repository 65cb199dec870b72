package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import static org.assertj.core.api.Assertions.assertThat;

/** The node is not started, so an operation that reaches it gets a 503. */
class MixedOperationsTests {

	private final OmniPaxosEndpoint endpoint = new OmniPaxosEndpoint(
			OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(new NodeId(1))))
				.storage(new MemoryStorageFactory("data", 0))
				.log(EntryType.of(String.class).named("words"))
				.build(),
			Duration.ofMillis(10));

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			  |   |   |   | 4 |   | true |      |      | 'add' and 'alone'
			  |   | 1 |   |   |   | true |      |      | 'drain' and 'alone'
			  |   | 1 | 2 |   |   |      |      |      | 'drain' and 'takeBack'
			  |   | 1 |   |   | 1 |      |      |      | 'drain' and 'remove'
			2 | 1 |   |   | 4 |   |      |      |      | 'configurationId' and 'add'
			  | 1 |   |   | 4 |   |      |      |      | 'nodes' and 'add'
			  |   |   |   |   |   |      | true | true | 'backup' and 'acceptEmptyStart'
			""")
	void severalOperationsInOneRequestAreRefused(Integer configurationId, String nodes, Long drain, Long takeBack,
			String add, String remove, Boolean alone, String backup, Boolean acceptEmptyStart, String named) {
		WebEndpointResponse<?> answer = this.endpoint.change(SecurityContext.NONE, configurationId, nodes, drain,
				takeBack, add, remove, alone, backup, acceptEmptyStart);

		assertThat(answer.getStatus()).isEqualTo(400);
		assertThat(answer.getBody()).asString().contains("Send " + named + " in separate requests");
	}

	@Test
	void aReplacementIsOneOperationAndAFlagThatIsFalseIsNone() {
		assertThat(this.endpoint.change(SecurityContext.NONE, null, null, null, null, "4", "1", false, null, false)
			.getStatus()).isEqualTo(503);
	}

}
