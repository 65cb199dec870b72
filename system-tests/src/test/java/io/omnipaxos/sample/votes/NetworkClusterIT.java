package io.omnipaxos.sample.votes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Processes that know only each other's addresses found a cluster, and replace each
 * other.
 */
@Tag("long")
class NetworkClusterIT {

	private final List<Integer> ports = Stream.generate(FreePorts::take).limit(4).toList();

	private final List<VotesProcess> running = new ArrayList<>();

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path directory;

	@AfterEach
	void stop() {
		this.running.forEach(VotesProcess::kill);
	}

	private VotesProcess start(int instance) {
		String all = this.ports.stream().map((port) -> "127.0.0.1:" + port).collect(Collectors.joining(","));
		try {
			return new VotesProcess(this.directory, "--server.port=" + this.ports.get(instance),
					"--omnipaxos.cluster.discovery=" + all, "--omnipaxos.cluster.replace-after=2s",
					"--omnipaxos.storage.type=memory");
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void anInstanceJoinsANodeWithANumber() throws IOException {
		String secret = "--omnipaxos.transport.secret=0123456789abcdef0123456789abcdef";
		String address = "127.0.0.1:" + this.ports.get(0);
		VotesProcess numbered = new VotesProcess(this.directory, secret, "--server.port=" + this.ports.get(0),
				"--omnipaxos.server.pid=1", "--omnipaxos.cluster.nodes=1", "--omnipaxos.peers.1=http://" + address,
				"--omnipaxos.storage.type=file", "--omnipaxos.storage.file.path=node-1");
		this.running.add(numbered);
		assertThat(numbered.vote("tea")).isOne();

		VotesProcess joining = new VotesProcess(this.directory, secret, "--server.port=" + this.ports.get(1),
				"--omnipaxos.cluster.discovery=%s,127.0.0.1:%s".formatted(address, this.ports.get(1)),
				"--omnipaxos.storage.type=memory");
		this.running.add(joining);

		assertThat(joining.vote("tea")).isEqualTo(2);
		assertThat(numbered.counts()).isEqualTo("{\"tea\":2}");
	}

	@Test
	void anotherInstanceReplacesOneThatStops() {
		List<CompletableFuture<VotesProcess>> starts = IntStream.range(0, 3)
			.mapToObj((instance) -> CompletableFuture.supplyAsync(() -> start(instance)))
			.toList();
		starts.forEach((start) -> this.running.add(start.join()));
		assertThat(this.running.get(0).vote("tea")).isOne();

		VotesProcess successor = start(3);
		this.running.add(successor);
		await().until(() -> successor.counts().contains("tea"));
		this.running.remove(0).close();
		await().untilAsserted(() -> assertThat(successor.output()).contains("where this node votes"));
		this.running.remove(0).kill();

		assertThat(successor.vote("tea")).isEqualTo(2);
		assertThat(successor.output()).as("random numbers say nothing to users")
			.containsPattern("continues in configuration \\d+ of \\{")
			.doesNotContainPattern("continues in configuration \\d+ of \\{\\d{5}");
	}

}
