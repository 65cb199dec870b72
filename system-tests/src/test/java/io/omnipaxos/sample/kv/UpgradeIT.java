package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.released.NeedsPreviousRelease;
import io.omnipaxos.support.internal.format.FormatLevels;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A cluster of the previous release is upgraded node by node while clients use all of its
 * nodes, and reverted. After a second upgrade, its format level is raised.
 */
@NeedsPreviousRelease
class UpgradeIT {

	private static final long SEED = 45;

	private static final int SOME = 50;

	/**
	 * Nodes 1 and 3 keep their logs in databases, and node 2 in files. Without logs in a
	 * database, the starter leaves H2's shutdown hook alone, which could then close the
	 * database during a commit of the projection.
	 */
	private static final String[] BOTH_STORAGES = { "--type.1=jdbc", "--type.2=file", "--type.3=jdbc",
			"--omnipaxos.storage.type=${type.${node}}", "--omnipaxos.storage.file.path=${kv.data-dir}/logs",
			"--spring.datasource.url=jdbc:h2:file:${kv.data-dir}/node-${node}${options.${node}:}",
			"--options.2=;DB_CLOSE_ON_EXIT=FALSE" };

	@Test
	@Tag("full")
	void aClusterIsUpgradedTakenBackAndUpgradedAgain() throws IOException {
		List<String> raising = Stream
			.concat(UnpackedSample.program().stream(),
					Stream.of("--%s=%s".formatted(FormatLevel.PROPERTY, FormatLevels.NEWEST)))
			.toList();
		rollOut("upgrade-and-back", List.of(UnpackedSample.program(), UnpackedSample.previous(), raising));
	}

	private static void rollOut(String name, List<List<String>> versions) throws IOException {
		try (SampleCluster cluster = new SampleCluster(name, BOTH_STORAGES)) {
			start(cluster, UnpackedSample.previous());
			KvWorkload clients = new KvWorkload(cluster.nodes(), SEED);
			Reservations orders = new Reservations(cluster, "book");
			Sellers sellers = new Sellers(cluster.nodes(), "pen");
			try (clients; orders; sellers) {
				for (List<String> version : versions) {
					for (SampleNode node : cluster.nodes()) {
						restart(node, version, clients);
						node.client().snapshot("inventory").ok();
					}
				}
			}
			check(cluster, clients);
			orders.check();
			sellers.check(cluster.nodes());
			checkNoWayBack(cluster);
		}
	}

	private static void checkNoWayBack(SampleCluster cluster) {
		for (SampleNode node : cluster.nodes()) {
			await().until(() -> node.client().get("actuator/omnipaxos").ok().body().at("/format/level").asInt(0),
					(level) -> level == FormatLevels.NEWEST);
		}
		for (SampleNode node : cluster.nodes().subList(0, 2)) {
			node.stop();
			node.become(UnpackedSample.previous());
			node.start();
			assertThat(node.awaitExit()).isNotZero();
			assertThat(node.output()).containsAnyOf("format level 11: start a later release", "is in format 2");
		}
	}

	private static void start(SampleCluster cluster, List<String> version) {
		cluster.nodes().forEach((node) -> node.become(version));
		cluster.start();
	}

	/** Each version has to write at its own node, and read what others wrote. */
	private static void restart(SampleNode node, List<String> version, KvWorkload clients) {
		node.stop();
		node.become(version);
		node.start();
		node.awaitHealthy();
		clients.awaitWrites(SOME);
	}

	private static void check(SampleCluster cluster, KvWorkload clients) throws IOException {
		System.out.println("During the upgrade: " + clients.outcomes());
		LogCheck.check(cluster, clients.history(), 0);
		assertThat(cluster.nodes()).allSatisfy((node) -> assertThat(node.output()).doesNotContain("ERROR"));
	}

}
