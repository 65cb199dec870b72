package io.omnipaxos.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.message.AcceptMessage;
import io.omnipaxos.core.message.CatchUpMessage;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.Timings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A change that was requested and withdrawn does not happen, however often it was
 * requested, and whatever its callers did meanwhile.
 */
@Tag("full")
class TakenBackTests {

	private static final ClusterConfig NEXT = ClusterConfig.of(2, 1, 2, 3);

	/** Ends before the other one, and changes its members before it. */
	private static final EntryType<String> FIRST = FaultyCluster.OTHERS;

	private final FaultyCluster cluster = FaultyCluster.steady();

	/** A follower whose proposals are lost. */
	private long asked;

	@BeforeEach
	void start() {
		this.cluster.startAll();
		NodeId leader = await().until(() -> leaderOf(FaultyCluster.TEXTS), (found) -> found != null);
		this.asked = leader.value() % 3 + 1;
		for (long pid = 1; pid <= 3; pid++) {
			this.cluster.node(pid).log(FaultyCluster.OTHERS).setPriority((pid == leader.value()) ? 5 : 0);
		}
		await().until(() -> leader.equals(leaderOf(FaultyCluster.OTHERS)));
		resultOf(this.cluster.node(this.asked).log(FIRST).append("first"));
	}

	private @Nullable NodeId leaderOf(EntryType<String> type) {
		NodeId one = this.cluster.node(1).log(type).leader().orElse(null);
		NodeId other = this.cluster.node(2).log(type).leader().orElse(null);
		return (one != null && one.equals(other)) ? one : null;
	}

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	private static boolean ends(Envelope envelope) {
		return envelope.message() instanceof Propose proposed && proposed.entries()
			.stream()
			.anyMatch((entry) -> entry instanceof Entry.StopSign stopSign && stopSign.next().configurationId() > 1);
	}

	/** Has the caller of a change give up while the change may still happen. */
	private void giveUp(CompletableFuture<?> change) {
		await().until(() -> this.cluster.node(this.asked).mayGoOnIn() != null);
		change.cancel(false);
	}

	private void assertGoesOn() {
		for (EntryType<String> type : List.of(FaultyCluster.TEXTS, FaultyCluster.OTHERS)) {
			resultOf(this.cluster.node(this.asked).log(type).append("goes on"));
		}
		assertThat(this.cluster.node(this.asked).configuration().configurationId()).isOne();
	}

	@Test
	void anEndThatWasAskedForTwice() {
		OmniPaxosNode node = this.cluster.node(this.asked);
		this.cluster.lose((log, message) -> ends(message));
		giveUp(node.reconfigure(NEXT));
		this.cluster.network().isolate(new NodeId(this.asked));
		await().until(() -> Timings.showsIsolation(this.cluster.log(this.asked).status()));
		assertThat(node.reconfigure(NEXT, Duration.ofMillis(500))).failsWithin(5, TimeUnit.SECONDS)
			.withThrowableOfType(ExecutionException.class)
			.as("the first may still be decided")
			.withCauseInstanceOf(OutcomeUnknownException.class);

		assertThat(node.mayGoOnIn()).isEqualTo(NEXT);
		CompletableFuture<Boolean> withdrawn = node.withdrawReconfiguration();
		this.cluster.network().healAll();
		assertThat(resultOf(withdrawn)).isFalse();
		this.cluster.lose((log, message) -> false);
		assertGoesOn();
	}

	@Test
	void anEndWhoseCallerHasGivenUp() {
		OmniPaxosNode node = this.cluster.node(this.asked);
		this.cluster.lose((log, message) -> ends(message));
		giveUp(node.reconfigure(NEXT));

		assertThat(node.mayGoOnIn()).isEqualTo(NEXT);
		CompletableFuture<Boolean> withdrawn = node.withdrawReconfiguration();
		assertThat(resultOf(withdrawn)).isFalse();
		this.cluster.lose((log, message) -> false);
		assertGoesOn();
	}

	/** A refused proposal is repeated after a while, if other logs have ended. */
	@Test
	void anEndWhoseCallerStillWaits() {
		OmniPaxosNode node = this.cluster.node(this.asked);
		this.cluster.lose((log, message) -> ends(message));
		CompletableFuture<Void> ended = node.reconfigure(NEXT);
		await().pollDelay(Duration.ofMillis(200)).until(() -> NEXT.equals(node.mayGoOnIn()));

		assertThat(resultOf(node.withdrawReconfiguration())).isFalse();
		this.cluster.lose((log, message) -> false);
		assertThat(ended).failsWithin(5, TimeUnit.SECONDS);
		assertGoesOn();
	}

	/** Otherwise, the configuration would end once the others are running again. */
	@Test
	void anEndThatWaitsForAMajority() {
		OmniPaxosNode node = this.cluster.node(this.asked);
		this.cluster.network().isolate(new NodeId(this.asked));
		await().until(() -> Timings.showsIsolation(node.log(FIRST).status()));
		CompletableFuture<Void> ended = node.reconfigure(NEXT);

		assertThat(resultOf(node.withdrawReconfiguration())).isFalse();
		this.cluster.network().healAll();
		assertThat(ended).failsWithin(5, TimeUnit.SECONDS)
			.withThrowableOfType(ExecutionException.class)
			.withMessageContaining("was cancelled");
		assertGoesOn();
	}

	@Test
	void aChangeOfMembersThatWasAskedForTwice() {
		OmniPaxosNode node = this.cluster.node(this.asked);
		this.cluster.lose((log, message) -> ends(message));
		MemberChange change = MemberChange.removing(this.asked % 3 + 1);
		giveUp(node.changeMembers(change, Duration.ofSeconds(20)));
		CompletableFuture<ClusterConfig> again = node.changeMembers(change, Duration.ofSeconds(20));
		await().until(() -> node.log(FIRST).status().pending() == 2);

		CompletableFuture<Boolean> withdrawn = node.withdrawReconfiguration();
		assertThat(resultOf(withdrawn)).isFalse();
		this.cluster.lose((log, message) -> false);
		assertThat(again).failsWithin(5, TimeUnit.SECONDS);
		assertGoesOn();
	}

	/**
	 * The node receives a snapshot, which contains no information about single entries.
	 */
	@Test
	void anEndThatASnapshotCovers() {
		OmniPaxosNode node = this.cluster.node(this.asked);
		NodeId self = new NodeId(this.asked);
		this.cluster.lose((log, message) -> ends(message));
		giveUp(node.reconfigure(NEXT));
		this.cluster.lose((log, message) -> ends(message) || (message.to().equals(self)
				&& (message.message() instanceof AcceptMessage || message.message() instanceof CatchUpMessage)));
		CompletableFuture<Boolean> withdrawn = node.withdrawReconfiguration();
		ReplicatedLog<String> leader = this.cluster.node(node.log(FIRST).leader().orElseThrow().value()).log(FIRST);
		await().until(() -> leader.indexes().decided() >= 2);
		resultOf(leader.append("goes on"));
		await().untilAsserted(() -> resultOf(leader.snapshot(false)));
		await().until(() -> leader.indexes().compacted() >= 3);

		this.cluster.lose((log, message) -> false);
		assertThat(resultOf(withdrawn)).isFalse();
		assertGoesOn();
	}

	/** A log that has ended can't be reopened, so the others follow it. */
	@Test
	void anEndThatOneOfTheLogsHasReached() {
		OmniPaxosNode node = this.cluster.node(this.asked);
		this.cluster.lose((log, message) -> log.equals(FaultyCluster.TEXTS.name()) && ends(message));
		giveUp(node.reconfigure(NEXT));
		await().until(() -> node.log(FIRST).status().isStopped());

		CompletableFuture<Boolean> withdrawn = node.withdrawReconfiguration();
		this.cluster.lose((log, message) -> false);
		assertThat(resultOf(withdrawn)).isTrue();
		assertThat(node.log(FaultyCluster.TEXTS).status().isStopped()).isTrue();
	}

}
