package io.omnipaxos.node;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.NodeMessage.Answer;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A node asks its peers whether its disk is an older copy before it votes with them. */
@Tag("full")
class OlderCopyTests {

	private static final NodeId ASKING = new NodeId(1);

	private final AtomicInteger questions = new AtomicInteger();

	private volatile boolean answers;

	private volatile boolean asks;

	/** A busy peer may have sent no question of its own either. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aNodeDoesNotVoteWithAPeerThatIsSlowToAnswer(boolean peerAsks) {
		this.asks = peerAsks;
		try (TestCluster cluster = TestCluster.steady(2).with(ASKING, new Disk()).decorating(this::slow).start()) {
			await().until(() -> this.questions.get() > 8);
			assertThat(cluster.log(ASKING).status().acceptedRound()).isEqualTo(Ballot.NONE);

			this.answers = true;

			resultOf(cluster.log(ASKING).append("entry"));
		}
	}

	private Transport slow(Transport transport) {
		return new TransportDecorator(transport) {

			@Override
			public void send(String log, List<Envelope> messages) {
				if (arrives(messages.get(0))) {
					super.send(log, messages);
				}
			}

		};
	}

	private boolean arrives(Envelope envelope) {
		if (envelope.message() instanceof Question question && question.topic().equals("disk")) {
			this.questions.incrementAndGet();
		}
		return this.answers || switch (envelope.message()) {
			case Answer _ -> false;
			case Question _ -> this.asks || envelope.from().equals(ASKING);
			default -> true;
		};
	}

}
