package io.omnipaxos.storage.tool;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalInt;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.Storages;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.storage.tool.TextCluster.ORDERS;
import static io.omnipaxos.support.internal.format.FormatLevels.FIRST;
import static io.omnipaxos.support.internal.format.FormatLevels.NEWEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** The format level of a cluster with plain logs stays with its data. */
class StoredLevelTests {

	private static final ClusterConfig ONE = ClusterConfig.of(1, 1);

	private static final ClusterConfig THREE = ClusterConfig.of(1, 1, 2, 3);

	private final TypedTool tool = new TypedTool();

	@TempDir
	private Path directory;

	private TextCluster cluster;

	@AfterEach
	void stop() {
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@Test
	void aNewClusterBeginsAtTheNewestLevelWithoutTakingAnIndex() {
		create("new", THREE).start(1, 2, 3).append(1, ORDERS, "a");
		awaitLevel(NEWEST, 1, 2, 3);
		assertThat(this.cluster.node(1).log(ORDERS).indexes().decided()).isOne();

		this.cluster.stop();
		assertThat(this.cluster.requesting(OptionalInt.of(FIRST)).start(2).formatLevel(2)).hasValue(NEWEST);
	}

	@Test
	@Tag("full")
	void anExistingClusterRisesByTheSettingOnceAllVotersRun() {
		create("old", THREE).requesting(OptionalInt.of(FIRST)).start(1, 2, 3).append(1, ORDERS, "a");
		this.cluster.stop();
		this.cluster.requesting(OptionalInt.empty()).start(1, 2, 3).append(1, ORDERS, "b");
		awaitLevel(FIRST, 1, 2, 3);
		this.cluster.stop();

		this.cluster.requesting(OptionalInt.of(NEWEST)).start(1, 2).append(1, ORDERS, "c");
		awaitLevel(FIRST, 1, 2);

		this.cluster.requesting(OptionalInt.empty()).start(3, 4);
		awaitLevel(NEWEST, 1, 2, 3, 4);
	}

	@ParameterizedTest
	@ValueSource(ints = { FIRST, NEWEST })
	@Tag("full")
	void backupsAndMovesKeepTheLevel(int level) throws IOException {
		create("first", ONE).requesting(OptionalInt.of(level)).start(1).append(1, ORDERS, "a");
		String running = this.cluster.backup(1, this.directory.resolve("running.backup"));
		create("last", ONE);

		this.tool.succeeds("restore", running, place("rocksdb:", "rocks"));
		this.tool.succeeds("move", place("rocksdb:", "rocks"), place("jdbc:h2:", "own"));
		this.tool.succeeds("backup", place("jdbc:h2:", "own"), place("", "stopped.backup"));
		this.tool.succeeds("restore", place("", "stopped.backup"), place("database:jdbc:h2:", "shared"));
		this.tool.succeeds("backup", place("database:jdbc:h2:", "shared"), place("", "shared.backup"));
		this.tool.succeeds("restore", place("", "shared.backup"), place("file:", "files"));
		this.tool.succeeds("move", place("file:", "files"), place("database:jdbc:h2:", "moved"));
		this.tool.succeeds("move", place("database:jdbc:h2:", "moved"), place("file:", "survivor"));
		this.tool.succeeds("recover", place("file:", "survivor"), this.cluster.place(1));

		assertThat(this.cluster.start(1).formatLevel(1)).hasValue(level);
		assertThat(this.cluster.read(1, ORDERS)).isEqualTo("a");
	}

	@ParameterizedTest
	@EnumSource
	@Tag("full")
	void aStorageKeepsItsLevelAndItsIdentity(Storages kind) {
		String place = kind.place(this.directory);
		String storageId;
		try (StorageFactory factory = kind.open(place)) {
			storageId = factory.storageId();
			assertThat(factory.formatLevel()).hasValue(FIRST);
			factory.storeFormatLevel(NEWEST);
		}
		try (StorageFactory factory = kind.open(place)) {
			assertThat(factory.formatLevel()).hasValue(NEWEST);
			assertThat(factory.storageId()).isEqualTo(storageId);
		}
	}

	@Test
	void aStorageOfALaterLevelIsRefused() {
		String place = Storages.FILE.place(this.directory);
		try (StorageFactory factory = Storages.FILE.open(place)) {
			factory.storeFormatLevel(NEWEST + 1);
		}

		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> Storages.FILE.open(place))
			.withMessageContainingAll("format level 12", "Start the release that wrote them");
	}

	private TextCluster create(String name, ClusterConfig settings) {
		stop();
		this.cluster = new TextCluster(this.directory.resolve(name), settings);
		return this.cluster;
	}

	private String place(String kind, String name) {
		return kind + this.directory.resolve(name);
	}

	private void awaitLevel(int level, long... nodes) {
		for (long node : nodes) {
			await().untilAsserted(() -> assertThat(this.cluster.formatLevel(node)).hasValue(level));
		}
	}

}
