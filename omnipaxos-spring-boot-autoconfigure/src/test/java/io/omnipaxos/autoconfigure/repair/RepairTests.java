package io.omnipaxos.autoconfigure.repair;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.repair.Scrub;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.spring.internal.tables.NodeTables;
import io.omnipaxos.storage.internal.repair.StorageFiles;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

@Tag("full")
class RepairTests {

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	@TempDir
	private Path directory;

	@Test
	void aScrubFindsDamageThatTheCacheOfH2Hides() {
		onH2().run((context) -> {
			ReplicatedLog<String> log = context.getBean(OmniPaxosNode.class).log(WORDS);
			for (int i = 0; i < 60; i++) {
				log.append("word %s.".formatted(i) + "x".repeat(20_000)).join();
			}
			SelfRepair repair = context.getBean(SelfRepair.class);
			MeterRegistry meters = new SimpleMeterRegistry();
			context.getBean(RepairMetrics.class).bindTo(meters);
			assertThat(repair.scrub().request().join().outcome()).isEqualTo(Scrub.Outcome.CLEAN);

			// A late compaction heals the page from the cache, and a commit writes it.
			await().untilAsserted(() -> {
				log.append("another word").join();
				flip("word 7.");
				assertThat(repair.scrub().request().join().outcome()).isEqualTo(Scrub.Outcome.DAMAGED);
			});
			assertThat(meters.get("omnipaxos.scrub.damaged").gauge().value()).isOne();
			await().untilAsserted(
					() -> assertThat(String.valueOf(context.getBean(ProgressWatch.class).health().reason(log)))
						.contains("storage-damaged", "the other voters are no majority"));
		});
	}

	@Test
	void aScrubFindsDamageInATableThatH2KeepsInMemory() {
		onH2().run((context) -> {
			context.getBean(OmniPaxosNode.class).log(WORDS).append("the only word").join();
			Scrub scrub = context.getBean(SelfRepair.class).scrub();
			assertThat(scrub.request().join().outcome()).isEqualTo(Scrub.Outcome.CLEAN);

			flip("the only word");

			assertThat(scrub.request().join().outcome()).isEqualTo(Scrub.Outcome.DAMAGED);
		});
	}

	@Test
	void scrubsAmidWritesRaiseNoFalseAlarm() {
		onH2().run((context) -> {
			ReplicatedLog<String> log = context.getBean(OmniPaxosNode.class).log(WORDS);
			Scrub scrub = context.getBean(SelfRepair.class).scrub();
			CompletableFuture<Void> writes = CompletableFuture.runAsync(
					() -> IntStream.range(0, 300).forEach((i) -> log.append("word " + i).join()), DaemonThread::run);

			do {
				assertThat(scrub.request().join().text()).isEqualTo("The scrub has found no damage");
			}
			while (!writes.isDone());

			writes.join();
		});
	}

	@Test
	void aScrubOfAnIdleNodeFindsThatTheFileIsErased() {
		assumeFalse(OS.WINDOWS.isCurrentOs(), "The lock of H2 keeps other writers out");
		onH2().run((context) -> {
			context.getBean(OmniPaxosNode.class).log(WORDS).append("word").join();
			Scrub scrub = context.getBean(SelfRepair.class).scrub();
			assertThat(scrub.request().join().outcome()).isEqualTo(Scrub.Outcome.CLEAN);

			// A late commit would write a header again.
			await().untilAsserted(() -> {
				Files.write(this.directory.resolve("node.mv.db"), new byte[8192], StandardOpenOption.WRITE);
				assertThat(scrub.request().join().text()).contains("no longer has the header");
			});
		});
	}

	@ParameterizedTest
	@CsvSource({ "not a database, 1", "H2encrypt, 0" })
	void aFileThatDoesNotOpenIsSetAsideUnlessOnlyItsCipherMayBeMissing(String beginning, int copies)
			throws IOException {
		Path file = Files.writeString(this.directory.resolve("node.mv.db"), beginning + "\n".repeat(20_000));
		StorageFiles files = StorageFiles.ofH2(file);
		files.setRepairable(true);
		SpringApplicationBuilder application = new SpringApplicationBuilder(OnH2.class).web(WebApplicationType.NONE)
			.properties("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", "omnipaxos.storage.repair=true",
					"spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("node"));

		assertThatException().isThrownBy(application::run).withStackTraceContaining("90030");
		files.setAsideIfMarked();

		assertThat(files.copies()).hasSize(copies);
	}

	@Test
	void aTableThatNoProjectionNamesKeepsTheFile() {
		onH2().run((context) -> {
			DataSource database = context.getBean(DataSource.class);
			H2Tables tables = new H2Tables(database, new NodeTables());
			JdbcTemplate jdbc = new JdbcTemplate(database);
			jdbc.execute("CREATE TABLE \"flyway_schema_history\" (id INT); CREATE TABLE omnipaxos_work_start (id INT)");
			assertThat(tables.obstacle()).isEmpty();

			jdbc.execute("INSERT INTO omnipaxos_work_start VALUES (1)");
			assertThat(tables.obstacle()).get().asString().contains("OMNIPAXOS_WORK_START");

			jdbc.execute("CREATE SCHEMA crm; CREATE TABLE crm.customer (id INT)");
			assertThat(tables.obstacle()).get().asString().contains("CUSTOMER");
		});
	}

	@Test
	void nothingHappensWithoutTheSetting() throws IOException {
		Path decision = Files.createDirectory(this.directory.resolve("node.aside-20200101T000000Z.new"));

		onH2().withPropertyValues("omnipaxos.storage.repair=false")
			.run((context) -> assertThat(context.getBeanProvider(SelfRepair.class).getIfAvailable()).isNull());

		assertThat(decision).exists();
	}

	@ParameterizedTest
	@CsvSource({ "scrub-interval=6, such as 6h", "scrub-rate=16, such as 16MB" })
	void aWrongSettingIsExplained(String setting, String advice) {
		onH2().withPropertyValues("omnipaxos.storage." + setting)
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining(advice));
	}

	private ApplicationContextRunner onH2() {
		return new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DataSourceAutoConfiguration.class, OmniPaxosAutoConfiguration.class,
							OmniPaxosJdbcStorageAutoConfiguration.class, OmniPaxosRepairAutoConfiguration.class))
			.withBean(EntryType.class, () -> WORDS)
			.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", Timings.ELECTION_PROPERTY,
					"omnipaxos.storage.repair=true",
					"spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("node"));
	}

	private void flip(String text) throws IOException {
		assumeFalse(OS.WINDOWS.isCurrentOs(), "The lock of H2 keeps other writers out");
		Path file = this.directory.resolve("node.mv.db");
		String all = Files.readString(file, StandardCharsets.ISO_8859_1);
		try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
			for (int at = all.indexOf(text); at >= 0; at = all.indexOf(text, at + 1)) {
				bytes.seek(at);
				bytes.write(all.charAt(at) ^ 1);
			}
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, OmniPaxosAutoConfiguration.class,
			OmniPaxosJdbcStorageAutoConfiguration.class, OmniPaxosRepairAutoConfiguration.class })
	static class OnH2 {

	}

}
