package io.omnipaxos.http;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.WritesRefusedException;
import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static io.omnipaxos.http.FoundInstance.PATIENCE;
import static io.omnipaxos.http.FoundInstance.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Instances that know only at which addresses others may be found a cluster, join it, and
 * leave it.
 */
@Tag("full")
class FoundingTests {

	private static final Random RANDOM = new Random(7);

	private final List<URI> addresses = Stream.generate(() -> URI.create("http://127.0.0.1:" + FreePorts.take()))
		.limit(5)
		.toList();

	private final List<FoundInstance> running = new CopyOnWriteArrayList<>();

	static List<StreamSecurity> securities() {
		return List.of(StreamSecurity.NONE, SECRET);
	}

	@AfterEach
	void stop() {
		this.running.forEach(FoundInstance::kill);
	}

	private FoundInstance start(int address, StreamSecurity security) {
		return start(address, security, () -> this.addresses, 3);
	}

	private FoundInstance start(int address, StreamSecurity security, Discovery discovery, int voters) {
		long pid = RANDOM.nextLong(1L << 52);
		FoundInstance started = FoundInstance.finding(pid, this.addresses.get(address),
				new MemoryStorageFactory("of-" + pid, 0), security, discovery, voters);
		this.running.add(started);
		return started;
	}

	@ParameterizedTest
	@MethodSource("securities")
	void instancesFoundOneClusterAndOthersJoinIt(StreamSecurity security) {
		List<FoundInstance> founders = List.of(start(0, security), start(1, security), start(2, security));
		founders.forEach((one) -> assertThat(one.log().append("founded")).succeedsWithin(PATIENCE));
		FoundInstance joining = start(3, security);
		assertThat(joining.log().append("joined")).succeedsWithin(PATIENCE);

		FoundInstance lost = founders.get(1);
		lost.kill();

		await().atMost(PATIENCE)
			.untilAsserted(
					() -> assertThat(joining.voters()).hasSize(3).contains(joining.pid()).doesNotContain(lost.pid()));
		FoundInstance successor = start(1, security);
		assertThat(successor.log().append("came back")).succeedsWithin(PATIENCE);
		assertThat(successor.first()).isEqualTo(founders.get(0).first());
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(successor.voters()).containsExactlyInAnyOrderElementsOf(joining.voters()));

		// Without a successor, a voter stays a peer.
		successor.kill();
		FoundInstance away = founders.get(0);
		away.kill();
		await().atMost(PATIENCE)
			.until(() -> joining.streams().connections().get(away.pid()).detail().endsWith("or check its address"));
	}

	/** It knows none of the nodes that vote when it returns. */
	@Test
	void anInstanceThatWasAwayWhileAllOthersWereReplacedJoinsAgain() {
		List<FoundInstance> replaced = List.of(start(0, SECRET), start(1, SECRET));
		FoundInstance away = start(2, SECRET);
		away.append("kept");
		replaced.forEach(FoundInstance::first);
		away.closePort();
		List<FoundInstance> successors = List.of(start(3, SECRET), start(4, SECRET));
		successors.forEach(FoundInstance::first);
		await().atMost(PATIENCE).until(() -> !successors.get(0).voters().contains(away.pid()));
		for (FoundInstance one : replaced) {
			assertThat(one.node().handOverVote()).succeedsWithin(PATIENCE);
			one.kill();
		}

		away.openPort();

		assertThat(away.first()).isEqualTo(successors.get(0).first());
	}

	@Test
	void instancesJoinAClusterWhoseNodesHaveNumbers() {
		FoundInstance numbered = numbered(0);
		FoundInstance joining = start(1, SECRET, () -> this.addresses.subList(0, 2), 3);

		joining.append("joined");
		assertThat(joining.first()).isEqualTo(numbered.first());
		assertThat(joining.voters()).containsExactly(new NodeId(1));
	}

	@ParameterizedTest
	@MethodSource("securities")
	void oneOfTwoClustersThatMeetTakesNoWritesUntilItsInstancesStartAgain(StreamSecurity security) {
		AtomicBoolean cut = new AtomicBoolean(true);
		List<URI> both = this.addresses.subList(0, 2);
		List<FoundInstance> clusters = new ArrayList<>();
		for (int index : List.of(0, 1)) {
			clusters.add(start(index, security, () -> cut.get() ? List.of(both.get(index)) : both, 1));
			assertThat(clusters.get(index).log().append("cluster " + index)).succeedsWithin(PATIENCE);
		}
		cut.set(false);

		await().atMost(PATIENCE).until(() -> clusters.stream().anyMatch(FoundInstance::refusesWrites));
		int refusing = clusters.get(0).refusesWrites() ? 0 : 1;
		FoundInstance other = clusters.get(1 - refusing);
		ReplicatedLog<String> log = clusters.get(refusing).log();
		assertThat(log.append("refused")).failsWithin(PATIENCE)
			.withThrowableThat()
			.havingCause()
			.isInstanceOf(WritesRefusedException.class)
			.withMessageContaining(both.get(1 - refusing).toString());
		assertThat(log.readBarrier()).succeedsWithin(PATIENCE);
		assertThat(other.log().append("taken")).succeedsWithin(PATIENCE);
		clusters.get(refusing).kill();
		FoundInstance again = start(refusing, security, () -> both, 1);

		assertThat(again.log().append("joined")).succeedsWithin(PATIENCE);
		assertThat(again.log().read(0)).isEqualTo(other.log().read(0)).isPresent();
		assertThat(other.refusesWrites()).isFalse();
	}

	@Test
	void aNewNodeWaitsWhileARunningClusterGreetsIt() {
		AtomicInteger named = new AtomicInteger(1);
		AtomicInteger found = new AtomicInteger();
		FoundInstance old = start(0, SECRET, () -> this.addresses.subList(0, found.updateAndGet((last) -> named.get())),
				1);
		old.append("booked");

		// On a busy machine, a greeting may come after the node has stopped waiting.
		boolean waits = IntStream.range(1, this.addresses.size()).anyMatch((address) -> {
			named.set(address + 1);
			await().atMost(PATIENCE).until(() -> found.get() > address);
			FoundInstance added = numbered(address);
			await().atMost(PATIENCE).until(added::refusesWrites);
			return !added.startsWithin(Duration.ofSeconds(2));
		});

		assertThat(waits).isTrue();
		old.append("still booking");
	}

	/** The node is never started, so it connects to no peer. */
	@ParameterizedTest
	@CsvSource({ "http://kv-2.invalid, true", "http://127.0.0.1, false" })
	void withoutASecretOnlyANodeOfALocalClusterStartsAtOnce(URI peer, boolean waits) {
		try (PeerStreams streams = new PeerStreams(StreamSecurity.NONE, Map.of(new NodeId(2), peer))) {
			OmniPaxosNode node = OmniPaxosNode
				.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2), ServerConfig.of(new NodeId(1))))
				.storage(new MemoryStorageFactory("new", 0))
				.transport(streams)
				.log(FoundInstance.TYPE)
				.build();
			long begin = System.nanoTime();

			CompletableFuture<Void> free = streams.awaitNoOtherCluster(node);

			if (waits) {
				assertThat(free).succeedsWithin(PATIENCE);
				assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofSeconds(1));
			}
			else {
				assertThat(free).isCompleted();
			}
		}
	}

	@ParameterizedTest
	@MethodSource("securities")
	void aNewNodeThatIsGreetedLateDisplacesNoClusterEvenWithMoreEntries(StreamSecurity security) {
		AtomicInteger named = new AtomicInteger(1);
		FoundInstance old = start(0, security, () -> this.addresses.subList(0, named.get()), 1);
		old.append("booked");
		FoundInstance added = numbered(1, security);
		IntStream.range(0, 5).forEach((entry) -> added.append("its own"));

		named.set(2);

		await().atMost(PATIENCE).until(added::refusesWrites);
		assertThat(added.log().append("refused")).failsWithin(PATIENCE)
			.withThrowableThat()
			.withMessageContainingAll(old.address().toString(), "Copy what only this node has");
		assertThat(added.log().readBarrier()).succeedsWithin(PATIENCE);
		await().atMost(PATIENCE).during(Duration.ofSeconds(1)).until(() -> !old.refusesWrites());
		named.set(3);
		FoundInstance joining = start(2, security, () -> this.addresses.subList(0, 3), 1);
		assertThat(joining.first()).isEqualTo(old.first());
	}

	@Test
	void aClusterThatWasFoundedNextToANewNodeDoesNotDisplaceIt() {
		FoundInstance numbered = numbered(0);
		IntStream.range(0, 5).forEach((entry) -> numbered.append("booked"));
		AtomicInteger first = new AtomicInteger(1);
		FoundInstance later = start(1, SECRET, () -> this.addresses.subList(first.get(), 2), 1);
		later.append("its own");

		first.set(0);

		await().atMost(PATIENCE).until(later::refusesWrites);
		numbered.append("still booking");
	}

	@Test
	void anEmptyNodeReturnsToItsClusterWhileAnotherOneYieldsToThat() {
		Map<NodeId, URI> nodes = Map.of(new NodeId(1), this.addresses.get(1), new NodeId(2), this.addresses.get(2),
				new NodeId(3), this.addresses.get(3));
		List<FoundInstance> majority = List.of(numbered(1, nodes, SECRET), numbered(2, nodes, SECRET));
		FoundInstance before = numbered(3, nodes, SECRET);
		majority.forEach((one) -> IntStream.range(0, 5).forEach((entry) -> one.append("booked")));
		AtomicInteger named = new AtomicInteger(1);
		FoundInstance later = start(0, SECRET, () -> this.addresses.subList(0, named.get()), 1);
		later.append("its own");
		named.set(4);
		await().atMost(PATIENCE).until(later::refusesWrites);

		before.kill();
		majority.get(0).append("without node 3");
		FoundInstance empty = numbered(3, nodes, SECRET);

		assertThat(empty.first()).isEqualTo(majority.get(0).first());
		await().atMost(PATIENCE).during(Duration.ofSeconds(3)).until(() -> !empty.refusesWrites());
	}

	@Test
	void anInstanceAtTheAddressOfAnotherDeploymentJoinsItsOwn() {
		URI reused = this.addresses.get(2);
		List<URI> ofLive = new CopyOnWriteArrayList<>(List.of(this.addresses.get(0)));
		start(0, SECRET, () -> ofLive, 1).append("live");
		// Its name server keeps the address of a pod that has ended.
		ofLive.add(reused);
		Discovery ofTrial = () -> this.running.stream().skip(1).map(FoundInstance::address).toList();
		FoundInstance trial = start(1, SECRET, ofTrial, 1);
		trial.append("trial");
		trial.append("has more entries");

		FoundInstance added = start(2, SECRET, ofTrial, 1);

		added.append("joined");
		assertThat(added.log().read(0)).isEqualTo(trial.log().read(0)).isPresent();
		await().during(Duration.ofSeconds(4))
			.until(() -> this.running.stream().noneMatch(FoundInstance::refusesWrites));
	}

	private FoundInstance numbered(int address) {
		return numbered(address, SECRET);
	}

	private FoundInstance numbered(int address, StreamSecurity security) {
		return numbered(1, Map.of(new NodeId(1), this.addresses.get(address)), security);
	}

	private FoundInstance numbered(long pid, Map<NodeId, URI> nodes, StreamSecurity security) {
		FoundInstance started = FoundInstance.numbered(pid, nodes,
				new MemoryStorageFactory("numbered-" + pid, this.running.size()), security);
		this.running.add(started);
		return started;
	}

}
