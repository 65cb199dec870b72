package io.omnipaxos.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.NodeMessage.Answer;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.AfterEach;

import static io.omnipaxos.node.LossyTransport.losing;
import static io.omnipaxos.node.TestCluster.TEXTS;
import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A cluster whose nodes start with releases that have or lack one log. */
abstract class DroppedLogFixture {

	static final EntryType<String> WISHES = EntryType.of(String.class).named("wishes");

	/** Logs that a release has besides the first one. */
	static final List<EntryType<String>> WITH = List.of(WISHES);

	static final List<EntryType<String>> WITHOUT = List.of();

	/** The node to which the messages of some logs are {@link #lost}. */
	static final long SLOW = 9;

	/** Stands for the questions and answers of the nodes, which belong to no log. */
	static final String QUESTIONS = "";

	final TestCluster cluster = TestCluster.of(3).decorating(losing(this::isLost));

	volatile Predicate<String> lost = (log) -> false;

	/** How often node 3 has asked the {@link #SLOW} node how it is. */
	final AtomicInteger questions = new AtomicInteger();

	ClusterConfig found = this.cluster.config();

	Duration replaceAfter = Duration.ofSeconds(10);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	/** Node 3 is the last one with the log, and nodes 4 and 5 vote with it. */
	void rollBackToOneNode() {
		start(WITH, 1, 2, 3);
		write(1, WISHES);
		start(WITHOUT, 4, 5);
		write(4, TEXTS);
		write(5, TEXTS);
		leave(1);
		leave(2);
		awaitVoters(3, WISHES, 3);
		awaitVoters(4, TEXTS, 3, 4, 5);
		this.found = node(4).configuration();
	}

	/** Nodes 4 and 5 keep running, as there is no discovery for a node that returns. */
	void deployAgain() {
		start(WITH, 6, 7, 8);
		LongStream.of(6, 7, 8).forEach((pid) -> write(pid, TEXTS));
		LongStream.of(4, 5).forEach((pid) -> resultOf(node(pid).handOverVote()));
		awaitVoters(6, TEXTS, 6, 7, 8);
	}

	void awaitMissing(long... pids) {
		LongStream.of(pids).forEach((pid) -> await().until(node(pid)::missingLogs, List.of(WISHES.name())::equals));
	}

	OmniPaxosNode node(long pid) {
		return this.cluster.node(new NodeId(pid));
	}

	void start(List<EntryType<String>> release, long... pids) {
		start(release, UnaryOperator.identity(), pids);
	}

	void startWithoutAVote(long... pids) {
		start(WITH, OmniPaxosNode.Builder::deferVote, pids);
	}

	private void start(List<EntryType<String>> release, UnaryOperator<OmniPaxosNode.Builder> more, long... pids) {
		this.cluster.building((builder) -> {
			release.forEach(builder::log);
			return more.apply(builder.voters(3, this.replaceAfter));
		});
		LongStream.of(pids).forEach((pid) -> this.cluster.start(new NodeId(pid), this.found));
	}

	private boolean isLost(String log, Envelope envelope) {
		if (envelope.from().value() == 3 && envelope.to().value() == SLOW
				&& envelope.message() instanceof Question question && question.topic().equals("members")) {
			this.questions.incrementAndGet();
		}
		boolean ofNode = envelope.message() instanceof Question || envelope.message() instanceof Answer;
		return envelope.to().value() == SLOW && this.lost.test(ofNode ? QUESTIONS : log);
	}

	void kill(long... pids) {
		LongStream.of(pids).mapToObj(NodeId::new).forEach(this.cluster::kill);
	}

	void leave(long pid) {
		resultOf(node(pid).handOverVote());
		kill(pid);
	}

	void restart(List<EntryType<String>> release, long pid) {
		leave(pid);
		start(release, pid);
		write(pid, TEXTS);
	}

	void write(long pid, EntryType<String> log) {
		resultOf(node(pid).log(log).append("kept"));
	}

	void assertKept(long... pids) {
		for (long pid : pids) {
			resultOf(node(pid).log(WISHES).readBarrier());
			assertThat(node(pid).log(WISHES).readDecidedSuffix(0).orElseThrow().toString()).contains("kept");
		}
	}

	void awaitVoters(long asked, EntryType<String> log, long... pids) {
		List<NodeId> expected = LongStream.of(pids).mapToObj(NodeId::new).toList();
		await().untilAsserted(() -> assertThat(node(asked).log(log).status().configuration().nodes())
			.containsExactlyInAnyOrderElementsOf(expected));
	}

}
