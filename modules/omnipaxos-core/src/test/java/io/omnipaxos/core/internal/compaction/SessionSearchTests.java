package io.omnipaxos.core.internal.compaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageOp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** A log with proposals of several nodes, a part of which was compacted before. */
class SessionSearchTests {

	private final List<Entry> entries = new ArrayList<>();

	private final Map<NodeId, Long> proposed = new HashMap<>();

	private int read;

	private void propose(long pid, int count) {
		for (int i = 0; i < count; i++) {
			long seq = this.proposed.merge(new NodeId(pid), 1L, Long::sum);
			this.entries.add(new Entry.Command(new ProposalId(new NodeId(pid), 1, seq), Payload.ofText("x")));
		}
	}

	/** The index may have been decided after the compaction started. */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8 })
	void findsWhatReadingFromTheBeginningFinds(long seed) {
		Random random = new Random(seed);
		while (this.entries.size() < 6000) {
			propose((random.nextInt(1000) == 0) ? 2 : 1, 1 + random.nextInt(20));
			propose(3, random.nextInt(2));
		}
		for (int i = 0; i < 20; i++) {
			int index = 2 + random.nextInt(this.entries.size() - 1);
			int compacted = random.nextInt(index);
			int decided = compacted + random.nextInt(this.entries.size() - compacted);

			assertThat(sessions(compacted, index, decided)).as("seed %d, round %d", seed, i).isEqualTo(table(index));
		}
	}

	@Test
	void looksForNoNodeOfWhichNothingWasDecidedSince() {
		propose(2, 10);
		propose(1, 5000);

		assertThat(sessions(10, 4010, 5010)).isEqualTo(table(4010));
		assertThat(this.read).isEqualTo(8);
	}

	@Test
	void looksTwiceAsFarEachTime() {
		propose(1, 1000);
		propose(2, 1);
		propose(1, 11);

		assertThat(sessions(0, 1012, 1012)).isEqualTo(table(1012));
		assertThat(this.read).isEqualTo(8 + 16);
	}

	/** The node may have proposed only after the index. */
	@Test
	void goesBackToTheBeginningForANodeThatItDoesNotFind() {
		propose(2, 10);
		propose(1, 5000);
		propose(2, 1);

		assertThat(sessions(10, 4010, 5011)).isEqualTo(table(4010));
		assertThat(this.read).isEqualTo(4000);
	}

	@Test
	void breaksOffWhereTheStorageLacksAnEntry() {
		propose(1, 3);
		Beginning lying = new Beginning(0, SessionTable.EMPTY, 0, null, 3, table(3));

		assertThatIllegalStateException().isThrownBy(() -> new SessionSearch(lying, storage(2)).at(2))
			.withMessageContaining("Entry 0");
	}

	private SessionTable sessions(int compacted, int index, int decided) {
		Beginning beginning = new Beginning(compacted, table(compacted), compacted, null, decided, table(decided));
		this.read = 0;
		return new SessionSearch(beginning, storage(compacted)).at(index);
	}

	private StorageDecorator storage(int compacted) {
		MemoryStorage storage = new MemoryStorage();
		storage.write(List.of(new StorageOp.Append(0, this.entries),
				new StorageOp.SetDecided(this.entries.size(), table(this.entries.size())),
				new StorageOp.Trim(compacted, table(compacted))));
		return new StorageDecorator(storage) {

			@Override
			public List<Entry> entries(long from, long to, long maxBytes) {
				List<Entry> found = super.entries(from, to, maxBytes);
				SessionSearchTests.this.read += found.size();
				return found;
			}

		};
	}

	/** Returns the session table at an index, calculated from all entries before it. */
	private SessionTable table(int index) {
		return SessionTable.of(this.entries.subList(0, index).stream().map(Entry::id).toList());
	}

}
