package io.omnipaxos.autoconfigure.diagnostics;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

import io.omnipaxos.test.internal.storage.SmallDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** An operator starts a node with an unusable storage, and learns the reason. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class UnusableStorageTests {

	@TempDir
	private Path directory;

	@Test
	void aDatabaseThatIsOpenElsewhere(CapturedOutput output) throws IOException {
		try (FileChannel other = FileChannel.open(usedDatabase(), StandardOpenOption.WRITE)) {
			assertThat(other.tryLock()).isNotNull();
			assertIsExplained(output, database(this.directory), "may be already in use", "stop it first");
		}
	}

	@Test
	void aDatabaseThatIsDamaged(CapturedOutput output) throws IOException {
		Path file = usedDatabase();
		byte[] damaged = Files.readAllBytes(file);
		Arrays.fill(damaged, (byte) 7);
		Files.write(file, damaged);
		assertIsExplained(output, database(this.directory), "corrupted", "docs/log/lost-disk.md");
		assertThat(output).doesNotContain("recovery tool");
	}

	@Test
	void aServerThatIsNotThere(CapturedOutput output) {
		assertIsExplained(output, "spring.datasource.url=jdbc:h2:tcp://127.0.0.1:1/node", "Connection refused",
				"spring.datasource");
	}

	@Test
	void aDiskWithoutSpace(CapturedOutput output) throws IOException {
		try (SmallDisk disk = SmallDisk.create(this.directory, 8)) {
			disk.fill();
			assertIsExplained(output, database(disk.path()), "No space left on device", "free some space");
		}
	}

	@Test
	void aDiskThatIsOnlyRead(CapturedOutput output) throws IOException {
		try (SmallDisk disk = SmallDisk.create(this.directory, 8)) {
			disk.makeReadOnly();
			assertIsExplained(output, database(disk.path()), "Read-only file system", "spring.datasource");
			disk.repair();
		}
	}

	@Test
	void aDirectoryBelowAFile(CapturedOutput output) throws IOException {
		Path file = Files.createFile(this.directory.resolve("file"));
		assertIsExplained(output, "omnipaxos.storage.file.path=" + file.resolve("log"),
				file + " is a file, not a directory", "omnipaxos.storage");
	}

	@Test
	void aLinkThatLeadsNowhere(CapturedOutput output) throws IOException {
		Path link = Files.createSymbolicLink(this.directory.resolve("link"), this.directory.resolve("nowhere"));
		assertIsExplained(output, "omnipaxos.storage.file.path=" + link, link + " is a broken link",
				"omnipaxos.storage");
	}

	/** Starts a node once, and returns the file of its database. */
	private Path usedDatabase() {
		new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run(arguments(database(this.directory)))
			.close();
		return this.directory.resolve("node.mv.db");
	}

	private static void assertIsExplained(CapturedOutput output, String storage, String reason, String advice) {
		assertThatException()
			.isThrownBy(() -> new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
				.run(arguments(storage)));
		assertThat(output)
			.contains("APPLICATION FAILED TO START", "The storage of this node can't be opened", reason, advice)
			.doesNotContain("Application run failed");
	}

	private static String database(Path directory) {
		return "spring.datasource.url=jdbc:h2:file:" + directory.resolve("node");
	}

	private static String[] arguments(String storage) {
		return new String[] { "--omnipaxos.server.pid=1", "--omnipaxos.cluster.nodes=1",
				"--omnipaxos.storage.jdbc.initialize-schema=always",
				"--omnipaxos.storage.type=" + (storage.contains(".file.path") ? "file" : "jdbc"), "--" + storage };
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Application {

	}

}
