package io.omnipaxos.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Operators delete lock files that they take for left over. */
class DeletedLockTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "FILE, lock", "ROCKSDB, LOCK" })
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows may keep the name of an open file")
	void aStorageWhoseLockWasDeletedWritesNothingThatAnotherProcessCouldOverwrite(Storages kind, String lock)
			throws IOException {
		String place = kind.place(this.directory);
		try (StorageFactory factory = kind.open(place); Storage storage = factory.open("accounts")) {
			Files.delete(Path.of(place).resolve(lock));
			// What another process would do first of all.
			Files.createFile(Path.of(place).resolve(lock));
			Awaitility.await()
				.untilAsserted(() -> assertThatExceptionOfType(StorageException.class).isThrownBy(() -> append(storage))
					.withMessageContaining("another process may write to the same directory"));
		}
	}

	private static void append(Storage storage) {
		long length = storage.load().acceptedIndex();
		storage.write(List.of(new Append(length, List.of(command(length, Payload.EMPTY)))));
	}

}
