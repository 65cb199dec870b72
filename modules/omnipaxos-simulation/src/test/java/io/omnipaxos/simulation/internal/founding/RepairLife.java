package io.omnipaxos.simulation.internal.founding;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A life of nodes that repair themselves while a client writes. After each act, all of
 * them have to vote with a clean storage, and to have each confirmed write at its index.
 */
final class RepairLife {

	/** It is in the first entry, which later records follow, so it is no torn write. */
	private static final String OLD = "an old entry";

	private static final Duration LONG = Duration.ofSeconds(40);

	private final Platform platform;

	private final List<RepairingNode> nodes = new ArrayList<>();

	private final Map<Place, String> confirmed = new LinkedHashMap<>();

	private int writes;

	RepairLife(long seed, int size) {
		this.platform = new Platform(seed);
		this.platform.network().route((from, to) -> true);
		ClusterConfig cluster = ClusterConfig.of(1, LongStream.rangeClosed(1, size).toArray());
		cluster.nodes().forEach((pid) -> this.nodes.add(new RepairingNode(this.platform, cluster, pid, this::exits)));
		Collections.shuffle(this.nodes, new Random(seed));
	}

	/** Runs an act in a healthy cluster, and fails with the chronicle. */
	void live(Consumer<RepairLife> act) {
		String problem = this.platform.run(() -> {
			this.nodes.forEach(RepairingNode::start);
			this.platform.await("all nodes vote", () -> this.nodes.stream().allMatch(RepairingNode::votes));
			write(node(0), FixedNode.LOGS.get(0), OLD + ".");
			this.platform.await("the old entry is confirmed", () -> !this.confirmed.isEmpty());
			this.platform.people().start("client", this::keepWriting);
			settle();
			act.accept(this);
		}, () -> this.nodes.stream().map(RepairingNode::toString).toList());
		assertThat(problem).as(String.join("\n", this.platform.chronicle())).isNull();
	}

	void repairOne(List<Integer> crashes) {
		node(0).crashInStarts(crashes);
		node(0).flipAfter(OLD);
		awaitCopies(1);
		settle();
	}

	void repairOneAmidPowerCuts() {
		node(0).flipAfter(OLD);
		for (int cut = 0; cut < 6; cut++) {
			Platform.pass(this.platform.upTo(8));
			node(0).losePower();
		}
		awaitCopies(1);
		settle();
	}

	void repairAfterExpiry() {
		ReplicatedLog<String> events = node(0).node().orElseThrow().log(FixedNode.EVENTS);
		this.platform.await("entries have expired", () -> {
			node(1).work((node) -> node.log(FixedNode.EVENTS).appendAll(Collections.nCopies(50, "event")).join());
			return events.indexes().compacted() > 0;
		});
		repairOne(List.of());
	}

	void keepATrimmedLog() {
		node(0).work((node) -> node.trim(FixedNode.LOGS.get(1).name(), 1).join());
		this.platform.await("no node may be repaired",
				() -> this.nodes.stream().noneMatch((node) -> node.place().isRepairable()));
		node(0).flipAfter(OLD);
		expectWaiting(node(0), "was trimmed");
		node(0).losePower();
		Platform.pass(LONG);
		expect(copies() == 0, "A storage was set aside");
	}

	void waitForRoom() {
		node(0).disk().fillUp(8 << 10);
		node(0).flipAfter(OLD);
		this.platform.await("it waits for room", () -> node(0).waiting().contains("no room"));
		node(0).disk().makeRoom();
		awaitCopies(1);
		settle();
	}

	void repairTwo() {
		node(0).flipAfter(OLD);
		node(1).flipAfter(OLD);
		awaitCopies(2);
		settle();
	}

	void keepTwoUntilOneIsIntact() {
		node(0).flipAfter(OLD);
		node(1).flipAfter(OLD);
		expectWaiting(node(0), "is damaged too");
		node(1).flipAfter(OLD);
		awaitCopies(1);
		settle();
	}

	void waitForAnEarlierRelease() {
		node(1).setRepairs(false);
		node(1).losePower();
		node(0).flipAfter(OLD);
		expectWaiting(node(0), "runs without repair");
		node(1).setRepairs(true);
		node(1).losePower();
		awaitCopies(1);
		settle();
	}

	void waitForTheMarker() {
		node(0).replaceDisk();
		expectWaiting(node(0), "may just be unmounted");
		expect(!node(0).votes(), "A node votes on a volume without the marker");
		node(0).markVolume();
		settle();
	}

	/** Some nodes are too damaged to start, and the others have lost their disks. */
	void foundNoCluster(int damaged) {
		for (RepairingNode node : this.nodes.subList(0, damaged)) {
			node.losePower();
			node.flipAfter(OLD);
		}
		for (RepairingNode node : this.nodes.subList(damaged, this.nodes.size())) {
			node.replaceDisk();
			node.markVolume();
		}
		awaitCopies(damaged);
		int before = this.confirmed.size();
		Platform.pass(LONG);
		expect(this.confirmed.size() == before && this.nodes.stream().noneMatch(RepairingNode::votes),
				"Empty nodes have founded a cluster");
	}

	void handOverUnlessAllAreSlow() {
		RepairingNode leader = leader();
		this.nodes.forEach((node) -> node.disk().slowDown(Duration.ofMillis(100)));
		Platform.pass(LONG);
		expect(leader().equals(leader), "The leader has changed although all disks are slow");
		this.nodes.stream().filter((node) -> !node.equals(leader)).forEach((node) -> node.disk().mend());
		this.platform.await("another node leads", () -> !leader().equals(leader));
		RepairingNode next = leader();
		Platform.pass(LONG);
		expect(leader().equals(next), "The leader has changed again");
		settle();
	}

	private RepairingNode leader() {
		Predicate<RepairingNode> leads = (one) -> one.node().orElseThrow().log(FixedNode.LOGS.get(0)).isLeader();
		this.platform.await("one node leads", () -> this.nodes.stream().filter(leads).count() == 1);
		return this.nodes.stream().filter(leads).findFirst().orElseThrow();
	}

	private void exits(RepairingNode damaged) {
		expect(this.nodes.stream().allMatch((node) -> node.equals(damaged) || node.votes()),
				"A node gives up its storage while another has no vote");
	}

	private void expectWaiting(RepairingNode node, String reason) {
		this.platform.await("it waits, and says: " + reason, () -> node.waiting().contains(reason));
		int before = this.confirmed.size();
		Platform.pass(LONG.dividedBy(2));
		expect(copies() == 0, "A storage was set aside");
		expect(this.confirmed.size() > before, "The cluster takes no writes");
	}

	private void awaitCopies(int count) {
		this.platform.await(count + " storages are set aside", () -> copies() == count);
		for (RepairingNode node : this.nodes) {
			node.place()
				.copies()
				.forEach(
						(copy) -> expect(Stream.of("node", "log-1", "log-2").map(copy::resolve).allMatch(Files::exists),
								"A storage was not kept whole"));
		}
	}

	private long copies() {
		return this.nodes.stream().mapToLong((node) -> node.place().copies().size()).sum();
	}

	private void settle() {
		this.platform.await("all nodes vote, and are clean", () -> this.nodes.stream()
			.allMatch((node) -> node.votes() && node.isClean() && node.place().isRepairable()));
		Platform.pass(Duration.ofSeconds(2));
		new LinkedHashMap<>(this.confirmed).forEach((place, text) -> this.nodes.forEach((node) -> {
			ReplicatedLog<String> log = node.node().orElseThrow().log(place.log());
			this.platform.await("all have " + text, () -> log.indexes().decided() > place.index());
			expect(log.read(place.index()).orElseThrow() instanceof LogEntry.Decided<String> entry
					&& entry.value().equals(text), ForgetfulLife.LOSS);
		}));
	}

	private void keepWriting() {
		while (true) {
			write(this.platform.anyOf(this.nodes), this.platform.anyOf(FixedNode.LOGS), "write " + ++this.writes);
			Platform.pass(Duration.ofMillis(200));
		}
	}

	private void write(RepairingNode at, EntryType<String> log, String text) {
		at.work((node) -> {
			// A write that fails or never ends is not confirmed.
			var _ = node.log(log)
				.append(text)
				.thenAccept((where) -> expect(this.confirmed.put(new Place(log, where.index()), text) == null,
						ForgetfulLife.LOSS));
		});
	}

	private RepairingNode node(int place) {
		return this.nodes.get(place);
	}

	private void expect(boolean holds, String otherwise) {
		if (!holds) {
			this.platform.fail(otherwise);
		}
	}

	private record Place(EntryType<String> log, long index) {
	}

}
