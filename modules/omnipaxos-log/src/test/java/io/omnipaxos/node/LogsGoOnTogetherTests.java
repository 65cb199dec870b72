package io.omnipaxos.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * All logs of a cluster continue with the same members, and nodes find them there
 * whatever earlier members their settings name.
 */
@Timeout(Patience.SECONDS)
class LogsGoOnTogetherTests {

	private static final ClusterConfig SETTINGS = ClusterConfig.of(1, 1, 2, 3);

	private static final EntryType<String> ORDERS = EntryType.of(String.class).named("orders");

	private static final EntryType<String> STOCK = EntryType.of(String.class).named("stock");

	/** The first log by name, which decides between two changes. */
	private static final EntryType<String> AUDIT = EntryType.of(String.class).named("audit");

	private static final EntryType<String> WISHES = EntryType.of(String.class).named("wishes");

	private final LocalNetwork network = new LocalNetwork();

	private final Map<Long, Disk> disks = new HashMap<>();

	private final Map<Long, OmniPaxosNode> nodes = new TreeMap<>();

	/** Tells nothing more of the stock from when it would tell how its members change. */
	private volatile long silenced;

	/** Whether no node promises anything to a leader of the stock. */
	private volatile boolean leaderless;

	@BeforeEach
	void start() {
		for (long pid = 1; pid <= 4; pid++) {
			start(pid, ORDERS, STOCK);
		}
		resultOf(log(1, ORDERS).append("before"));
		if (!this.leaderless) {
			LongStream.of(1, 2, 3).forEach((pid) -> TestCluster.awaitBegun(log(pid, STOCK)));
		}
	}

	@AfterEach
	void stop() {
		this.nodes.values().forEach((node) -> node.stop(Duration.ZERO));
		this.nodes.clear();
	}

	@Test
	void allLogsGoOnAndNodesFindThemThereAfterARestart() {
		ClusterConfig next = resultOf(
				this.nodes.get(2L).changeMembers(MemberChange.adding(4).andRemoving(3), Patience.LIMIT));
		assertThat(next.nodes()).extracting(NodeId::value).containsExactlyInAnyOrder(1L, 2L, 4L);
		// The answer only needs a majority.
		LongStream.of(1, 4).forEach((pid) -> await().until(this.nodes.get(pid)::configuration, next::equals));
		stop();

		for (long pid : List.of(1L, 2L, 4L)) {
			start(pid, ORDERS, STOCK);
		}

		for (OmniPaxosNode node : this.nodes.values()) {
			assertThat(node.configuration()).isEqualTo(next);
			for (EntryType<String> type : List.of(ORDERS, STOCK)) {
				resultOf(node.log(type).append("after"));
				assertThat(node.log(type).status().configuration()).isEqualTo(next);
			}
		}
	}

	/** No one has to confirm that it is new instead of lost. */
	@Test
	void aLogThatIsAddedLaterBeginsWhereTheOthersAre() {
		ClusterConfig next = resultOf(
				this.nodes.get(1L).changeMembers(MemberChange.adding(4).andRemoving(3), Patience.LIMIT));
		this.nodes.remove(3L).stop(Duration.ZERO);
		for (long pid : List.of(4L, 1L, 2L)) {
			this.nodes.remove(pid).stop(Duration.ofSeconds(2));
			start(pid, AUDIT, ORDERS, STOCK);
		}

		long first = resultOf(log(4, AUDIT).append("first")).index();
		assertThat(log(4, AUDIT).status().configuration()).isEqualTo(next.next());
		assertThat(valuesOf(1, AUDIT, first + 1)).containsExactly("first");

		ClusterConfig last = resultOf(this.nodes.get(1L).changeMembers(MemberChange.removing(2), Patience.LIMIT));
		assertThat(last.configurationId()).isEqualTo(4);
		resultOf(log(4, AUDIT).append("second"));

		// The settings name nodes that this log never had.
		this.nodes.remove(1L).stop(Duration.ofSeconds(2));
		start(1, AUDIT, ORDERS, STOCK);
		assertThat(valuesOf(1, AUDIT, log(4, AUDIT).indexes().decided())).containsExactly("first", "second");
	}

	/** It would start again on the remaining node, once that has the log as well. */
	@Test
	@Tag("full")
	void aLogIsNotLeftToANodeThatIsToGetItWithTheNextRelease() {
		for (long pid : List.of(1L, 2L)) {
			this.nodes.remove(pid).stop(Duration.ofSeconds(2));
			start(pid, ORDERS, STOCK, WISHES);
		}
		resultOf(log(1, WISHES).append("first"));

		for (long asked : List.of(1L, 3L)) {
			// The last obstacle is named, which may be a late heartbeat.
			await().untilAsserted(() -> assertThat(
					this.nodes.get(asked).changeMembers(MemberChange.removing(1, 2), Duration.ofSeconds(2)))
				.failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withMessageContaining(WISHES.name()));
		}
		this.nodes.remove(3L).stop(Duration.ofSeconds(2));
		start(3, ORDERS, STOCK, WISHES);
		assertThat(valuesOf(3, WISHES, 1)).containsExactly("first");
	}

	/** Most of the nodes that had it are still running. */
	@Test
	void aLogOfAReleaseThatWasTakenBackGoesOnWhenThatComesAgain() {
		for (long pid = 1; pid <= 3; pid++) {
			this.nodes.remove(pid).stop(Duration.ofSeconds(2));
			start(pid, ORDERS, STOCK, WISHES);
		}
		resultOf(log(1, WISHES).append("first"));
		for (long pid = 1; pid <= 3; pid++) {
			resultOf(log(pid, WISHES).awaitDecided(1));
		}
		for (long pid = 1; pid <= 3; pid++) {
			this.nodes.remove(pid).stop(Duration.ofSeconds(2));
			start(pid, ORDERS, STOCK);
		}
		resultOf(this.nodes.get(1L).changeMembers(MemberChange.adding(4).andRemoving(3), Patience.LIMIT));

		for (long pid : List.of(4L, 1L, 2L)) {
			this.nodes.remove(pid).stop(Duration.ofSeconds(2));
			start(pid, ORDERS, STOCK, WISHES);
		}

		assertThat(valuesOf(4, WISHES, 1)).containsExactly("first");
		resultOf(log(4, WISHES).append("second"));
	}

	/** It follows without a vote, because it has forgotten its promises. */
	@Test
	void aNodeThatLostItsStorageGetsItsVoteBack() {
		this.nodes.remove(3L).stop(Duration.ZERO);
		this.disks.remove(3L);
		OmniPaxosNode back = start(3, ORDERS, STOCK);
		await().until(() -> back.log(ORDERS).status().learner() && back.log(STOCK).status().learner());
		resultOf(back.log(ORDERS).append("without a vote"));

		ClusterConfig next = resultOf(this.nodes.get(1L).changeMembers(MemberChange.adding(3), Patience.LIMIT));

		assertThat(next.nodes()).hasSameElementsAs(SETTINGS.nodes());
		await().until(() -> !back.log(ORDERS).status().learner() && !back.log(STOCK).status().learner());
		this.nodes.get(1L).stop(Duration.ZERO);
		resultOf(back.log(ORDERS).append("with its vote"));
		assertThat(resultOf(this.nodes.get(2L).changeMembers(MemberChange.adding(3), Patience.LIMIT))).isEqualTo(next);
	}

	/**
	 * The log that it lacks is not new, because it was added when the node had its
	 * storage.
	 */
	@Test
	void aNodeThatLostItsStorageVotesInNoLogThatItDoesNotHaveYet() {
		resultOf(this.nodes.get(1L).changeMembers(MemberChange.adding(4).andRemoving(3), Patience.LIMIT));
		for (long pid : List.of(4L, 1L, 2L)) {
			this.nodes.remove(pid).stop(Duration.ofSeconds(2));
			start(pid, AUDIT, ORDERS, STOCK);
		}
		resultOf(log(4, AUDIT).append("first"));
		this.nodes.remove(4L).stop(Duration.ZERO);
		this.disks.remove(4L);
		OmniPaxosNode back = start(4, ORDERS, STOCK);
		await().until(() -> back.configuration().configurationId() == 3);
		this.nodes.remove(4L).stop(Duration.ZERO);

		// No running node could report it.
		OmniPaxosNode alone = start(new LocalNetwork(), 4, AUDIT, ORDERS, STOCK);
		assertThat(alone.log(AUDIT).status().configuration().configurationId()).isEqualTo(3);
		await().until(() -> alone.log(AUDIT).status().learner());
	}

	/** No node has anything for one that is where that log never was. */
	@Test
	void aNodeThatLostItsStorageGetsTheLogsThatWereAddedLater() {
		resultOf(this.nodes.get(1L).changeMembers(MemberChange.adding(4).andRemoving(3), Patience.LIMIT));
		for (long pid : List.of(4L, 1L, 2L)) {
			this.nodes.remove(pid).stop(Duration.ofSeconds(2));
			start(pid, AUDIT, ORDERS, STOCK);
		}
		long first = resultOf(log(1, AUDIT).append("first")).index();
		this.nodes.remove(4L).stop(Duration.ZERO);
		this.disks.remove(4L);

		start(4, AUDIT, ORDERS, STOCK);
		assertThat(valuesOf(4, AUDIT, first + 1)).containsExactly("first");

		resultOf(this.nodes.get(1L).changeMembers(MemberChange.adding(4), Patience.LIMIT));
		await().until(() -> !log(4, AUDIT).status().learner());
		resultOf(log(4, AUDIT).append("second"));
	}

	/** The removed node is needed until then. */
	@Test
	void anEmptyLogGoesOnThoughItsLeaderIsCutOffWhileItWouldFollowTheOthers() {
		long leader = await().until(log(1, STOCK)::leader, Optional::isPresent).orElseThrow().value();
		long leaving = (leader == 3) ? 2 : 3;
		this.silenced = leader;
		this.nodes.get(6 - leader - leaving).changeMembers(MemberChange.adding(4).andRemoving(leaving), Patience.LIMIT);

		for (long pid : List.of(6 - leader - leaving, 4L)) {
			await().until(() -> log(pid, STOCK).status().configuration().configurationId() == 2);
		}
	}

	/** Its members change to the same ones first, which must not count as the answer. */
	@Test
	void membersThatAreAskedForWhileALogHasNoLeaderYetComeAfterwards() {
		stop();
		this.disks.clear();
		this.leaderless = true;
		start();
		OmniPaxosNode preparing = await().until(() -> this.nodes.values()
			.stream()
			.filter((node) -> node.log(STOCK).status().role() == Role.PREPARING)
			.findFirst()
			.orElse(null), Objects::nonNull);
		CompletableFuture<ClusterConfig> next = preparing.changeMembers(MemberChange.adding(4), Patience.LIMIT);
		await().until(() -> preparing.configuration().configurationId() >= 2);

		this.leaderless = false;

		assertThat(resultOf(next).nodes()).contains(new NodeId(4));
	}

	/** It may be far away, and does not slow down the others. */
	@Test
	void aNodeWithoutAVoteServesItsUsers() {
		List<String> heard = new ArrayList<>();
		Subscription following = log(4, ORDERS).follow(0,
				(entry) -> heard.add(((LogEntry.Decided<String>) entry).value()));
		long index = resultOf(log(4, ORDERS).append("far away")).index();
		resultOf(log(2, ORDERS).append("near"));

		assertThat(resultOf(log(4, ORDERS).readBarrier())).isEqualTo(index + 2);
		resultOf(following.reached(index + 2));
		assertThat(heard).containsExactly("before", "far away", "near");
		assertThat(log(4, ORDERS).status().learner()).isTrue();
		assertThat(this.nodes.get(1L).configuration()).isEqualTo(SETTINGS);
	}

	/** Listeners receive entries, and their positions continue. */
	@Test
	void aListenerIsHandedNothingWhereTheMembersChange() {
		List<LogEntry<String>> heard = new ArrayList<>();
		Subscription following = log(1, ORDERS).follow(0, heard::add);
		resultOf(this.nodes.get(1L).changeMembers(MemberChange.adding(4), Patience.LIMIT));

		long index = resultOf(log(1, ORDERS).append("after")).index();

		assertThat(index).isGreaterThan(1);
		resultOf(following.reached(index + 1));
		assertThat(heard).containsExactly(new LogEntry.Decided<>(0, "before"), new LogEntry.Decided<>(index, "after"));
	}

	private OmniPaxosNode start(long pid, EntryType<?>... logs) {
		return start(this.network, pid, logs);
	}

	private OmniPaxosNode start(LocalNetwork network, long pid, EntryType<?>... logs) {
		NodeId self = new NodeId(pid);
		OmniPaxosNode.Builder builder = OmniPaxosNode.builder(new OmniPaxosConfig(SETTINGS, Timings.server(self)))
			.storage(this.disks.computeIfAbsent(pid, (unknown) -> new Disk()))
			.transport(new Silenced(network.transport(), pid))
			.tickInterval(Timings.TICK);
		List.of(logs).forEach(builder::log);
		OmniPaxosNode node = builder.build();
		this.nodes.put(pid, node);
		node.start();
		return node;
	}

	private ReplicatedLog<String> log(long pid, EntryType<String> type) {
		return this.nodes.get(pid).log(type);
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

	private final class Silenced extends TransportDecorator {

		private final long pid;

		private volatile boolean silent;

		Silenced(Transport transport, long pid) {
			super(transport);
			this.pid = pid;
		}

		@Override
		public void send(String log, List<Envelope> messages) {
			if (this.pid == LogsGoOnTogetherTests.this.silenced && log.equals(STOCK.name())) {
				this.silent |= messages.stream().anyMatch(Silenced::endsConfiguration);
				if (this.silent) {
					return;
				}
			}
			if (LogsGoOnTogetherTests.this.leaderless && log.equals(STOCK.name())) {
				super.send(log,
						messages.stream().filter((envelope) -> !(envelope.message() instanceof Promise)).toList());
				return;
			}
			super.send(log, messages);
		}

		private static boolean endsConfiguration(Envelope envelope) {
			return envelope.message() instanceof AcceptDecide accept
					&& accept.entries().stream().anyMatch(Entry.StopSign.class::isInstance);
		}

	}

}
