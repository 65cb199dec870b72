package io.omnipaxos.core;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.omnipaxos.core.message.ElectionMessage;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Node 1 has led, is cut off and continues alone. Then it meets the voters 2 and 3, or
 * node 4, which has no vote.
 */
class ForkedLogTests {

	private static final ClusterConfig FIRST = ClusterConfig.of(1, 1, 2, 3);

	private static final int ROUND = 5;

	/** Enough for an election, and for some resend timeouts. */
	private static final int TICKS = 100;

	/** A piece has one entry. */
	private static final Limits LIMITS = new Limits(1 << 10, 1 << 20, 1 << 20, 64, 1 << 20, 1 << 20);

	private final Map<Long, Node> nodes = new TreeMap<>();

	private final Deque<Envelope> inFlight = new ArrayDeque<>();

	private final Set<Long> stopped = new TreeSet<>();

	private Predicate<Envelope> lost = (message) -> false;

	private long millis = 1000;

	@BeforeEach
	void start() {
		List.of(1L, 2L, 3L, 4L).forEach(this::add);
		core(1).tryBecomeLeader();
		run(1, 2, 3, 4);
		append(1, "a");
		run(1, 2, 3, 4);
	}

	@ParameterizedTest
	@EnumSource
	void aNodeThatHasDecidedMoreStops(Afterwards afterwards) {
		decideWithoutNode1("x", "y", "z");
		continueAlone(1, 3);
		append(1, "b", "c", "d", "e");
		run(1);
		apply(afterwards);

		run(1, 2, 4);

		assertThat(this.stopped).containsExactly(2L, 4L);
		assertThat(core(1).leader()).isEqualTo(new NodeId(1));
	}

	/** Only the entries differ, not their number. */
	@ParameterizedTest
	@EnumSource
	void aNodeThatHasDecidedOtherEntriesThanAFormerLeaderHadAcceptedStops(Afterwards afterwards) {
		append(1, "b", "c");
		decideWithoutNode1("x");
		continueAlone(1, 3);
		apply(afterwards);

		run(1, 2, 4);

		assertThat(this.stopped).containsExactly(2L, 4L);
	}

	@Test
	void noPieceIsTakenAlthoughTheWarningsAreLost() {
		append(1, "b", "c");
		decideWithoutNode1("x");
		continueAlone(1, 3);
		this.lost = (one) -> one.message() instanceof ElectionMessage
				&& !(one.message() instanceof HeartbeatRequest || one.message() instanceof HeartbeatReply);

		run(1, 2);

		assertThat(this.stopped).containsExactly(2L);
		assertThat(texts(2)).isEqualTo("ax");
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 9 })
	void theOthersStopInWhicheverConfigurationTheyAre(int reached) {
		decideWithoutNode1("u", "v", "w", "x", "y", "z");
		core(2).changeMembers(members(reached, 1, 2, 3), Payload.EMPTY);
		run(2, 3, 4);
		continueAlone(1, 3);
		core(1).askAlso(FIRST);

		run(1, 2, 3, 4);

		assertThat(this.stopped).containsExactly(2L, 3L, 4L);
		assertThat(texts(1)).isEqualTo("a");
	}

	@Test
	void aNodeThatTheOwnerNamesStopsWithoutHavingSaidAnything() {
		decideWithoutNode1("x");
		this.lost = (one) -> one.from().value() == 4;

		core(1).continueAlone(members(3, 1), this.millis, Set.of(new NodeId(4)));
		run(1, 4);

		assertThat(this.stopped).containsExactly(4L);
	}

	@Test
	void aLostWarningIsRepeatedToANodeThatSaysNothing() {
		decideWithoutNode1("x");
		continueAlone(1, 3);
		core(1).reconnected(new NodeId(4));
		run(1);
		this.lost = (one) -> one.from().value() == 4;

		run(1, 4);

		assertThat(this.stopped).containsExactly(4L);
	}

	@Test
	void onlyALogWithAForkWarnsAndOnlyWhileANodeIsConnected() {
		core(1).reconnected(new NodeId(5));
		assertThat(sentInARound(1, 5)).isEmpty();
		continueAlone(1, 3);
		assertThat(sentInARound(1, 5)).hasSize(1);

		core(1).disconnected(new NodeId(5));

		assertThat(sentInARound(1, 5)).isEmpty();
	}

	@Test
	void aRestartWithTheSameStorageDoesNotHelp() {
		decideWithoutNode1("x");
		continueAlone(1, 3);
		run(1, 2);
		this.stopped.clear();
		node(2).restart();

		run(1, 2);

		assertThat(this.stopped).containsExactly(2L);
	}

	@Test
	void aRestartWithAnEmptyStorageDoes() {
		append(1, "b", "c");
		decideWithoutNode1("x");
		continueAlone(1, 3);
		run(1, 2);
		this.stopped.clear();
		add(2);

		run(1, 2);

		assertThat(this.stopped).isEmpty();
		assertThat(texts(2)).isEqualTo("abc");
	}

	@Test
	void nodesThatHaveDecidedNoMoreFollowThroughSeveralForks() {
		append(1, "b", "c", "d");
		continueAlone(1, 3);
		run(1, 2);
		core(1).changeMembers(members(4, 1, 2), Payload.EMPTY);
		run(1, 2);
		append(1, "e", "f");
		continueAlone(1, 6);

		run(1, 2, 3, 4);

		assertThat(this.stopped).isEmpty();
		assertThat(List.of(texts(2), texts(3), texts(4))).containsOnly("abcdef");
	}

	@Test
	void aSecondForkDoesNotHideTheFirst() {
		append(1, "b", "c");
		decideWithoutNode1("x");
		continueAlone(1, 3);
		add(5);
		run(1, 5);
		continueAlone(5, 5);

		core(2).askAlso(ClusterConfig.of(5, 5));
		run(2, 5);

		assertThat(this.stopped).containsExactly(2L);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2 })
	void ofTwoBranchesTheEarlierOneStops(long earlier) {
		long later = 3 - earlier;
		decideWithoutNode1("u", "v", "w", "x", "y", "z");
		continueAlone(earlier, 3);
		continueAlone(later, 3);
		String before = texts(later);
		add(5);
		run(earlier, 5);

		run(later, 5);

		assertThat(this.stopped).containsExactly(5L);
		assertThat(texts(later)).isEqualTo(before);
	}

	/** Neither has a reason to ask the other. */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2 })
	void twoNodesThatHaveContinuedAloneCompareWhenTheyConnect(long connecting) {
		decideWithoutNode1("u", "v", "w", "x", "y", "z");
		continueAlone(2, 3);
		continueAlone(1, 3);

		core(connecting).reconnected(new NodeId(3 - connecting));
		run(1, 2);

		assertThat(this.stopped).containsExactly(2L);
	}

	/** Otherwise each of them could stop for another log, and no copy would be left. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5, 6, 7, 8 })
	void ofTwoBranchesOfTheSameTimeTheSameOneStopsInLogsOfAnyLength(int length) {
		append(1, "x".repeat(length).split(""));
		run(1, 2, 3);
		core(1).continueAlone(members(3, 1), this.millis, Set.of(new NodeId(2)));
		core(2).continueAlone(members(3, 2), this.millis, Set.of(new NodeId(1)));

		run(1, 2);

		assertThat(this.stopped).containsExactly(2L);
	}

	@Test
	void aVoterFollowsANodeWithoutAVoteThatHasContinued() {
		core(4).continueAlone(members(3, 4), this.millis, Set.of());
		append(4, "b");

		run(2, 4);

		assertThat(texts(2)).isEqualTo("ab");
	}

	/** Two of five voters remain, and one has missed the last entry. */
	@Test
	void aFollowerOfTheLeaderThatContinuesAloneFollows() {
		core(1).changeMembers(members(2, 1, 2, 3, 7, 8), Payload.EMPTY);
		run(1, 2, 3);
		append(1, "b");
		run(1, 2);
		append(1, "c");
		this.inFlight.clear();

		core(1).continueAlone(members(4, 1), this.millis, Set.of());
		run(1, 2);

		assertThat(this.stopped).isEmpty();
		assertThat(texts(2)).isEqualTo("abc");
	}

	/** Node 2 has fetched entries of the fork, and not yet its stop-sign. */
	@Test
	void aNodeThatFetchesFromOneThatIsStillFetchingFollows() {
		append(1, "b", "c");
		continueAlone(1, 3);
		this.lost = (one) -> one.from().value() == 1 && texts(2).length() > 1;
		run(1, 2);
		run(2, 4);
		assertThat(texts(4)).isEqualTo("ab");
		this.lost = (one) -> false;

		run(1, 2, 4);

		assertThat(this.stopped).isEmpty();
		assertThat(texts(4)).isEqualTo("abc");
	}

	/** The snapshot still has the first fork. */
	@Test
	void aNewNodeFollowsALogThatHasForgottenOneOfItsForks() {
		continueAlone(1, 3);
		append(1, "b");
		apply(Afterwards.SNAPSHOT);
		core(1).changeMembers(members(4, 1, 2), Payload.EMPTY);
		run(1, 2);
		node(1).storeProposalsOfLaterNodes();
		continueAlone(1, 6);
		add(5);

		run(1, 2, 5);

		assertThat(this.stopped).isEmpty();
		assertThat(List.of(core(2), core(5))).allMatch((core) -> core.status().configurationId() == 6);
	}

	private List<Envelope> sentInARound(long from, long to) {
		this.inFlight.clear();
		for (int tick = 0; tick < ROUND; tick++) {
			node(from).tick();
		}
		return this.inFlight.stream().filter((one) -> one.to().value() == to).toList();
	}

	private void apply(Afterwards afterwards) {
		if (afterwards == Afterwards.SNAPSHOT) {
			core(1).snapshot(null, true);
		}
		else if (afterwards == Afterwards.TRIM) {
			core(1).trim(null);
		}
		run(1);
		node(1).restart();
		run(1);
	}

	private void decideWithoutNode1(String... texts) {
		run(2, 3, 4);
		append(2, texts);
		run(2, 3, 4);
	}

	private void continueAlone(long pid, int configurationId) {
		core(pid).continueAlone(members(configurationId, pid), this.millis++, Set.of());
		run(pid);
	}

	private static Membership members(int configurationId, long... pids) {
		return new Membership(ClusterConfig.of(configurationId, pids), Map.of(), Map.of(), true);
	}

	private void append(long pid, String... texts) {
		Arrays.stream(texts).map(Payload::ofText).forEach(core(pid)::append);
		node(pid).settle();
	}

	private String texts(long pid) {
		return core(pid).readDecidedSuffix(0)
			.orElseThrow()
			.stream()
			.map((entry) -> (entry instanceof LogEntry.Decided<Payload> decided) ? decided.value().asText() : "")
			.collect(Collectors.joining());
	}

	/** Lets time pass for some nodes, which reach each other and no others. */
	private void run(long... pids) {
		List<Long> connected = Arrays.stream(pids).boxed().toList();
		Predicate<Long> runs = (pid) -> connected.contains(pid) && !this.stopped.contains(pid);
		for (int tick = 0; tick < TICKS; tick++) {
			connected.stream().filter(runs).map(this::node).forEach(Node::tick);
			for (Envelope next = this.inFlight.poll(); next != null; next = this.inFlight.poll()) {
				if (runs.test(next.from().value()) && runs.test(next.to().value()) && !this.lost.test(next)) {
					node(next.to().value()).receive(next);
				}
			}
		}
	}

	private void add(long pid) {
		this.nodes.put(pid, new Node(pid));
	}

	private Node node(long pid) {
		return this.nodes.get(pid);
	}

	private OmniPaxos core(long pid) {
		return node(pid).core;
	}

	/** What happens to the continued log before it meets the others. */
	enum Afterwards {

		NOTHING, SNAPSHOT, TRIM

	}

	private final class Node {

		private final long pid;

		private final MemoryStorage storage = new MemoryStorage();

		private OmniPaxos core;

		Node(long pid) {
			this.pid = pid;
			restart();
		}

		void restart() {
			ServerConfig server = ServerConfig.of(new NodeId(this.pid))
				.withElectionTickTimeout(ROUND)
				.withResendMessageTickTimeout(10)
				.withLimits(LIMITS);
			this.core = new OmniPaxos(FIRST, server, this.storage, new JoiningFolder());
			settle();
		}

		/** Fills the session table. */
		void storeProposalsOfLaterNodes() {
			StoredState state = this.storage.load();
			List<Entry> entries = LongStream.range(0, SessionTable.MOST)
				.<Entry>mapToObj(
						(at) -> new Entry.Command(new ProposalId(new NodeId(100 + at), 2000 + at, 1), Payload.EMPTY))
				.toList();
			SessionTable sessions = state.decidedSessions()
				.with(SessionTable.of(entries.stream().map(Entry::id).toList()));
			this.storage.write(List.of(new StorageOp.Append(state.acceptedIndex(), entries),
					new StorageOp.SetDecided(state.acceptedIndex() + entries.size(), sessions, state.lineage())));
			restart();
		}

		void tick() {
			this.core.tick();
			settle();
		}

		void receive(Envelope envelope) {
			try {
				this.core.onMessage(envelope);
				settle();
			}
			catch (LogDivergedException ex) {
				ForkedLogTests.this.stopped.add(this.pid);
			}
		}

		void settle() {
			while (this.core.hasEffects()) {
				Effects effects = this.core.drain();
				ForkedLogTests.this.inFlight.addAll(effects.messages());
				if (!effects.writes().isEmpty()) {
					this.storage.write(effects.writes());
				}
				this.core.written();
				effects.readings()
					.forEach((reading) -> reading.read(this.storage).ifPresent(ForkedLogTests.this.inFlight::add));
			}
		}

	}

}
