package io.omnipaxos.http;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.NodeId;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Nodes connect to each other if they share a secret, and to no others. */
@Tag("full")
class SharedSecretTests {

	private static final NodeId ONE = new NodeId(1);

	private static final NodeId TWO = new NodeId(2);

	private static final String OLD = "what every node of it knows by now";

	private static final String NEW = "what every node of it is to know..";

	private final RecordingHandler one = new RecordingHandler();

	private final RecordingHandler two = new RecordingHandler();

	private final Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);

	@Test
	void aSecretThatCanBeGuessedIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> StreamSecurity.ofSecret("short"))
			.withMessageStartingWith("A secret of 5 characters can be guessed. Use at least 32");
	}

	@Test
	void nodesWithTheSameSecretAreConnected() {
		assertThatTheyMeet(List.of(OLD), List.of(OLD));
	}

	/** During the whole change, all pairs of nodes share a secret. */
	@Test
	void theSecretIsChangedOneNodeAfterTheOther() {
		assertThatTheyMeet(List.of(OLD, NEW), List.of(OLD));
		assertThatTheyMeet(List.of(NEW, OLD), List.of(OLD, NEW));
		assertThatTheyMeet(List.of(NEW), List.of(NEW, OLD));
	}

	@Test
	void theFirstSecretIsSetOneNodeAfterTheOther() {
		StreamSecurity both = new StreamSecurity(List.of(NEW), Duration.ofMinutes(1), null, List.of(), true);
		assertThatTheyMeet(both, StreamSecurity.NONE);
		assertThatTheyMeet(both, both);
		assertThatTheyMeet(StreamSecurity.ofSecret(NEW), both);
	}

	@Test
	void nodesWithDifferentSecretsSayWhyTheyAreNotConnected() {
		try (TestNode first = node(1, List.of(OLD), this.one); TestNode second = node(2, List.of(NEW), this.two)) {
			patiently().untilAsserted(() -> assertThat(detail(first, TWO))
				.isEqualTo("refused the stream: status 401, The sender does not know the secret of this node."
						+ " Set 'omnipaxos.transport.secret' to the same secret on every node"));
			patiently()
				.untilAsserted(() -> assertThat(detail(second, ONE)).startsWith("refused the stream: status 401"));
		}
		assertThat(this.one.connected()).isEmpty();
		assertThat(this.two.connected()).isEmpty();
	}

	/**
	 * The node without a secret would accept any peer, but the other one requires a
	 * proof.
	 */
	@Test
	void aNodeWithASecretDoesNotSpeakToOneWithout() {
		try (TestNode first = node(1, List.of(OLD), this.one); TestNode second = node(2, List.of(), this.two)) {
			patiently().untilAsserted(() -> assertThat(detail(first, TWO))
				.startsWith("is not accepted by this node: It does not prove that it knows this node's secret"));
			patiently().untilAsserted(() -> assertThat(detail(second, ONE))
				.startsWith("refused the stream: status 401, This node requires a proof of the cluster's secret"));
		}
		assertThat(this.one.connected()).isEmpty();
		assertThat(this.two.connected()).isEmpty();
	}

	private void assertThatTheyMeet(List<String> secretsOfOne, List<String> secretsOfTwo) {
		assertThatTheyMeet(security(secretsOfOne), security(secretsOfTwo));
	}

	private void assertThatTheyMeet(StreamSecurity ofOne, StreamSecurity ofTwo) {
		int before = this.one.connected().size();
		try (TestNode first = node(1, ofOne, this.one); TestNode second = node(2, ofTwo, this.two)) {
			patiently().untilAsserted(() -> assertThat(this.one.connected()).hasSize(before + 1));
			patiently().untilAsserted(() -> assertThat(this.two.connected()).hasSize(before + 1));
			first.transport.send(TestNode.LOG, List.of(first.to(2, before + 1)));
			second.transport.send(TestNode.LOG, List.of(second.to(1, before + 1)));
			patiently().untilAsserted(() -> assertThat(this.one.received()).contains(second.to(1, before + 1)));
			patiently().untilAsserted(() -> assertThat(this.two.received()).contains(first.to(2, before + 1)));
		}
	}

	private TestNode node(long pid, List<String> secrets, RecordingHandler handler) {
		return node(pid, security(secrets), handler);
	}

	private static StreamSecurity security(List<String> secrets) {
		return new StreamSecurity(secrets, Duration.ofMinutes(1), null, List.of(), false);
	}

	private TestNode node(long pid, StreamSecurity security, RecordingHandler handler) {
		return new TestNode(pid, TestNode.settings(), security, this.ports, TestNode::tomcat).start(handler);
	}

	private static String detail(TestNode of, NodeId peer) {
		return of.transport.connections().get(peer).detail();
	}

	private static ConditionFactory patiently() {
		return Awaitility.await().pollInterval(Duration.ofMillis(10));
	}

}
