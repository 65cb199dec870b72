package io.omnipaxos.node;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

import static io.omnipaxos.node.TestCluster.TEXTS;
import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The last voter of a log in memory stops, while the other voters lack the log. The cases
 * that need no threads are in {@code CandidacyTests} and {@code AutopilotTests}.
 */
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

	@Test
	void theLastVoterOfALogWaitsUntilItsSuccessorHasCopiedIt() {
		rollBackToOneNode();
		joinWithoutACopy(WISHES.name()::equals, 3, 4, 5);

		CompletableFuture<Void> handOver = node(3).handOverVote(LONG);
		assertWaits(handOver, 10);
		this.lost = (log) -> false;
		resultOf(handOver);
		kill(3);

		assertKept(SLOW);
		write(SLOW, WISHES);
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

}
