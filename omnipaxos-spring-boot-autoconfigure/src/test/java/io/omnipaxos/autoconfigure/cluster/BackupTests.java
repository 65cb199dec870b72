package io.omnipaxos.autoconfigure.cluster;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.backup.RunningLogs;
import io.omnipaxos.storage.internal.backup.BackupDirectory;
import io.omnipaxos.storage.internal.backup.BackupReader;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The nodes of a cluster take backups on request, and on a schedule. */
@Tag("full")
class BackupTests {

	private static final String ENDPOINT = "/actuator/omnipaxos";

	@TempDir
	private Path directory;

	@Test
	void aBackupHasWhatAnotherNodeConfirmedAndALocalOneNeedsNoMajority() throws Exception {
		try (TestCluster cluster = new TestCluster(this.directory)) {
			cluster.configure(1, 1, 2);
			cluster.startAll();
			cluster.append(1, "first");
			cluster.append(1, "second");

			assertThat(entriesOfBackup(cluster, "true")).satisfiesExactly(
					(entry) -> assertThat(entry).contains("first"), (entry) -> assertThat(entry).contains("second"));
			assertThat(cluster.post(2, ENDPOINT, "{\"backup\": \"/etc/file\"}").statusCode()).isEqualTo(400);
			assertThat(cluster.post(2, ENDPOINT, "{\"backup\": true, \"drain\": 2}").statusCode()).isEqualTo(400);

			cluster.stop(1);
			await().atMost(TestCluster.PATIENCE).until(() -> !cluster.log(2).status().connectivity().leader());
			HttpResponse<String> refusal = cluster.post(2, ENDPOINT, "{\"backup\": true}");
			assertThat(refusal.statusCode()).isEqualTo(503);
			assertThat(refusal.body()).contains("may lack confirmed entries", "local");
			assertThat(entriesOfBackup(cluster, "\"local\"")).hasSize(2);
		}
	}

	@Test
	void aVoterStandsInForOneThatIsConnectedButCannotTakeItsBackup() throws Exception {
		Files.createFile(this.directory.resolve("backups-2"));
		try (TestCluster cluster = new TestCluster(this.directory, "--omnipaxos.backup.interval=1s",
				"--omnipaxos.backup.directory=" + this.directory.resolve("backups-") + "${omnipaxos.server.pid}")) {
			cluster.configure(1, 1, 2);
			cluster.startAll();
			cluster.append(1, "first");
			BackupDirectory ofFirst = new BackupDirectory(this.directory.resolve("backups-1"), "kv", new NodeId(1), 1);
			OmniPaxosNode first = cluster.context(1).getBean(OmniPaxosNode.class);
			Instant connected = Instant.now();

			// The odd seconds are the turns of node 2.
			await().atMost(TestCluster.PATIENCE)
				.untilAsserted(() -> assertThat(ofFirst.times(RunningLogs.historyOf(first)))
					.anyMatch((time) -> time.isAfter(connected) && time.getEpochSecond() % 2 == 1));
		}
	}

	private List<String> entriesOfBackup(TestCluster cluster, String kind) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.port(2) + ENDPOINT))
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString("{\"backup\": %s}".formatted(kind)))
			.build();
		HttpResponse<Path> answer = HttpClient.newHttpClient()
			.send(request, BodyHandlers.ofFile(this.directory.resolve("backup-" + kind.length())));
		assertThat(answer.statusCode()).isEqualTo(200);
		assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/octet-stream");
		Texts texts = new Texts();
		assertThat(BackupReader.read(answer.body(), texts).cluster()).isEqualTo("kv");
		return texts.all;
	}

	private static final class Texts implements LogSink {

		private final List<String> all = new ArrayList<>();

		@Override
		public void begin(LogStart log) {
			assertThat(log.index()).isZero();
		}

		@Override
		public void snapshot(Payload piece) {
			this.all.add(piece.asText());
		}

		@Override
		public void entries(List<Entry> entries) {
			entries.forEach((entry) -> this.all.add(((Entry.Command) entry).payload().asText()));
		}

		@Override
		public void end() {
		}

	}

}
