package io.omnipaxos.autoconfigure.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.storage.internal.backup.BackupDirectory;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
class ScheduledBackupsTests {

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	@TempDir
	private Path directory;

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
				OmniPaxosFileStorageAutoConfiguration.class, OmniPaxosBackupAutoConfiguration.class))
		.withBean(EntryType.class, () -> WORDS)
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", "omnipaxos.storage.type=file",
				Timings.ELECTION_PROPERTY, "omnipaxos.backup.interval=1s", "omnipaxos.backup.keep=1");

	@Test
	void aRestartedClusterReplacesItsBackupsAndAnEmptyOneDoesNot() throws IOException {
		on("first disk").run((context) -> writeAndAwaitBackup(context, "before the restart"));
		on("first disk").run((context) -> {
			writeAndAwaitBackup(context, "after the restart");
			patiently().until(() -> backupsWith("before the restart") == 1);
		});

		on("second disk").run((context) -> {
			writeAndAwaitBackup(context, "another history");
			writeAndAwaitBackup(context, "and its second backup");
		});

		assertThat(backupsWith("after the restart")).isOne();
	}

	@Test
	void theAgeIsInfiniteUntilABackupSucceeds() throws IOException {
		Path obstacle = Files.createFile(this.directory.resolve("backups"));
		on("disk").run((context) -> {
			MeterRegistry registry = new SimpleMeterRegistry();
			context.getBean(BackupMetrics.class).bindTo(registry);
			TimeGauge age = registry.get("omnipaxos.backup.age").timeGauge();
			assertThat(context.getBean(OmniPaxosNode.class).log(WORDS).append("a")).succeedsWithin(Patience.LIMIT);
			assertThat(age.value()).isInfinite();

			Files.delete(obstacle);

			patiently().until(() -> age.value(TimeUnit.SECONDS) < 60);
		});
	}

	@Test
	void aBackupThatWasMovedAwayStillCounts() {
		Path files = this.directory.resolve("backups");
		on("disk").withPropertyValues("omnipaxos.backup.directory=").run((context) -> {
			assertThat(context.getBean(OmniPaxosNode.class).log(WORDS).append("word")).succeedsWithin(Patience.LIMIT);
			try (ScheduledBackups backups = unstarted(context, Duration.ofDays(366))) {
				patiently().until(() -> {
					backups.look();
					return backupsWith("word") > 0;
				});
				Files.move(files, this.directory.resolve("elsewhere"));

				backups.look();

				assertThat(files).doesNotExist();
				assertThat(backups.age()).isFinite();
			}
		});
	}

	@Test
	void aNodeWhoseLooksHaveStoppedGivesUpItsTurns() {
		on("disk").withPropertyValues("omnipaxos.backup.directory=").run((context) -> {
			try (ScheduledBackups backups = unstarted(context, Duration.ofSeconds(2))) {
				patiently().until(() -> {
					backups.look();
					return backups.isReady();
				});

				patiently().until(() -> !backups.isReady());
			}
		});
	}

	@ParameterizedTest
	@CsvSource({ "interval=6, with its unit", "keep=0, at least 1", "directory=~/backups, ${user.home}",
			"directory=file:/var/backups, not a URL", "directory=s3://bucket/kv, not a URL" })
	void aWrongSettingIsExplained(String setting, String advice) {
		on("disk").withPropertyValues("omnipaxos.backup." + setting)
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining(advice));
	}

	private ApplicationContextRunner on(String disk) {
		return this.application.withPropertyValues("omnipaxos.storage.file.path=" + this.directory.resolve(disk),
				"omnipaxos.backup.directory=" + this.directory.resolve("backups"));
	}

	/** Returns a schedule that only looks when a test tells it to. */
	private ScheduledBackups unstarted(ApplicationContext context, Duration interval) {
		return new ScheduledBackups(Executors.newSingleThreadScheduledExecutor(), context.getBean(OmniPaxosNode.class),
				context.getBean(ProgressWatch.class).health(),
				new BackupDirectory(this.directory.resolve("backups"), "kv", new NodeId(1), 1), interval);
	}

	private void writeAndAwaitBackup(ApplicationContext context, String word) {
		assertThat(context.getBean(OmniPaxosNode.class).log(WORDS).append(word)).succeedsWithin(Patience.LIMIT);
		patiently().until(() -> backupsWith(word) > 0);
	}

	/** A file may be missing, or be replaced while it is read. */
	private static ConditionFactory patiently() {
		return await().atMost(Patience.LIMIT).ignoreExceptionsInstanceOf(IOException.class);
	}

	private int backupsWith(String word) throws IOException {
		int count = 0;
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.directory.resolve("backups"), "*.backup")) {
			for (Path file : files) {
				count += Files.readString(file, StandardCharsets.ISO_8859_1).contains(word) ? 1 : 0;
			}
		}
		return count;
	}

}
