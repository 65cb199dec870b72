package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** Two processes open a directory on a file system that grants every lock. */
class DirectoryOwnerTests {

	@TempDir
	private Path directory;

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows may keep the name of an open file")
	void theEarlierOwnerConfirmsAndChangesNothing() throws IOException {
		try (FileStorages first = open(); Storage earlier = first.open("votes")) {
			earlier.write(session(1));
			try (FileStorages second = openDespiteTheLock(); Storage later = second.open("votes")) {
				assertThat(later.load().session()).isEqualTo(1);
				later.write(session(2));

				assertRefused(() -> earlier.write(session(3)));
				assertRefused(() -> first.open("orders"));
				assertRefused(() -> first.peersIn(1).rememberPeer(new NodeId(2), "other"));

				later.write(session(4));
			}
		}
		try (FileStorages third = open(); Storage log = third.open("votes")) {
			assertThat(log.load().session()).isEqualTo(4);
		}
	}

	@Test
	void whoHasTheDirectoryCanBeReadWhileItIsLocked(@TempDir Path directory) throws IOException {
		try (DirectoryLock held = DirectoryLock.of(directory);
				FileChannel other = FileChannel.open(directory.resolve("lock"), StandardOpenOption.WRITE)) {
			assertThat(held).isNotNull();
			assertThat(other.tryLock(0, 20, false)).isNotNull();
		}
	}

	@Test
	void aTouchedFileIsNoNewOwnerButAnotherTokenIs() throws IOException {
		Path file = this.directory.resolve("owner");
		DirectoryOwner owner = new DirectoryOwner(this.directory);
		Files.write(file, Files.readAllBytes(file));
		owner.check();

		DirectoryOwner next = new DirectoryOwner(this.directory);
		Files.writeString(file, UUID.randomUUID().toString());
		assertThatIOException().isThrownBy(next::check).withMessageContaining("Another process has opened");
	}

	private static void assertRefused(ThrowingCallable write) {
		assertThatExceptionOfType(StorageException.class).isThrownBy(write)
			.withMessageContaining("Another process has opened");
	}

	private static List<StorageOp> session(int number) {
		return List.of(new StorageOp.StartSession(number, ClusterConfig.of(1, 1)));
	}

	private FileStorages openDespiteTheLock() throws IOException {
		Path lock = this.directory.resolve(DirectoryLock.FILE);
		Path hidden = Files.move(lock, this.directory.resolve("hidden"));
		System.clearProperty("io.omnipaxos.storage.file.open:" + this.directory.toRealPath());
		FileStorages second = open();
		Files.move(hidden, lock, StandardCopyOption.REPLACE_EXISTING);
		return second;
	}

	private FileStorages open() {
		return new FileStorages(this.directory, "kv", new NodeId(1));
	}

}
