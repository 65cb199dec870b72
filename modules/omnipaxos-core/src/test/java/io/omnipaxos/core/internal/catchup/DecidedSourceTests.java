package io.omnipaxos.core.internal.catchup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.omnipaxos.core.Effects;
import io.omnipaxos.core.JoiningFolder;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.PieceReading;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.message.CatchUpMessage.NotAvailable;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageOp;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.core.Entries.entries;
import static io.omnipaxos.core.Entries.entry;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Node 1 follows node 3 and has decided entries that others lack. Tests what it sends to
 * them.
 */
class DecidedSourceTests {

	private static final Ballot FIRST = new Ballot(1, 5, 0, new NodeId(3));

	private static final LogPosition EMPTY = new LogPosition(Ballot.NONE, 0, 0);

	private static final SnapshotId ANOTHER = new SnapshotId(0, 4);

	private final SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3, 4),
			SingleReplica.settings()
				.withElectionTickTimeout(1000)
				.withLimits(new Limits(1000, 10_000, 10_000, 2 * entry(1).size(), 10_000, 10_000)),
			new JoiningFolder());

	@BeforeEach
	void obey() {
		this.node.hear(3, new Prepare(FIRST, EMPTY));
	}

	@Test
	void givesPiecesOfWhatItHasDecided() {
		decide(3);

		assertThat(answerTo(new FetchDecided(0, null, 0))).isEqualTo(new DecidedPiece(FIRST, 0, entries(1, 2), 3));
		assertThat(answerTo(new FetchDecided(2, null, 0))).isEqualTo(new DecidedPiece(FIRST, 2, entries(3), 3));
	}

	/**
	 * The receiver enters that configuration, and must not obey a previous leader that
	 * could decide something else there.
	 */
	@Test
	void givesThePromiseOfTheConfigurationInWhichItsSnapshotEnds() {
		ClusterConfig second = ClusterConfig.of(2, 1, 2, 3, 4);
		Entry end = new Entry.StopSign(new ProposalId(new NodeId(3), 1, 1),
				new Membership(second, Map.of(), Map.of(), true), Payload.EMPTY);
		this.node.hear(3, new DecidedPiece(FIRST, 0, List.of(end), 1));
		Ballot there = new Ballot(2, 7, 0, new NodeId(3));
		LogPosition begin = new LogPosition(Ballot.beginning(2), 1, 1);
		hearIn(2, 3, new Prepare(there, begin));
		hearIn(2, 3, new AcceptSync(there, begin, 1, entries(2, 3), 1));
		hearIn(2, 3, new AcceptDecide(there, 3, List.of(), 3));
		this.node.replica().snapshot(null, true);
		this.node.tick(3);

		for (int configuration = 1; configuration <= 2; configuration++) {
			this.node.sent.clear();
			hearIn(configuration, 2, new FetchDecided(0, null, 0));
			assertThat(this.node.sentTo(2, SnapshotPiece.class)).extracting(SnapshotPiece::promise)
				.containsExactly(there);
		}
	}

	private void hearIn(int configuration, long from, Message message) {
		this.node.replica().onMessage(new Envelope(new NodeId(from), new NodeId(1), configuration, message));
		this.node.settle();
	}

	@Test
	void givesNothingThatItHasNotDecided() {
		decide(2);
		this.node.sent.clear();

		this.node.hear(2, new FetchDecided(2, null, 0));

		assertThat(this.node.sentTo(2, DecidedPiece.class)).isEmpty();
	}

	/** Its storage was used in another cluster, and its log has no identity. */
	@Test
	void givesNothingToANodeWhoseLogIsNoPrefixOfThisOne() {
		SessionTable other = new SessionTable(List.of(new ProposalId(new NodeId(4), 9, 1)));
		decide(3);
		assertThat(answerTo(new FetchDecided(1, null, 0, other))).isEqualTo(new NotAvailable(1, 1));
		assertThat(answerTo(new FetchDecided(1, null, 0, sessions(1))))
			.isEqualTo(new DecidedPiece(FIRST, 1, entries(2, 3), 3));

		this.node.replica().snapshot(2L, true);
		this.node.tick(3);

		for (long from = 1; from <= 2; from++) {
			assertThat(answerTo(new FetchDecided(from, null, 0, other))).isEqualTo(new NotAvailable(from, from));
		}
		assertThat(answerTo(new FetchDecided(1, null, 0, sessions(1)))).isInstanceOf(SnapshotPiece.class);
		assertThat(answerTo(new FetchDecided(2, null, 0, sessions(2)))).isInstanceOf(DecidedPiece.class);
	}

	@Test
	void answersTheLastQuestionOnce() {
		decide(3);
		this.node.sent.clear();

		for (long from = 0; from <= 2; from++) {
			hearAtOnce(2, new FetchDecided(from, null, 0));
		}
		this.node.settle();

		assertThat(this.node.sentTo(2, DecidedPiece.class)).extracting(DecidedPiece::from).containsExactly(2L);
	}

	/**
	 * A write never has to wait for more than one piece, however far a peer lags behind.
	 */
	@Test
	void writesWhatWaitsBeforeEachPiece() {
		decide(3);
		OmniPaxos replica = this.node.replica();
		for (long index = 3; index <= 5; index++) {
			Entry next = entry(index + 1);
			hearAtOnce(2, new FetchDecided(0, null, 0));
			hearAtOnce(3, new AcceptDecide(FIRST, index, List.of(next), 3));

			Effects effects = replica.drain();
			assertThat(effects.messages()).extracting(Envelope::message)
				.doesNotHaveAnyElementsOfTypes(DecidedPiece.class);
			assertThat(effects.writes()).contains(new StorageOp.Append(index, List.of(next)));
			this.node.storage.write(effects.writes());
			replica.written();
			this.node.sent.clear();
			this.node.settle();
			assertThat(this.node.sentTo(2, DecidedPiece.class)).hasSize(1);
		}
	}

	private void hearAtOnce(long from, Message message) {
		this.node.replica().onMessage(new Envelope(new NodeId(from), SingleReplica.SELF, 1, message));
	}

	@Test
	void givesItsSnapshotInPiecesWhereEntriesAreGone() {
		decide(3);
		this.node.replica().snapshot(null, true);
		this.node.tick(3);
		String content = "entry 1entry 2entry 3";
		SnapshotId own = new SnapshotId(0, 3);
		Lineage lineage = new Lineage(Lineage.identityOf(entries(1).get(0)), null, 0);

		assertThat(answerTo(new FetchDecided(0, null, 0))).isEqualTo(new SnapshotPiece(FIRST, 0, own, content.length(),
				0, Payload.ofText(content), sessions(3), lineage, this.node.replica().session()));
		assertThat(answerTo(new FetchDecided(0, own, 5))).isEqualTo(new SnapshotPiece(FIRST, 0, own, content.length(),
				5, Payload.ofText(content.substring(5)), sessions(3), lineage, this.node.replica().session()));
		SnapshotPiece first = (SnapshotPiece) answerTo(new FetchDecided(0, null, 0));
		assertThat(answerTo(new FetchDecided(0, ANOTHER, 5))).isEqualTo(first);
		assertThat(answerTo(new FetchDecided(0, own, content.length()))).isEqualTo(first);
	}

	@Test
	void keepsSeveralPiecesOfItsSnapshotInFlight() {
		SingleReplica source = withSnapshotOf21Pieces(1000);

		assertThat(offsetsFor(source, 0)).containsExactly(0L);
		assertThat(offsetsFor(source, 1)).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
		assertThat(offsetsFor(source, 2)).containsExactly(9L);
		assertThat(offsetsFor(source, 10)).containsExactlyElementsOf(LongStream.range(10, 18).boxed().toList());
		assertThat(offsetsFor(source, 16)).containsExactly(18L, 19L, 20L);
		assertThat(offsetsFor(source, 20)).isEmpty();
	}

	@Test
	void hasNoMorePiecesInFlightThanItsWindowAllows() {
		SingleReplica source = withSnapshotOf21Pieces(2);
		offsetsFor(source, 0);

		assertThat(offsetsFor(source, 1)).containsExactly(1L, 2L);
	}

	@Test
	void givesOnePieceAtATimeAfterALossUntilTheNodeBeginsAgain() {
		SingleReplica source = withSnapshotOf21Pieces(1000);
		offsetsFor(source, 0);
		offsetsFor(source, 1);

		assertThat(offsetsFor(source, 1)).containsExactly(1L);
		assertThat(offsetsFor(source, 2)).containsExactly(2L);
		assertThat(offsetsFor(source, 0)).containsExactly(0L);
		assertThat(offsetsFor(source, 1)).hasSize(8);
	}

	private static SingleReplica withSnapshotOf21Pieces(long window) {
		SingleReplica source = new SingleReplica(ClusterConfig.of(1, 1, 2, 3, 4),
				SingleReplica.settings()
					.withElectionTickTimeout(1000)
					.withLimits(new Limits(1000, 10_000, 10_000, 1, window, 10_000)),
				new JoiningFolder());
		source.hear(3, new Prepare(FIRST, EMPTY));
		decide(source, 3);
		source.replica().snapshot(null, true);
		source.tick(30);
		return source;
	}

	private static List<Long> offsetsFor(SingleReplica source, long offset) {
		source.sent.clear();
		source.hear(2, new FetchDecided(0, (offset > 0) ? new SnapshotId(0, 3) : null, offset));
		return source.sentTo(2, SnapshotPiece.class).stream().map(SnapshotPiece::offset).toList();
	}

	/**
	 * Reading entries from the disk is left to the owner.
	 */
	@Test
	void givesWhatWasTrueWhenItWasAskedHoweverLateItIsRead() {
		SingleReplica forgetful = withoutCache();
		decide(forgetful, 3);
		PieceReading reading = readingFor(forgetful, new FetchDecided(0, null, 0));
		assertThat(reading.to()).isEqualTo(new NodeId(2));

		Ballot later = new Ballot(1, 6, 0, new NodeId(4));
		forgetful.hear(4, new Prepare(later, EMPTY));

		assertThat(reading.read(forgetful.storage)).map(Envelope::message)
			.contains(new DecidedPiece(FIRST, 0, entries(1, 2), 3));
	}

	/** A node that stops fetching a snapshot for some time can't rely on it. */
	@Test
	void givesNothingThatIsGoneWhenItIsRead() {
		SingleReplica forgetful = withoutCache();
		decide(forgetful, 3);
		PieceReading entries = readingFor(forgetful, new FetchDecided(0, null, 0));
		forgetful.replica().snapshot(2L, true);
		forgetful.tick(3);
		PieceReading snapshot = readingFor(forgetful, new FetchDecided(0, null, 0));
		forgetful.replica().snapshot(3L, true);
		forgetful.tick(43);

		assertThat(entries.read(forgetful.storage)).isEmpty();
		assertThat(snapshot.read(forgetful.storage)).isEmpty();
	}

	@Test
	void givesASnapshotThatHoldsNothing() {
		Entry empty = new Entry.Command(new ProposalId(new NodeId(3), 1, 1), Payload.EMPTY);
		this.node.hear(3, new AcceptSync(FIRST, EMPTY, 0, List.of(empty), 1));
		this.node.replica().snapshot(null, true);
		this.node.tick(3);

		SnapshotPiece piece = (SnapshotPiece) answerTo(new FetchDecided(0, null, 0));

		assertThat(piece.size()).isZero();
		assertThat(piece.snapshot()).isEqualTo(new SnapshotId(0, 1));
	}

	private static SingleReplica withoutCache() {
		SingleReplica replica = new SingleReplica(ClusterConfig.of(1, 1, 2, 3, 4),
				SingleReplica.settings()
					.withElectionTickTimeout(1000)
					.withLimits(new Limits(1000, 10_000, 10_000, 2 * entry(1).size(), 10_000, 0)),
				new JoiningFolder());
		replica.hear(3, new Prepare(FIRST, EMPTY));
		return replica;
	}

	private static PieceReading readingFor(SingleReplica asked, FetchDecided fetch) {
		OmniPaxos replica = asked.replica();
		replica.onMessage(new Envelope(new NodeId(2), SingleReplica.SELF, 1, fetch));
		List<PieceReading> readings = new ArrayList<>();
		while (replica.hasEffects()) {
			Effects effects = replica.drain();
			assertThat(effects.messages()).isEmpty();
			readings.addAll(effects.readings());
			replica.written();
		}
		assertThat(readings).hasSize(1);
		return readings.get(0);
	}

	private Message answerTo(FetchDecided fetch) {
		this.node.sent.clear();
		this.node.hear(2, fetch);
		assertThat(this.node.sent).hasSize(1);
		return this.node.sent.get(0).message();
	}

	/**
	 * The leader has decided this number of entries, and this node has them on its disk.
	 */
	private void decide(int count) {
		decide(this.node, count);
	}

	private static void decide(SingleReplica node, int count) {
		List<Entry> some = entries(1, 2, 3, 4).subList(0, count);
		node.hear(3, new AcceptSync(FIRST, EMPTY, 0, some, 0));
		node.hear(3, new AcceptDecide(FIRST, count, List.of(), count));
	}

	private static SessionTable sessions(long last) {
		Entry entry = entry(last);
		return new SessionTable(List.of(entry.id()));
	}

}
