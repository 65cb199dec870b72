package io.omnipaxos.storage.internal.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.support.internal.format.FormatLevels;
import io.omnipaxos.test.internal.storage.SmallDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class BackupDirectoryTests {

	private static final Instant NOON = Instant.parse("2027-01-04T12:00:00Z");

	private static final long HISTORY = 7;

	@TempDir
	private Path directory;

	@Test
	void onlyOwnBackupsOfTheSameHistoryAreReplaced() throws IOException {
		List<Path> foreign = List.of(backups("kv", 1).add(NOON, empty(HISTORY + 1)),
				backups("kv", 11).add(NOON, empty(HISTORY)), backups("kv-n1", 1).add(NOON, empty(HISTORY)),
				Files.createFile(this.directory.resolve("kv-n1-before-the-upgrade.backup")));

		for (int second = 1; second <= 4; second++) {
			backups("kv", 1).add(NOON.plusSeconds(second), empty(HISTORY));
		}

		assertThat(backups("kv", 1).times(HISTORY)).containsExactly(NOON.plusSeconds(3), NOON.plusSeconds(4));
		assertThat(Disk.list(this.directory)).containsAll(foreign).hasSize(foreign.size() + 2);
	}

	@Test
	void aBackupThatCannotBeReadReplacesNone() throws IOException {
		BackupDirectory backups = backups("kv", 1);
		List<Path> good = List.of(backups.add(NOON, empty(HISTORY)), backups.add(NOON.plusSeconds(1), empty(HISTORY)));

		assertThatExceptionOfType(StorageException.class)
			.isThrownBy(() -> backups.add(NOON.plusSeconds(2), (target) -> {
				target.begin().write(BackupFormat.signature());
				return HISTORY;
			}))
			.withMessageContaining("is incomplete");

		assertThat(Disk.list(this.directory)).containsExactlyInAnyOrderElementsOf(good);
	}

	@Test
	void theNewBackupStaysAfterAClockHasGoneBack() {
		BackupDirectory backups = backups("kv", 1);
		backups.add(NOON.plusSeconds(1), empty(HISTORY));
		backups.add(NOON.plusSeconds(2), empty(HISTORY));

		assertThat(backups.add(NOON, empty(HISTORY))).exists();
	}

	@Test
	void whatACrashHasLeftIsDeleted() throws IOException {
		Path own = Files.createFile(this.directory.resolve("kv-n1-123.unfinished"));
		Path other = Files.createFile(this.directory.resolve("kv-n2-123.unfinished"));

		backups("kv", 1).add(NOON, empty(HISTORY));

		assertThat(own).doesNotExist();
		assertThat(other).exists();
	}

	@Test
	@Tag("full")
	void aBackupEndsBeforeItFillsItsDisk() throws IOException {
		try (SmallDisk disk = SmallDisk.create(this.directory, 160)) {
			Path place = disk.path().resolve("backups");
			BackupDirectory backups = new BackupDirectory(place, "kv", new NodeId(1), 2);

			assertThatExceptionOfType(StorageException.class).isThrownBy(() -> backups.add(NOON, (target) -> {
				OutputStream out = target.begin();
				for (int megabyte = 0; megabyte < 160; megabyte++) {
					out.write(new byte[1 << 20]);
					assertThat(Files.getFileStore(place).getUsableSpace()).isGreaterThan(60L << 20);
				}
				return HISTORY;
			})).withMessageContaining("would leave less than");

			assertThat(place).isEmptyDirectory();
		}
	}

	private BackupDirectory backups(String cluster, long node) {
		return new BackupDirectory(this.directory, cluster, new NodeId(node), 2);
	}

	private static BackupDirectory.Content empty(long history) {
		return (target) -> {
			new BackupWriter(target.begin(), new BackupHeader("kv", 1, NOON, FormatLevels.FIRST)).finish();
			return history;
		};
	}

}
