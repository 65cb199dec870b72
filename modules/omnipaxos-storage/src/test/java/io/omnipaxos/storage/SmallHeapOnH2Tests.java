package io.omnipaxos.storage;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.InstallSnapshot;
import io.omnipaxos.core.storage.StorageOp.SetDecided;
import io.omnipaxos.core.storage.StorageOp.StageSnapshot;
import io.omnipaxos.storage.internal.jdbc.Schemas;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static io.omnipaxos.test.internal.storage.StorageSamples.sessions;
import static org.assertj.core.api.Assertions.assertThat;

/** H2 runs in the application's heap, and needs room for the rows that it deletes. */
@Tag("full")
class SmallHeapOnH2Tests {

	private static final Payload LARGE = bytes(900_000, 1);

	private static final int COUNT = 100;

	/** As many entries as may be undecided by default. */
	private static final int UNDECIDED = 19;

	@Test
	void largeEntriesAndSnapshotsAreDeletedInASmallHeap(@TempDir Path directory) throws Exception {
		Process process = JavaProcess.builder(List.of(), SmallHeapOnH2Tests.class, directory.resolve("node"))
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

		assertThat(process.waitFor()).as(output).isZero();
	}

	public static void main(String[] args) {
		JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:file:" + args[0], "sa", "");
		Schemas.create(pool, "h2");
		try (Storage storage = new JdbcStorageFactory(pool, "shop", new NodeId(1)).open("orders")) {
			for (int index = 0; index < COUNT + UNDECIDED; index++) {
				storage.write(List.of(new Append(index, List.of(command(index, LARGE)))));
			}
			storage.write(List.of(
					new Append(COUNT, LongStream.range(0, UNDECIDED).mapToObj((i) -> command(i, LARGE)).toList()),
					new SetDecided(COUNT, sessions(1, 1))));
			stage(storage, new SnapshotId(0, 1), COUNT);
			storage.write(List.of(new InstallSnapshot(stage(storage, new SnapshotId(0, 2), COUNT), sessions(1, 1))));
			storage.write(List.of(new InstallSnapshot(stage(storage, new SnapshotId(0, COUNT), 1), sessions(1, 1))));
		}
	}

	private static SnapshotId stage(Storage storage, SnapshotId id, int pieces) {
		for (long piece = 0; piece < pieces; piece++) {
			storage.write(List.of(new StageSnapshot(id, piece * LARGE.size(), LARGE)));
		}
		return id;
	}

}
