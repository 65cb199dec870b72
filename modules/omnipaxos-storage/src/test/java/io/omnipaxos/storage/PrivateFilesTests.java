package io.omnipaxos.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs the permissions of POSIX")
class PrivateFilesTests {

	private static final String SECRET = "private-key-17";

	@TempDir
	private Path directory;

	@ParameterizedTest
	@EnumSource(names = { "H2", "H2_JOURNAL", "FILE", "ROCKSDB" })
	void otherUsersCanReadNoFileWithAnEntry(Storages kind) throws IOException {
		Files.setPosixFilePermissions(this.directory, PosixFilePermissions.fromString("rwxr-xr-x"));
		Entry entry = new Entry.Command(new ProposalId(new NodeId(1), 1, 1), Payload.ofText(SECRET));
		try (StorageFactory factory = kind.open(kind.place(this.directory)); Storage log = factory.open("keys")) {
			log.load();
			log.write(List.of(new StorageOp.Append(0, List.of(entry))));

			try (Stream<Path> files = Files.walk(this.directory)) {
				assertThat(files.filter(PrivateFilesTests::hasSecret)).isNotEmpty().noneMatch(this::isOpenToOthers);
			}
		}
	}

	private static boolean hasSecret(Path file) {
		try {
			return Files.isRegularFile(file) && Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private boolean isOpenToOthers(Path path) {
		try {
			return Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ)
					&& (path.equals(this.directory) || isOpenToOthers(path.getParent()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
