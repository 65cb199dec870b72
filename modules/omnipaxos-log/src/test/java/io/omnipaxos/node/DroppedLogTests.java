package io.omnipaxos.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.NodeMessage.Answer;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.LossyTransport.losing;
import static io.omnipaxos.node.TestCluster.TEXTS;
import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** A release drops a log, the voters change, and a later release has the log again. */
@Timeout(60)
@Tag("full")
class DroppedLogTests {

	private static final EntryType<String> WISHES = EntryType.of(String.class).named("wishes");

	/** Logs that a release has besides the first one. */
	private static final List<EntryType<String>> WITH = List.of(WISHES);

	private static final List<EntryType<String>> WITHOUT = List.of();

	/** The node to which the messages of some logs are {@link #lost}. */
	private static final long SLOW = 9;

	/** Stands for the questions and answers of the nodes, which belong to no log. */
	private static final String QUESTIONS = "";

	private final TestCluster cluster = TestCluster.of(3).decorating(losing(this::isLost));

	private volatile Predicate<String> lost = (log) -> false;

	/** How often node 3 has asked the {@link #SLOW} node how it is. */
	private final AtomicInteger questions = new AtomicInteger();

	private ClusterConfig found = this.cluster.config();

	private Duration replaceAfter = Duration.ofSeconds(10);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void aNodeThatJoinsUsesALogWithFewerVoters() {
		start(WITH, 1, 2, 3);
		write(1, WISHES);
		start(WITHOUT, 4);
		write(4, TEXTS);
		leave(1);
		awaitVoters(3, WISHES, 2, 3);

		this.found = node(3).configuration();
		startWithoutAVote(5);

		assertKept(5);
		awaitVoters(5, WISHES, 2, 3);
	}

	@Test
	void disksThatNeverHadTheLogGetMostVotesWhileItIsDropped() {
		beginOnDisks();
		start(WITHOUT, 4, 5);
		write(4, TEXTS);
		write(5, TEXTS);
		leave(1);
		leave(2);
		awaitVoters(3, TEXTS, 3, 4, 5);
		start(WITHOUT, 1, 2);
		restart(WITHOUT, 3);

		for (long pid = 5; pid >= 1; pid--) {
			restart(WITH, pid);
		}

		assertKept(1, 2, 3, 4, 5);
	}

	private void moveAllVotesToNewDisks() {
		beginOnDisks();
		kill(1, 2, 3);
		start(WITHOUT, 1, 2, 3, 4, 5, 6);
		LongStream.of(4, 5, 6).forEach((pid) -> write(pid, TEXTS));
		LongStream.of(1, 2, 3).forEach(this::leave);
		awaitVoters(4, TEXTS, 4, 5, 6);
	}

	@Test
	void aDiskThatHasTheLogGetsAVoteBack() {
		moveAllVotesToNewDisks();
		start(WITHOUT, 1, 2, 3);
		await().until(() -> node(4).configuration().nodes().stream().anyMatch((voter) -> voter.value() <= 3));

		LongStream.of(6, 5, 4, 3, 2, 1).forEach((pid) -> restart(WITH, pid));

		assertKept(1, 2, 3, 4, 5, 6);
	}

	@Test
	void votersDoNotBeginALogThatAStartingNodeHas() {
		moveAllVotesToNewDisks();
		startWithoutAVote(1, 2, 3);
		LongStream.of(6, 5, 4).forEach((pid) -> restart(WITH, pid));
		await().during(Duration.ofSeconds(1)).until(() -> node(4).log(WISHES).indexes().accepted() == 0);

		LongStream.of(1, 2, 3).forEach((pid) -> node(pid).acceptVote());

		assertKept(1, 2, 3, 4, 5, 6);
	}

	/** As if all were killed between the changes of two logs. */
	@Test
	void theOtherLogsResumeIfOnlyTheDroppedOneHasChangedItsVoters() {
		beginOnDisks();
		kill(1, 2, 3);
		this.cluster.with(WISHES);
		start(WITHOUT, 1, 2, 3, 4);
		write(4, WISHES);
		leave(1);
		awaitVoters(2, WISHES, 2, 3, 4);
		awaitVoters(3, WISHES, 2, 3, 4);
		kill(2, 3, 4);

		this.cluster.with(TEXTS);
		start(WITHOUT, 1, 2, 3);

		write(3, TEXTS);
	}

	@Test
	void oneDiskIsReplacedWhileTheLogIsDropped() {
		beginOnDisks();
		start(WITHOUT, 4);
		write(4, TEXTS);
		leave(1);
		restart(WITHOUT, 2);
		restart(WITHOUT, 3);

		LongStream.of(4, 3, 2).forEach((pid) -> restart(WITH, pid));

		assertKept(2, 3, 4);
	}

	@Test
	void aLogWaitsForItsDisksAlsoAfterARestartOfAllOthers() {
		moveAllVotesToNewDisks();
		kill(4, 5, 6);
		start(WITH, 4, 5, 6);
		awaitMissing(4, 5, 6);

		start(WITH, 1, 2, 3);

		assertKept(1, 2, 3, 4, 5, 6);
	}

	/** Node 3 is the last one with the log, and nodes 4 and 5 vote with it. */
	private void rollBackToOneNode() {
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
	private void deployAgain() {
		start(WITH, 6, 7, 8);
		LongStream.of(6, 7, 8).forEach((pid) -> write(pid, TEXTS));
		LongStream.of(4, 5).forEach((pid) -> resultOf(node(pid).handOverVote()));
		awaitVoters(6, TEXTS, 6, 7, 8);
	}

	@Test
	void aLogWaitsForItsLastVoterThatIsCutOff() {
		this.replaceAfter = Duration.ofMillis(500);
		rollBackToOneNode();
		this.cluster.network().isolate(new NodeId(3));
		deployAgain();
		resultOf(node(3).log(WISHES).append("meanwhile"));
		awaitMissing(6, 7, 8);

		this.cluster.network().healAll();

		assertKept(6, 7, 8);
		assertThat(node(8).log(WISHES).readDecidedSuffix(0).orElseThrow().toString()).contains("meanwhile");
	}

	@Test
	void aVoterThatReturnsAfterAnEmptyStartConfirmsNoMoreWrites() {
		this.replaceAfter = Duration.ofMillis(500);
		rollBackToOneNode();
		this.cluster.network().isolate(new NodeId(3));
		deployAgain();
		acceptEmptyStart(7);
		LongStream.of(6, 7, 8).forEach((pid) -> write(pid, WISHES));

		this.cluster.network().healAll();

		await().until(() -> !node(3).log(WISHES).status().connectivity().leader());
		write(6, WISHES);
	}

	@Test
	void aLogWhoseLastVoterHasCrashedStartsEmptyOnceThatIsAccepted() {
		this.replaceAfter = Duration.ofMillis(500);
		rollBackToOneNode();
		kill(3);
		deployAgain();
		kill(4, 5);

		acceptEmptyStart(7);

		write(7, WISHES);
		await().until(node(7)::acceptEmptyStart, List::isEmpty);
	}

	@Test
	void aNodeThatContinuesAloneStartsNoMissingLog() {
		rollBackToOneNode();
		kill(3);
		start(WITH, 7);
		write(7, TEXTS);
		awaitMissing(7);
		kill(4, 5);
		await().until(node(7)::canContinueAlone);

		resultOf(node(7).continueAlone());

		write(7, TEXTS);
		assertThat(node(7).log(WISHES).indexes().accepted()).isZero();
		acceptEmptyStart(7);
		write(7, WISHES);
	}

	/** The node has not even learnt that the log exists. */
	@Test
	void aNodeThatContinuesAloneStartsNoLogThatItHasNotCopied() {
		start(WITH, 1, 2, 3);
		write(1, WISHES);
		this.lost = (log) -> !log.equals(TEXTS.name());
		startWithoutAVote(SLOW);
		write(SLOW, TEXTS);
		kill(1, 2, 3);
		await().until(node(SLOW)::canContinueAlone);

		resultOf(node(SLOW).continueAlone());

		assertThat(node(SLOW).log(WISHES).indexes().accepted()).isZero();
		acceptEmptyStart(SLOW);
		write(SLOW, WISHES);
	}

	@Test
	void aNodeThatHasCopiedNothingDoesNotContinueAlone() {
		start(WITH, 1, 2, 3);
		write(1, TEXTS);
		kill(1, 2, 3);
		start(WITH, 4);

		assertThatThrownBy(() -> resultOf(node(4).continueAlone())).rootCause()
			.hasMessageContaining("This node has no entries");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theLastVoterOfALogWaitsUntilItsSuccessorHasCopiedIt(boolean answers) {
		rollBackToOneNode();
		joinWithoutACopy((log) -> log.equals(WISHES.name()) || (!answers && log.equals(QUESTIONS)), 3, 4, 5);

		CompletableFuture<Void> handOver = node(3).handOverVote();
		assertWaits(handOver, answers ? 10 : 3);
		this.lost = (log) -> false;
		resultOf(handOver);
		kill(3);

		assertKept(SLOW);
		write(SLOW, WISHES);
	}

	/** Only node 3 has the last entry. */
	@Test
	void theLastVoterOfALogWaitsForASuccessorThatFallsSilentWithAPartOfIt() {
		rollBackToOneNode();
		startWithoutAVote(SLOW);
		assertKept(SLOW);
		awaitSlowNodeAt(3, 4, 5);
		this.lost = WISHES.name()::equals;
		resultOf(node(3).log(WISHES).append("last"));
		CompletableFuture<Void> handOver = node(3).handOverVote();
		awaitVoters(3, WISHES, SLOW);

		this.lost = (log) -> !log.equals(TEXTS.name());
		assertWaits(handOver, 4);
		this.lost = (log) -> false;
		leave(3);

		write(SLOW, WISHES);
		assertThat(node(SLOW).log(WISHES).readDecidedSuffix(0).orElseThrow().toString()).contains("last");
	}

	/** Node 4 has no majority without node 3, so the vote can't wait for the copy. */
	@Test
	void aLogThatItsSuccessorCouldNotCopyInTimeIsMissing() {
		// Each new leader would begin the wait again.
		this.cluster.with((ServerConfig server) -> server.withElectionTickTimeout(100));
		rollBackToOneNode();
		leave(5);
		awaitVoters(4, TEXTS, 3, 4);
		joinWithoutACopy(WISHES.name()::equals, 3, 4);

		leave(3);

		this.lost = (log) -> false;
		write(4, TEXTS);
		awaitMissing(SLOW);
	}

	@Test
	void aLogWhoseSuccessorIsCutOffBeforeItHasACopyIsMissing() {
		rollBackToOneNode();
		joinWithoutACopy(WISHES.name()::equals, 3, 4, 5);
		assertWaits(node(3).handOverVote(), 10);

		this.cluster.network().isolate(new NodeId(SLOW));
		leave(3);

		this.lost = (log) -> false;
		awaitMissing(SLOW);
	}

	private void joinWithoutACopy(Predicate<String> lostLogs, long... voters) {
		this.lost = lostLogs;
		startWithoutAVote(SLOW);
		write(SLOW, TEXTS);
		awaitSlowNodeAt(voters);
	}

	/** A voter waits for a node that is connected, however late that one answers. */
	private void awaitSlowNodeAt(long... voters) {
		for (long voter : voters) {
			await().until(() -> node(voter).transport().connections().get(new NodeId(SLOW)),
					(connection) -> connection != null && connection.connected());
		}
	}

	/**
	 * A question follows the answer to the previous one, or its timeout. After two
	 * timeouts, a node counts as silent.
	 */
	private void assertWaits(CompletableFuture<Void> handOver, int moreQuestions) {
		int enough = this.questions.get() + moreQuestions;
		await().until(() -> handOver.isDone() || this.questions.get() >= enough);
		assertThat(handOver).isNotDone();
	}

	@Test
	void aLogThatHasEndedInOrderStartsEmpty() {
		rollBackToOneNode();
		leave(3);

		deployAgain();

		write(6, WISHES);
	}

	@Test
	void theLastVoterOfALogHandsItToANodeThatIsStarting() {
		rollBackToOneNode();
		start(WITHOUT, 6);
		startWithoutAVote(7);
		assertKept(7);

		leave(3);

		assertKept(7);
		write(7, WISHES);
	}

	private void acceptEmptyStart(long pid) {
		await().until(node(pid)::acceptEmptyStart, List.of(WISHES.name())::equals);
	}

	private void awaitMissing(long... pids) {
		LongStream.of(pids).forEach((pid) -> await().until(node(pid)::missingLogs, List.of(WISHES.name())::equals));
	}

	private void beginOnDisks() {
		LongStream.rangeClosed(1, 6).forEach((pid) -> this.cluster.with(new NodeId(pid), new Disk()));
		start(WITH, 1, 2, 3);
		write(1, WISHES);
		LongStream.of(1, 2, 3).forEach((pid) -> write(pid, TEXTS));
		assertKept(1, 2, 3);
	}

	private OmniPaxosNode node(long pid) {
		return this.cluster.node(new NodeId(pid));
	}

	private void start(List<EntryType<String>> release, long... pids) {
		start(release, UnaryOperator.identity(), pids);
	}

	private void startWithoutAVote(long... pids) {
		start(WITH, OmniPaxosNode.Builder::deferVote, pids);
	}

	private void start(List<EntryType<String>> release, UnaryOperator<OmniPaxosNode.Builder> more, long... pids) {
		this.cluster.building((builder) -> {
			release.forEach(builder::log);
			return more.apply(builder.voters(3, this.replaceAfter));
		});
		LongStream.of(pids).forEach((pid) -> this.cluster.start(new NodeId(pid), this.found));
	}

	private void count(Envelope envelope) {
		if (envelope.from().value() == 3 && envelope.to().value() == SLOW
				&& envelope.message() instanceof Question question && question.topic().equals("members")) {
			this.questions.incrementAndGet();
		}
	}

	private boolean isLost(String log, Envelope envelope) {
		count(envelope);
		boolean ofNode = envelope.message() instanceof Question || envelope.message() instanceof Answer;
		return envelope.to().value() == SLOW && this.lost.test(ofNode ? QUESTIONS : log);
	}

	private void kill(long... pids) {
		LongStream.of(pids).mapToObj(NodeId::new).forEach(this.cluster::kill);
	}

	private void leave(long pid) {
		resultOf(node(pid).handOverVote());
		kill(pid);
	}

	private void restart(List<EntryType<String>> release, long pid) {
		leave(pid);
		start(release, pid);
		write(pid, TEXTS);
	}

	private void write(long pid, EntryType<String> log) {
		resultOf(node(pid).log(log).append("kept"));
	}

	private void assertKept(long... pids) {
		for (long pid : pids) {
			resultOf(node(pid).log(WISHES).readBarrier());
			assertThat(node(pid).log(WISHES).readDecidedSuffix(0).orElseThrow().toString()).contains("kept");
		}
	}

	private void awaitVoters(long asked, EntryType<String> log, long... pids) {
		List<NodeId> expected = LongStream.of(pids).mapToObj(NodeId::new).toList();
		await().untilAsserted(() -> assertThat(node(asked).log(log).status().configuration().nodes())
			.containsExactlyInAnyOrderElementsOf(expected));
	}

}
