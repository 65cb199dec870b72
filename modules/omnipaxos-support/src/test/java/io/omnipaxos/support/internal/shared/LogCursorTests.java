package io.omnipaxos.support.internal.shared;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;

import static org.assertj.core.api.Assertions.assertThat;

class LogCursorTests {

	private final LogCursor cursor = new LogCursor(new SharedLog("orders", 5, null, null));

	@Test
	void admitsOnlyTheNextProposalOfEachSession() {
		assertThat(take(entry(2, 1, 1), entry(2, 1, 2), entry(3, 1, 1))).hasSize(3);

		assertThat(take(entry(2, 1, 2), entry(2, 1, 3))).containsExactly(entry(2, 1, 3));
		assertThat(take(entry(2, 1, 5), entry(4, 1, 2))).isEmpty();
		assertThat(take(entry(2, 2, 1), entry(2, 1, 4))).containsExactly(entry(2, 2, 1));
		assertThat(this.cursor.index()).isEqualTo(5);
		assertThat(this.cursor.identity()).isEqualTo(Lineage.identityOf(entry(2, 1, 1)));
	}

	@Test
	void aLateBatchOfAForgottenNodeIsSkipped() {
		for (int node = 1; node <= SessionTable.MOST + 1; node++) {
			take(entry(node + 1, node, 1));
		}

		assertThat(this.cursor.sessions().of(new NodeId(2))).isNull();
		assertThat(take(entry(2, 1, 1))).isEmpty();
	}

	@Test
	void continuesInsideTheBatchInWhichASnapshotEnds() {
		LogCursor later = new LogCursor(new SharedLog("orders", 5,
				new SharedSnapshot(9, Anchor.origin(5), 1, 0, SessionTable.EMPTY.with(entry(2, 1, 1).id()), 77), null));

		assertThat(later.take(new Batch(1, 0, 8, List.of(entry(2, 1, 1), entry(2, 1, 2)))))
			.containsExactly(entry(2, 1, 2));
		assertThat(later.index()).isEqualTo(2);
		assertThat(later.identity()).isEqualTo(77);
	}

	@Test
	void aStopSignChangesNoMembers() {
		List<Entry> taken = take(new Entry.StopSign(entry(2, 1, 1).id(), ClusterConfig.of(4, 7, 8), Payload.EMPTY));

		assertThat(taken).singleElement()
			.isInstanceOfSatisfying(Entry.StopSign.class,
					(sign) -> assertThat(sign.next()).isEqualTo(SharedStorage.CONFIGURATION));
	}

	/** A fork has one, and so has a log that a release has added. */
	@Test
	void aStopSignOfAnUnknownNodeIsAdmittedOnceWithAnyNumber() {
		Entry sign = new Entry.StopSign(entry(2, 1, 7).id(), ClusterConfig.of(3, 2), Payload.EMPTY);

		assertThat(take(sign)).hasSize(1);
		assertThat(take(sign)).isEmpty();
	}

	@Test
	void theAnchorHasTheBatchesThatNoWriterHasRead() {
		Batch first = new Batch(1, 0, 11, List.of());
		Batch concurrent = new Batch(2, 0, 12, List.of());
		this.cursor.take(first);
		this.cursor.take(concurrent);

		assertThat(this.cursor.anchor()).isEqualTo(new Anchor(5, 2, List.of(11L, 12L)));
		assertThat(this.cursor.anchor().isIn(new Page(List.of(first, concurrent), false))).isTrue();
		assertThat(this.cursor.anchor().isIn(new Page(List.of(concurrent), false))).isFalse();
		assertThat(this.cursor.anchor().isIn(new Page(List.of(new Batch(1, 0, 99, List.of()), concurrent), false)))
			.isFalse();
		this.cursor.take(new Batch(3, 2, 13, List.of()));
		assertThat(this.cursor.anchor()).isEqualTo(new Anchor(5, 3, List.of(13L)));
	}

	private List<Entry> take(Entry... entries) {
		long last = this.cursor.anchor().position();
		return this.cursor.take(new Batch(last + 1, last, 1, List.of(entries)));
	}

	private static Entry entry(long node, long session, long seq) {
		return new Entry.Command(new ProposalId(new NodeId(node), session, seq), Payload.EMPTY);
	}

}
