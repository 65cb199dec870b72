package io.omnipaxos.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.internal.file.ShortSegments;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The file storage on file systems that refuse some operations. {@code strace} makes the
 * system calls of a writing process fail as they do there.
 */
@Tag("long")
class OtherFileSystemsTests {

	private static final int WRITES = 40;

	private static final String WARNINGS = "JAVA_TOOL_OPTIONS=-Dorg.slf4j.simpleLogger.defaultLogLevel=warn";

	@TempDir
	private Path directory;

	private Path data;

	@BeforeEach
	void createDirectory() throws IOException, InterruptedException {
		assumeTrue(JavaProcess.isTraceable(), "strace is not installed, or may not trace");
		this.data = Files.createDirectory(this.directory.resolve("data"));
	}

	@Test
	void aRenameOrDeletionThatIsDeniedAtFirstIsRepeated() throws Exception {
		write("-e", "trace=/^(rename|unlink)", "-e", "inject=/^(rename|unlink):error=EACCES:when=1+2");

		assertThat(Files.readString(this.directory.resolve("trace"))).containsPattern("rename.*INJECTED");
		assertThat(storedWrites()).isEqualTo(WRITES);
	}

	@Test
	void aRenameThatFailsIsNamed() throws Exception {
		assertThat(write("-e", "trace=/^rename", "-e", "inject=/^rename:error=EIO"))
			.contains("can't be used: Can't rename %s to node: Input/output error"
				.formatted(ShortSegments.unfinished(this.data, "node")));
	}

	@Test
	void aFileSystemWithoutDirectorySyncsIsUsedWithOneWarning() throws Exception {
		assertThat(write("-P", this.data.toString(), "-e", "trace=fsync", "-e", "inject=fsync:error=EINVAL"))
			.containsOnlyOnce("can't sync directories");
		assertThat(storedWrites()).isEqualTo(WRITES);
	}

	@Test
	void aDiskThatFailsToSyncADirectoryIsNotUsed() throws Exception {
		assertThat(write("-P", this.data.toString(), "-e", "trace=fsync", "-e", "inject=fsync:error=EIO"))
			.contains("Can't sync the directory %s: Input/output error".formatted(this.data));
		assertThat(storedWrites()).isZero();
	}

	/** Returns the output of the process. */
	private String write(String... faults) throws IOException, InterruptedException {
		List<String> strace = new ArrayList<>(List.of("env", "LC_ALL=C", WARNINGS, "strace", "-f", "--seccomp-bpf",
				"-qq", "-o", this.directory.resolve("trace").toString()));
		strace.addAll(List.of(faults));
		Process process = JavaProcess.builder(strace, WriterProcess.class, Storages.SHORT_FILES, this.data, 1, WRITES)
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		process.waitFor();
		return output;
	}

	private long storedWrites() {
		try (StorageFactory factory = Storages.SHORT_FILES.open(this.data.toString());
				Storage storage = factory.open(WriterProcess.LOG)) {
			return storage.load().session();
		}
	}

}
