package io.omnipaxos.node;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.LongStream;

import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.TestCluster.TEXTS;
import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The last voter of a log in memory stops, while the other voters lack the log. */
@Timeout(120)
@Tag("full")
@ResourceLock(Resources.SYSTEM_ERR)
class LastVoterTests extends DroppedLogFixture {

	private static final Duration LONG = Duration.ofHours(1);

	private static final String LAST_COPY = "wishes] are in memory, and no node that stays has reported a copy";

	private final PrintStream err = System.err;

	private final ByteArrayOutputStream logged = new ByteArrayOutputStream();

	@BeforeEach
	void recordWarnings() {
		System.setErr(new PrintStream(this.logged, true, StandardCharsets.UTF_8));
	}

	@AfterEach
	void printWarnings() {
		System.setErr(this.err);
		this.err.print(this.logged.toString(StandardCharsets.UTF_8));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theLastVoterOfALogWaitsUntilItsSuccessorHasCopiedIt(boolean answers) {
		rollBackToOneNode();
		joinWithoutACopy((log) -> log.equals(WISHES.name()) || (!answers && log.equals(QUESTIONS)), 3, 4, 5);

		CompletableFuture<Void> handOver = node(3).handOverVote(LONG);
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
		CompletableFuture<Void> handOver = node(3).handOverVote(LONG);
		awaitVoters(3, WISHES, SLOW);

		this.lost = (log) -> !log.equals(TEXTS.name());
		assertWaits(handOver, 4);
		this.lost = (log) -> false;
		leave(3);

		write(SLOW, WISHES);
		assertThat(node(SLOW).log(WISHES).readDecidedSuffix(0).orElseThrow().toString()).contains("last");
	}

	@Test
	void aVoterThatStopsWhileItsSuccessorOnlyHasAPartOfALogWarns() {
		rollBackToOneNode();
		startWithoutAVote(SLOW);
		assertKept(SLOW);
		awaitSlowNodeAt(3, 4, 5);
		this.lost = WISHES.name()::equals;
		long last = resultOf(node(3).log(WISHES).append("last")).index();
		await().until(() -> node(3).log(WISHES).indexes().decided() > last);
		assertWaits(node(3).handOverVote(LONG), 4);

		node(3).stop(Duration.ZERO);

		assertThat(this.logged.toString(StandardCharsets.UTF_8)).contains(LAST_COPY);
	}

	/** Node 4 has no majority without node 3. */
	private void needLastVoterAndJoinWithoutACopy() {
		rollBackToOneNode();
		leave(5);
		awaitVoters(4, TEXTS, 3, 4);
		joinWithoutACopy(WISHES.name()::equals, 3, 4);
	}

	@Test
	void theLastVoterOfALogAlsoWaitsIfTheOtherLogsNeedIt() {
		needLastVoterAndJoinWithoutACopy();

		CompletableFuture<Void> handOver = node(3).handOverVote(LONG);
		await().during(Duration.ofSeconds(6)).until(() -> !handOver.isDone());
		this.lost = (log) -> false;
		leave(3);

		assertKept(SLOW);
	}

	/** A platform may kill it early, and the other logs would lose their majority. */
	@Test
	void theLastVoterOfALogWaitsLessIfAnotherVoterStopsToo() {
		rollBackToOneNode();
		node(3).expectSuccessor(true);

		CompletableFuture<Void> handOver = node(3).handOverVote(Duration.ofSeconds(24));
		assertThat(CompletableFuture.allOf(handOver, node(5).handOverVote())).succeedsWithin(Duration.ofSeconds(17));
		kill(3, 5);

		awaitVoters(4, TEXTS, 4);
		write(4, TEXTS);
	}

	@Test
	void aLogThatItsSuccessorCouldNotCopyInTimeIsMissing() {
		needLastVoterAndJoinWithoutACopy();

		resultOf(node(3).handOverVote(Duration.ofSeconds(1)));
		kill(3);

		assertThat(this.logged.toString(StandardCharsets.UTF_8)).contains(LAST_COPY);
		this.lost = (log) -> false;
		write(4, TEXTS);
		awaitMissing(SLOW);
	}

	/** The leader of the other log knows that the successor has a copy. */
	@Test
	void theLastVoterOfALogWaitsForANewVoterThatOnlyAnswersOthers() {
		rollBackToOneNode();
		joinWithoutACopy(WISHES.name()::equals, 3, 4, 5);
		CompletableFuture<Void> handOver = node(3).handOverVote(LONG);
		assertWaits(handOver, 10);
		this.losesQuestions = true;
		assertWaits(handOver, 3);

		moveVoteByAnotherNode();
		assertWaits(handOver, 2);
		this.losesQuestions = false;
		leave(3);

		assertKept(SLOW);
	}

	@Test
	void theLastVoterOfALogWaitsForANewVoterThatOnlyOthersReach() {
		rollBackToOneNode();
		startWithoutAVote(SLOW);
		assertKept(SLOW);
		awaitSlowNodeAt(3, 4, 5);
		askSlowNode(2);
		this.cluster.network().cut(new NodeId(3), new NodeId(SLOW));
		this.cluster.network().cut(new NodeId(SLOW), new NodeId(3));

		CompletableFuture<Void> handOver = node(3).handOverVote(LONG);
		moveVoteByAnotherNode();
		assertWaits(handOver, 4);
		this.cluster.network().healAll();
		leave(3);

		assertKept(SLOW);
	}

	private void moveVoteByAnotherNode() {
		this.lost = (log) -> false;
		await().until(() -> {
			if (node(3).log(TEXTS).isLeader()) {
				node(4).log(TEXTS).tryBecomeLeader();
			}
			return node(3).log(TEXTS).status().learner();
		});
	}

	/** A leader asks all nodes, each time after an answer or its timeout. */
	private void askSlowNode(int times) {
		int enough = this.questions.get() + times;
		await().until(() -> {
			leadsOrTries(TEXTS);
			return this.questions.get() >= enough;
		});
	}

	private boolean leadsOrTries(EntryType<String> log) {
		boolean leads = node(3).log(log).isLeader();
		if (!leads) {
			node(3).log(log).tryBecomeLeader();
		}
		return leads;
	}

	/** It keeps its vote in the other log, as there is only one successor. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theLastVoterOfALogGivesUpOnAVoterThatHasCrashed(boolean stillVotesInIt) {
		voteWithSlowNode();
		askSlowNode(2);
		if (stillVotesInIt) {
			leave(1);
			kill(SLOW);
		}
		else {
			kill(SLOW);
			askSlowNode(3);
			leave(1);
			awaitVoters(3, WISHES, 3);
		}
		start(WITHOUT, 5);
		write(5, TEXTS);

		resultOf(node(3).handOverVote(Duration.ZERO));

		assertThat(this.logged.toString(StandardCharsets.UTF_8)).contains(LAST_COPY);
	}

	/** Nodes 1, 3 and the slow one vote, and node 4 lacks the log. */
	private void voteWithSlowNode() {
		start(WITH, 1, 2, 3, SLOW);
		write(SLOW, WISHES);
		leave(2);
		awaitVoters(3, WISHES, 1, 3, SLOW);
		start(WITHOUT, 4);
		write(4, TEXTS);
		this.found = node(4).configuration();
	}

	/** Node 3 leads, and still has an answer of the crashed voter. */
	@Test
	void aLogKeepsItsMajorityIfAVoterCrashesJustBeforeAnotherOneStops() {
		voteWithSlowNode();
		await().until(() -> leadsOrTries(WISHES));
		askSlowNode(2);

		kill(SLOW);
		leave(1);

		awaitVoters(3, WISHES, 3);
		// The next change of the voters must not count on that answer either.
		askSlowNode(3);
		write(3, WISHES);
	}

	/** The connections to a machine that has failed stay open for some seconds. */
	@Test
	void noMajorityDependsOnAVoterThatFellSilentJustBeforeAnotherOneStops() {
		start(WITH, 1, 2, 3, SLOW);
		write(SLOW, WISHES);
		leave(2);
		awaitVoters(3, WISHES, 1, 3, SLOW);
		await().until(() -> leadsOrTries(TEXTS));
		askSlowNode(2);

		this.lost = (log) -> true;
		leave(1);
		kill(SLOW);

		assertKept(3);
		write(3, TEXTS);
	}

	@Test
	void theLastVoterOfALogWaitsWhileItIsCutOff() {
		rollBackToOneNode();
		joinWithoutACopy(WISHES.name()::equals, 3, 4, 5);
		CompletableFuture<Void> handOver = node(3).handOverVote(LONG);

		this.cluster.network().isolate(new NodeId(3));
		assertWaits(handOver, 5);
		this.cluster.network().healAll();
		this.lost = (log) -> false;
		leave(3);

		assertKept(SLOW);
	}

	@Test
	void votersThatStopTogetherWaitForASuccessorThatIsCutOff() {
		start(WITH, 1, 2, 3, SLOW);
		write(SLOW, WISHES);
		awaitSlowNodeAt(1, 2, 3);
		askSlowNode(2);
		this.cluster.network().isolate(new NodeId(SLOW));

		List<CompletableFuture<Void>> handOvers = LongStream.of(1, 2, 3)
			.mapToObj((pid) -> node(pid).handOverVote(LONG))
			.toList();
		assertWaits(handOvers.get(2), 3);
		this.cluster.network().healAll();
		handOvers.forEach(TestCluster::resultOf);
		kill(1, 2, 3);

		assertKept(SLOW);
	}

	@Test
	void theLastVoterOfALogWaitsForASuccessorThatIsCutOff() {
		cutOffSuccessor();

		assertWaits(node(3).handOverVote(LONG), 4);
		this.cluster.network().healAll();
		this.lost = (log) -> false;
		leave(3);

		assertKept(SLOW);
	}

	@Test
	void aLogWhoseSuccessorStaysCutOffIsMissing() {
		cutOffSuccessor();

		resultOf(node(3).handOverVote(Duration.ZERO));
		kill(3);

		this.lost = (log) -> false;
		awaitMissing(SLOW);
	}

	/** Node 3 has had an answer of its successor, but none of its latest questions. */
	private void cutOffSuccessor() {
		rollBackToOneNode();
		joinWithoutACopy(WISHES.name()::equals, 3, 4, 5);
		CompletableFuture<Void> handOver = node(3).handOverVote(LONG);
		assertWaits(handOver, 10);
		this.cluster.network().isolate(new NodeId(SLOW));
		assertWaits(handOver, 3);
		node(3).acceptVote();
	}

	@Test
	void theLastVoterOfALogWaitsForASuccessorThatHasNotJoinedYet() {
		rollBackToOneNode();
		node(3).expectSuccessor(true);

		CompletableFuture<Void> handOver = node(3).handOverVote(LONG);
		await().during(Duration.ofSeconds(1)).until(() -> !handOver.isDone());
		startWithoutAVote(SLOW);
		leave(3);

		assertKept(SLOW);
	}

	@Test
	void aLogThatHasEndedInOrderStartsEmptyWithAWarning() {
		rollBackToOneNode();
		leave(3);
		assertThat(this.logged.toString(StandardCharsets.UTF_8)).contains(LAST_COPY);

		deployAgain();

		write(6, WISHES);
		assertThat(this.logged.toString(StandardCharsets.UTF_8)).contains("Log wishes starts empty");
	}

	@Test
	void aReleaseThatRenamesALogWarnsWhileTheLogCanBeSaved() {
		EntryType<String> renamed = EntryType.of(String.class).named("gifts");
		EntryType<String> previous = EntryType.of(String.class).named("presents");
		start(List.of(previous), 1, 2, 3);
		write(1, previous);

		start(List.of(renamed), 4);

		await().untilAsserted(() -> assertThat(this.logged.toString(StandardCharsets.UTF_8))
			.contains("This cluster has the log presents", "@ReplicatedState(name = \"presents\")"));
	}

	@Test
	void aVoterThatStopsBeforeItsHandOverHasEndedWarns() {
		rollBackToOneNode();
		joinWithoutACopy(WISHES.name()::equals, 3, 4, 5);
		assertWaits(node(3).handOverVote(LONG), 3);

		node(3).stop(Duration.ZERO);

		assertThat(this.logged.toString(StandardCharsets.UTF_8)).contains(LAST_COPY);
	}

	@Test
	void votersThatStopTogetherWarn() {
		start(WITH, 1, 2, 3);
		write(1, WISHES);

		LongStream.of(1, 2, 3).mapToObj((pid) -> node(pid).handOverVote()).toList().forEach(TestCluster::resultOf);

		assertThat(this.logged.toString(StandardCharsets.UTF_8)).contains(LAST_COPY);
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
	void theLastVoterOfALogHandsItToANodeThatIsStarting() {
		rollBackToOneNode();
		start(WITHOUT, 6);
		startWithoutAVote(7);
		assertKept(7);

		leave(3);

		assertKept(7);
		write(7, WISHES);
	}

}
