package io.omnipaxos.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Without a secret, any client can impersonate a peer. Its messages must neither fill the
 * log file, nor forge lines in it, nor make this node connect to an address that only the
 * client has sent.
 */
@ExtendWith(OutputCaptureExtension.class)
class ForgedMessagesTests {

	private static final NodeId ONE = new NodeId(1);

	private static final NodeId FOUR = new NodeId(4);

	/** Not a member, but has an address in the settings. */
	private static final NodeId FIVE = new NodeId(5);

	private final Map<NodeId, URI> settings = TestNode.freePorts(1, 2, 3, 5)
		.entrySet()
		.stream()
		.collect(Collectors.toMap(Map.Entry::getKey, (port) -> URI.create("http://127.0.0.1:" + port.getValue())));

	private final PeerStreams streams = new PeerStreams(StreamSecurity.NONE, this.settings);

	private final List<Envelope> questions = new ArrayList<>();

	private PeerStreamServer server;

	private OmniPaxosNode node;

	@BeforeEach
	void start() throws IOException {
		this.server = new PeerStreamServer(this.streams,
				new InetSocketAddress(InetAddress.getByName("127.0.0.1"), this.settings.get(ONE).getPort()));
		this.node = OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), ServerConfig.of(ONE)))
			.clusterName(TestNode.CLUSTER)
			.storage(new MemoryStorageFactory("disk", 0))
			.transport(this.streams)
			.log(EntryType.of(String.class))
			.build();
		this.node.start();
	}

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
		this.server.close();
	}

	@Test
	void badQuestionsFillNoLog(CapturedOutput output) throws IOException {
		for (int i = 0; i < 200; i++) {
			ask("members", "nonsense " + i);
		}

		sendAll("{}");

		assertThat(output).containsOnlyOnce("A question of n2 about 'members' could not be answered")
			.doesNotContain("\tat ");
	}

	@Test
	@Tag("full")
	void noLineIsForgedAndNoneIsLong(CapturedOutput output) throws IOException {
		ask("maintenance", "{\"kind\":\"TAKE_BACK\",\"log\":\"a\\nERROR forged\"}");
		ask("maintenance", "{\"kind\":\"TAKE_BACK\",\"log\":\"%s\"}".formatted("b".repeat(10_000_000)));

		sendAll("{}");

		assertThat(output).contains("n2 asks on behalf of an operator").contains("ERROR forged").contains("bbbb");
		assertThat(output.getOut().lines()).allSatisfy((line) -> assertThat(line).hasSizeLessThan(2_000))
			.noneSatisfy((line) -> assertThat(line).startsWith("ERROR forged"));
	}

	@Test
	@Tag("full")
	void noAddressIsCalledThatNoOperatorHasNamed() throws IOException {
		sendAll("{\"4\":\"http://127.0.0.1:1\",\"5\":\"http://127.0.0.1:1\"}");

		assertThat(this.streams.connections()).doesNotContainKey(FOUR);
		assertThat(this.streams.addresses()).containsEntry(FIVE, this.settings.get(FIVE).toString());
	}

	private void ask(String topic, String question) {
		this.questions.add(new Envelope(new NodeId(2), ONE, 1,
				new Question(this.questions.size(), topic, Payload.ofText(question))));
	}

	/**
	 * Sends messages as node 2, and waits until all are handled. This node may learn of
	 * node 5 from them.
	 */
	private void sendAll(String introduced) throws IOException {
		ask("members", "{\"known\":{},\"introduced\":%s}".formatted(introduced));
		ask("members", "{\"known\":{},\"introduced\":{\"5\":\"\"}}");
		URI uri = URI.create(this.settings.get(ONE) + TestNode.PATH);
		try (HandMadeStream stream = HandMadeStream.open(uri, HandMadeStream.headers(1))) {
			for (Envelope question : this.questions) {
				stream.send(HandMadeStream.frame(question));
			}
			assertThat(stream.end().status()).isEqualTo(204);
		}
		Awaitility.await().untilAsserted(() -> assertThat(this.streams.connections()).containsKey(FIVE));
	}

}
