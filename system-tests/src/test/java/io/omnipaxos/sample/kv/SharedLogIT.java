package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instances without any setting share a log in their directory. The one that writes it is
 * killed again and again, while clients use all of them.
 */
@Tag("long")
class SharedLogIT {

	private static final long SEED = 49;

	private static final int CLIENTS = 6;

	private static final int SOME_WRITES = 50;

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);

	private final Path directory = SampleCluster.emptyDirectory("shared-log");

	private final LoadBalancer balancer = new LoadBalancer();

	/** In the order of their starts. */
	private final List<SampleNode> running = new ArrayList<>();

	private int started;

	@AfterEach
	void stop() {
		this.running.forEach(SampleNode::close);
	}

	@Test
	void nothingIsLostWhenTheWriterIsKilled() throws IOException {
		start();
		start();
		start();
		KvWorkload workload = new KvWorkload(CLIENTS, this.balancer, SEED);
		try (workload) {
			for (int kill = 0; kill < Effort.times(5); kill++) {
				workload.awaitWrites(SOME_WRITES);
				killWriter();
				workload.awaitWrites(SOME_WRITES);
				Duration pause = workload.longestPause();
				System.out.printf("The writer was killed: clients waited %d ms for a write%n", pause.toMillis());
				assertThat(pause).isLessThan(LONGEST_PAUSE);
				start();
			}
		}
		LogCheck.check(this.balancer.nodes(), workload.history(), 0);
	}

	private void start() {
		int port = FreePorts.take();
		// As if it was started in this directory.
		SampleNode.Site site = new SampleNode.Site("127.0.0.1", port,
				List.of("env", "--chdir=" + this.directory.toAbsolutePath()));
		SampleNode node = new SampleNode(site, this.directory.resolve("instance-%d.log".formatted(++this.started)),
				UnpackedSample.program(),
				List.of("--spring.config.name=none", "--omnipaxos.cluster.discovery=directory",
						"--server.address=127.0.0.1", "--server.port=" + port,
						"--management.endpoints.web.exposure.include=*"));
		this.running.add(node);
		node.start();
		node.awaitHealthy();
		this.balancer.add(node);
	}

	private void killWriter() {
		SampleNode writer = this.running.stream()
			.filter((node) -> node.output().contains("This instance writes the log now"))
			.findFirst()
			.orElse(this.running.get(0));
		this.running.remove(writer);
		this.balancer.remove(writer);
		writer.close();
	}

}
