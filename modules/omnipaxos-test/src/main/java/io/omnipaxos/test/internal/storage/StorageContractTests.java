package io.omnipaxos.test.internal.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.SetDecided;
import io.omnipaxos.core.storage.StorageOp.Trim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static io.omnipaxos.test.internal.storage.StorageSamples.sessions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Contract of all storages. A subclass opens the storage to be tested. If the storage is
 * durable, the subclass has to extend {@link DurableStorageContractTests}, which has
 * additional tests.
 */
public abstract class StorageContractTests extends SnapshotContractTests {

	private static final int CHANGES = 200;

	private static final int CONCURRENT_WRITES = 200;

	/**
	 * Makes random changes of all kinds, several in each batch, and compares the result
	 * with the simplest implementation.
	 */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void anySequenceOfChangesGivesTheLogItDescribes(long seed) {
		NaiveLog expected = new NaiveLog(seed);
		for (int change = 1; change <= CHANGES; change++) {
			List<StorageOp> batch = new ArrayList<>(expected.change());
			for (int more = 0; more < change % 3; more++) {
				batch.addAll(expected.change());
			}
			storage().write(batch);
			if (change % 50 == 0) {
				assertThat(reopen()).isEqualTo(expected.state());
			}
			assertHolds(storage(), expected);
		}
	}

	private static void assertHolds(Storage storage, NaiveLog expected) {
		assertThat(storage.entries(expected.compacted(), Long.MAX_VALUE, Long.MAX_VALUE)).isEqualTo(expected.entries());
		assertThat(storage.entries(expected.compacted() - 1, Long.MAX_VALUE, 10)).isEmpty();
		SnapshotId snapshot = expected.snapshotId();
		if (snapshot != null) {
			assertThat(storage.snapshot(snapshot, 0, 10_000)).isEqualTo(expected.snapshot());
		}
	}

	/** Writes to two logs alternately, while the other one is closed and reopened. */
	@Test
	void logsOfANodeAreApart() {
		NaiveLog expected = new NaiveLog(4);
		NaiveLog expectedOfOther = new NaiveLog(5);
		for (int life = 0; life < 3; life++) {
			try (Storage other = factory().open("other")) {
				assertThat(other.load()).isEqualTo(expectedOfOther.state());
				for (int change = 0; change < CHANGES / 4; change++) {
					storage().write(expected.change());
					assertHolds(other, expectedOfOther);
					other.write(expectedOfOther.change());
					assertHolds(storage(), expected);
				}
			}
		}
		assertThat(reopen()).isEqualTo(expected.state());
		assertHolds(storage(), expected);
	}

	@Test
	void peersAreRememberedByTheLastStorageTheyHad() {
		NodeId peer = new NodeId(7);
		NodeId other = new NodeId(8);
		String longest = "x".repeat(StorageFactory.MAX_ID_LENGTH);
		assertThat(factory().peersIn(1).peerStorageId(peer)).isEmpty();

		factory().peersIn(1).rememberPeer(peer, "first");
		factory().peersIn(1).rememberPeer(peer, "first");
		factory().peersIn(1).rememberPeer(other, longest);
		assertThat(factory().peersIn(1).peerStorageId(peer)).hasValue("first");
		reopen();
		assertThat(factory().peersIn(1).peerStorageId(peer)).hasValue("first");
		assertThat(factory().peersIn(1).peerStorageId(other)).hasValue(longest);

		factory().peersIn(1).rememberPeer(peer, "second");
		reopen();
		assertThat(factory().peersIn(1).peerStorageId(peer)).hasValue("second");
		assertThat(factory().peersIn(1).peerStorageId(new NodeId(9))).isEmpty();
		factory().open("opened later").close();
	}

	@Test
	void peersMayComeWithAnotherStorageInAnotherConfiguration() {
		NodeId peer = new NodeId(7);
		factory().peersIn(1).rememberPeer(peer, "former");
		assertThat(factory().peersIn(2).peerStorageId(peer)).isEmpty();

		factory().peersIn(2).rememberPeer(peer, "new");
		reopen();
		assertThat(factory().peersIn(1).peerStorageId(peer)).hasValue("former");
		assertThat(factory().peersIn(2).peerStorageId(peer)).hasValue("new");
	}

	@Test
	void aLogIsOpenedOnce() {
		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> factory().open(LOG))
			.withMessageContaining(LOG);
	}

	@Test
	void readsWhileWritingSeeWhatSomeWriteLeft() throws InterruptedException, ExecutionException {
		AtomicLong written = new AtomicLong();
		AtomicBoolean done = new AtomicBoolean();
		ExecutorService readers = Executors.newFixedThreadPool(2);
		try {
			Future<Long> first = readers.submit(() -> readUntil(done, written));
			Future<Long> second = readers.submit(() -> readUntil(done, written));
			writeAndTrim(written);
			done.set(true);
			assertThat(first.get()).isPositive();
			assertThat(second.get()).isPositive();
		}
		finally {
			done.set(true);
			readers.shutdownNow();
		}
	}

	/** Writes a log whose undecided end is replaced repeatedly. */
	private void writeAndTrim(AtomicLong written) {
		long end = 0;
		for (int i = 0; i < CONCURRENT_WRITES; i++) {
			long life = i % 3;
			List<Entry> batch = new ArrayList<>();
			for (long index = end; index < end + 20; index++) {
				batch.add(command(index * 3 + life));
			}
			write(new Append(end, batch), new SetDecided(end + 10, sessions(end + 10, 1)));
			end += 10;
			if (i % 20 == 19) {
				write(new Trim(end - 50, sessions(end - 50, 1)));
			}
			written.set(end);
		}
	}

	/**
	 * Reads near the end of the log. The decided entries must exist, without a gap and
	 * with consistent content.
	 */
	private long readUntil(AtomicBoolean done, AtomicLong written) {
		long reads = 0;
		while (!done.get() || reads == 0) {
			long from = Math.max(0, written.get() - 30);
			List<Entry> entries = storage().entries(from, from + 100, 100_000);
			long index = from;
			for (Entry entry : entries) {
				assertThat((entry.id().seq() - 1) / 3).isEqualTo(index);
				index++;
			}
			reads++;
		}
		return reads;
	}

}
