package io.omnipaxos.core.internal.compaction;

import java.util.List;
import java.util.Objects;

import io.omnipaxos.core.JoiningFolder;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.internal.replica.Outbox;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.core.Entries.entries;
import static io.omnipaxos.core.Entries.entry;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * A compaction of three decided entries, of which the storage has lost the first two. It
 * must fail, instead of creating an incomplete snapshot or retrying permanently.
 */
class CompactionTaskTests {

	private static final ClusterConfig CLUSTER = ClusterConfig.of(1, 1, 2, 3);

	private static final SessionTable SESSIONS = new SessionTable(List.of(entry(3).id()));

	private final MemoryStorage storage = new MemoryStorage();

	@Test
	void breaksOffWhereTheStorageLacksAnEntry() {
		LocalReplica local = localOf(0, null);

		assertThatIllegalStateException().isThrownBy(() -> job(local, 2)).withMessageContaining("Entry 0");
	}

	@Test
	void breaksOffWhereTheStorageLacksTheEarlierSnapshot() {
		LocalReplica local = localOf(2, new StoredSnapshot(new SnapshotId(0, 2), 100));

		assertThatIllegalStateException().isThrownBy(() -> job(local, 3)).withMessageContaining("ends after 0 bytes");
	}

	private CompactionJob job(LocalReplica local, long index) {
		CompactionTask task = new CompactionTask(Beginning.of(local.log()), index, false);
		task.fold(new JoiningFolder(), this.storage);
		return Objects.requireNonNull(task.job(local));
	}

	/** The storage claims to have entries that are missing. */
	private LocalReplica localOf(long compacted, @Nullable StoredSnapshot snapshot) {
		this.storage.write(List.of(new StorageOp.Append(0, entries(1, 2, 3)), new StorageOp.SetDecided(3, SESSIONS),
				new StorageOp.Trim(2, SESSIONS)));
		StoredState lying = new StoredState(1, Ballot.NONE, Ballot.NONE, 3, 3, SESSIONS, compacted, SESSIONS, snapshot,
				null);
		return new LocalReplica(CLUSTER, SingleReplica.settings(), "", new ReplicaLog(this.storage, lying, CLUSTER),
				new Outbox(SingleReplica.SELF, CLUSTER));
	}

}
