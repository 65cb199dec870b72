package io.omnipaxos.storage.internal.repair;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.storage.internal.disk.Disk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class StorageFilesTests {

	@TempDir
	private Path directory;

	@Test
	void onlyTheFilesOfOneDatabaseAreSetAside() throws IOException {
		List<String> own = List.of("node-1.mv.db", "node-1.mv.db.journal-1", "node-1.omnipaxos");
		List<String> others = List.of("node-10.mv.db", "node-1.old.mv.db", "omnipaxos-volume");
		create(own);
		create(others);
		StorageFiles files = h2();

		files.markDamaged();
		files.setAsideIfMarked();

		assertThat(files.copies()).singleElement()
			.satisfies((copy) -> assertThat(own).allSatisfy((name) -> assertThat(copy.resolve(name)).hasContent(name)));
		assertThat(own).map(this.directory::resolve).noneMatch(Files::exists);
		assertThat(others).map(this.directory::resolve).allMatch(Files::exists);
		assertThat(StorageFiles.ofH2(this.directory.resolve("node-10.mv.db")).copies()).isEmpty();
	}

	@Test
	void anOldDecisionIsDropped() throws IOException {
		create(List.of("node-1.mv.db"));
		Files.createDirectory(this.directory.resolve("node-1.aside-20200101T000000Z.new"));

		h2().setAsideIfMarked();

		assertThat(Disk.list(this.directory)).containsExactly(this.directory.resolve("node-1.mv.db"));
	}

	@Test
	void aMoveThatHasBegunIsCompletedHoweverOld() throws IOException {
		Files.createDirectory(this.directory.resolve("node-1.aside-20200101T000000Z.new"));
		create(List.of("node-1.aside-20200101T000000Z.new/node-1.mv.db", "node-1.mv.db.journal-1"));

		h2().setAsideIfMarked();

		assertThat(Disk.list(h2().copies().get(0))).hasSize(2);
	}

	@Test
	void aDirectoryIsOnlyMountedIfAnythingShowsThat() {
		StorageFiles files = StorageFiles.ofDirectory(this.directory);
		assertThat(files.isMounted()).isFalse();

		files.setRepairable(true);
		assertThat(files.isMounted()).isTrue();

		files.markDamaged();
		files.setAsideIfMarked();
		assertThat(files.isMounted()).isTrue();
		assertThat(files.isRepairable()).isFalse();
	}

	private StorageFiles h2() {
		return StorageFiles.ofH2(this.directory.resolve("node-1.mv.db"));
	}

	private void create(List<String> names) throws IOException {
		for (String name : names) {
			Files.writeString(this.directory.resolve(name), name);
		}
	}

}
