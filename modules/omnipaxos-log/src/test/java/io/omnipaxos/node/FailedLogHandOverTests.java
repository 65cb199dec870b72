package io.omnipaxos.node;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.TestCluster.TEXTS;
import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A node with a failed log stops, and only waits as long as that helps a log. */
@Timeout(120)
@Tag("full")
class FailedLogHandOverTests extends DroppedLogFixture {

	private static final Duration LONG = Duration.ofHours(1);

	private static final NodeId THREE = new NodeId(3);

	private final FaultyStorageFactory storage = new FaultyStorageFactory();

	@BeforeEach
	void prepare() {
		this.replaceAfter = LONG;
		this.cluster.with(THREE, this.storage);
	}

	/** Node 1 was a voter, and node 4 was none. */
	@ParameterizedTest
	@ValueSource(longs = { 1, 4 })
	void aNodeWhoseLogHasDivergedDoesNotWait(long pid) {
		startAndWrite(WITHOUT);
		this.cluster.network().isolate(THREE);
		write(pid, TEXTS);
		await().until(node(3)::canContinueAlone);
		resultOf(node(3).continueAlone());
		this.cluster.network().healAll();
		await().until(() -> node(pid).failure(TEXTS.name()), LogDivergedException.class::isInstance);

		resultOf(node(pid).handOverVote(LONG));
	}

	@Test
	void aVoterWhoseLogHasFailedWaitsUntilTheOthersHaveMovedItsVote() {
		startAndWrite(WITHOUT);
		failTextsOfNode3();

		resultOf(node(3).handOverVote(LONG));

		assertThat(List.of(node(1), node(2))).anyMatch((voter) -> !voter.configuration().nodes().contains(THREE));
	}

	/** Node 1 is the only voter that runs, and node 2 may return. */
	@Test
	void aVoterWhoseLogHasFailedDoesNotWaitIfTheOthersAreNoMajority() {
		startAndWrite(WITHOUT);
		failTextsOfNode3();
		kill(2);

		resultOf(node(3).handOverVote(LONG));
	}

	@Test
	void theVoteInALogThatStillRunsIsHandedOver() {
		startAndWrite(WITH);
		failTextsOfNode3();

		resultOf(node(3).handOverVote(LONG));

		assertThat(node(3).log(WISHES).status().configuration().nodes()).doesNotContain(THREE);
	}

	private void startAndWrite(List<EntryType<String>> release) {
		start(release, 1, 2, 3, 4);
		LongStream.rangeClosed(1, 4).forEach((pid) -> {
			write(pid, TEXTS);
			release.forEach((log) -> write(pid, log));
		});
	}

	private void failTextsOfNode3() {
		this.storage.failWritesOf(TEXTS.name(), "disk full");
		write(1, TEXTS);
		await().until(() -> node(3).failure(TEXTS.name()) != null);
	}

}
