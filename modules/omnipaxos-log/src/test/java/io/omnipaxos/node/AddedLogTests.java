package io.omnipaxos.node;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A release adds a log after the members have changed, or while they do. */
@Timeout(Patience.SECONDS)
class AddedLogTests {

	private static final Duration PATIENCE = Duration.ofSeconds(8);

	private static final EntryType<String> OLD = EntryType.of(String.class).named("old");

	/** The first log by name from now on. */
	private static final EntryType<String> ADDED = EntryType.of(String.class).named("added");

	private final LocalNetwork network = new LocalNetwork();

	private final Map<Long, Disk> disks = new HashMap<>();

	private final Map<Long, OmniPaxosNode> nodes = new TreeMap<>();

	/** Completes when the thread of a log that was held may continue. */
	private final CompletableFuture<Void> released = new CompletableFuture<>();

	/** Node 3 was replaced by node 4 before the release is deployed. */
	AddedLogTests() {
		for (long pid = 1; pid <= 4; pid++) {
			start(pid, OLD);
		}
		resultOf(log(1, OLD).append("before"));
		change(1, MemberChange.adding(4).andRemoving(3));
		stop(3);
	}

	@AfterEach
	void stop() {
		this.released.complete(null);
		this.nodes.values().forEach((node) -> node.stop(Duration.ZERO));
	}

	@Test
	void itBeginsOnceEveryMemberHasIt() {
		upgrade(1);
		upgrade(2);
		CompletableFuture<Appended> first = log(1, ADDED).append("first");
		assertThat(first).isNotDone();
		upgrade(4);

		long second = resultOf(log(4, ADDED).append("second")).index();
		assertThat(valuesOf(2, ADDED, Math.max(resultOf(first).index(), second) + 1)).containsExactlyInAnyOrder("first",
				"second");
		assertThat(this.nodes.get(1L).configuration()).isEqualTo(ClusterConfig.of(3, 1, 2, 4));
		long after = resultOf(log(1, OLD).append("after")).index();
		assertThat(valuesOf(4, OLD, after + 1)).containsExactly("before", "after");
	}

	/** Node 2 did not have it yet when it was lost, and node 5 has always had it. */
	@Test
	void membersChangeBeforeItHasBegun() {
		upgrade(1);
		upgrade(4);
		stop(2);
		start(5, OLD, ADDED);
		change(4, MemberChange.adding(5).andRemoving(2));

		long first = resultOf(log(1, ADDED).append("first")).index();
		assertThat(valuesOf(5, ADDED, first + 1)).containsExactly("first");
	}

	/** Otherwise it would be down, and the other members would never be upgraded. */
	@Test
	void aNodeThatWasAddedWithItSaysThatItWaits() {
		start(5, OLD, ADDED);
		change(4, MemberChange.adding(5).andRemoving(2));

		await().until(() -> Objects.requireNonNull(this.nodes.get(5L)).isAwaited(ADDED.name()));
	}

	/** By then, the log has its own leader, and a majority that has to follow. */
	@Test
	@Tag("full")
	void membersChangeAfterItHasBegun() {
		upgrade(1);
		upgrade(2);
		upgrade(4);
		resultOf(log(1, ADDED).append("first"));
		start(5, OLD, ADDED);
		change(5, MemberChange.adding(5).andRemoving(1));
		stop(1);

		long second = resultOf(log(5, ADDED).append("second")).index();
		assertThat(valuesOf(5, ADDED, second + 1)).containsExactly("first", "second");
		for (long pid : List.of(2L, 4L, 5L)) {
			stop(pid);
			start(pid, OLD, ADDED);
		}
		resultOf(log(2, ADDED).append("third"));
	}

	/** Node 1 would have started it with the members that it knew. */
	@Test
	void membersChangeAlthoughANodeGotItBeforeItHeardOfTheFirstChange() {
		List.copyOf(this.nodes.keySet()).forEach(this::stop);
		this.disks.clear();
		for (long pid = 1; pid <= 4; pid++) {
			start(pid, OLD);
		}
		resultOf(log(1, OLD).append("before"));
		stop(1);
		change(2, MemberChange.adding(4).andRemoving(3));
		stop(3);
		start(1, OLD, ADDED);
		start(5, OLD);
		change(1, MemberChange.adding(5).andRemoving(4));
		stop(4);

		upgrade(2);
		upgrade(5);
		resultOf(log(5, ADDED).append("first"));
	}

	/** It knows that the log begins, and another node could repeat it. */
	@Test
	void aMemberThatIsAboutToBeginItDoesNotSayThatItWaits() {
		upgrade(1);
		upgrade(4);
		await().until(() -> Objects.requireNonNull(this.nodes.get(4L)).isAwaited(ADDED.name()));
		// Only this log is held, so the other one can still catch up after an election.
		CompletableFuture<Void> held = new CompletableFuture<>();
		replica(4, ADDED).command((core) -> {
			held.complete(null);
			this.released.join();
		});
		resultOf(held);
		upgrade(2);
		// The status may name the configuration before the node has published the change.
		await().until(() -> Objects.requireNonNull(replica(4, OLD).view().membership())
			.configuration()
			.configurationId() == 3);

		byte[] question = "{\"introduced\":{},\"known\":{}}".getBytes(StandardCharsets.UTF_8);
		PeerExchange exchange = Objects.requireNonNull(this.nodes.get(1L)).exchange();
		byte[] report = resultOf(exchange.ask(new NodeId(4), "members", question, PATIENCE));
		assertThat(log(4, ADDED).indexes().accepted()).isZero();
		assertThat(new String(report, StandardCharsets.UTF_8)).doesNotContain("\"untouched\":true");
		this.released.complete(null);
		resultOf(log(4, ADDED).append("first"));
	}

	private void upgrade(long pid) {
		stop(pid);
		start(pid, OLD, ADDED);
	}

	private void start(long pid, EntryType<?>... logs) {
		OmniPaxosNode.Builder builder = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), Timings.server(new NodeId(pid))))
			.storage(this.disks.computeIfAbsent(pid, (unknown) -> new Disk()))
			.transport(this.network.transport())
			.tickInterval(Timings.TICK);
		List.of(logs).forEach(builder::log);
		OmniPaxosNode node = builder.build();
		this.nodes.put(pid, node);
		node.start();
	}

	private void stop(long pid) {
		Objects.requireNonNull(this.nodes.remove(pid)).stop(Duration.ZERO);
	}

	private void change(long asked, MemberChange change) {
		resultOf(Objects.requireNonNull(this.nodes.get(asked)).changeMembers(change, PATIENCE));
	}

	private ReplicatedLog<String> log(long pid, EntryType<String> type) {
		return Objects.requireNonNull(this.nodes.get(pid)).log(type);
	}

	private Replica replica(long pid, EntryType<String> type) {
		return ((DefaultReplicatedLog<?>) log(pid, type)).replica();
	}

	private List<String> valuesOf(long pid, EntryType<String> type, long decided) {
		resultOf(log(pid, type).awaitDecided(decided));
		List<String> values = new ArrayList<>();
		for (LogEntry<String> entry : log(pid, type).readDecidedSuffix(0).orElseThrow()) {
			if (entry instanceof LogEntry.Decided<String> value) {
				values.add(value.value());
			}
		}
		return values;
	}

}
