package io.omnipaxos.storage.tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.node.MemberChange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.storage.tool.TextCluster.ORDERS;
import static io.omnipaxos.storage.tool.TextCluster.PATIENCE;
import static io.omnipaxos.storage.tool.TextCluster.PRICES;
import static io.omnipaxos.storage.tool.TextCluster.UNUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** Three nodes have run. Node 1 has missed the last order. */
@Tag("full")
class RecoveryTests {

	private final TypedTool tool = new TypedTool();

	@TempDir
	private Path directory;

	private TextCluster cluster;

	@BeforeEach
	void run() {
		this.cluster = new TextCluster(this.directory, ClusterConfig.of(1, 1, 2, 3)).start(1, 2, 3);
		this.cluster.append(1, ORDERS, "a");
		this.cluster.append(1, PRICES, "1");
		assertThat(this.cluster.read(2, ORDERS) + this.cluster.read(2, PRICES)).isEqualTo("a1");
		assertThat(this.cluster.node(2).log(ORDERS).snapshot(true)).succeedsWithin(PATIENCE);
		this.cluster.stop();
		this.cluster.start(2, 3).append(3, ORDERS, "b");
		// Without a later write, the disk may not say that this order is decided.
		assertThat(this.cluster.node(3).log(ORDERS).snapshot(true)).succeedsWithin(PATIENCE);
		this.cluster.stop();
	}

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void aMajorityLosesNothingAndNewNodesJoin() throws IOException {
		this.tool.succeeds("recover", putAside(1), this.cluster.place(2), this.cluster.place(1));

		assertThat(this.tool.output()).contains("Nothing is lost", "Start node n1 of cluster shop")
			.doesNotContain("may be lost");
		assertThatExceptionOfType(StorageIdentityException.class).isThrownBy(() -> this.cluster.start(2));
		putAside(2);
		this.cluster.start(1).append(1, ORDERS, "c");
		this.cluster.start(2, 3);
		assertThat(this.cluster.node(1).changeMembers(MemberChange.adding(2, 3), PATIENCE)).succeedsWithin(PATIENCE);
		this.cluster.append(2, UNUSED, "x");
		assertThat(List.of(everythingAt(1), everythingAt(2), everythingAt(3))).containsOnly("abc 1 x");
	}

	@Test
	void aMinorityNeedsConsentAndStopsADiskThatReturnsWithMore() throws IOException {
		String last = putAside(1);
		this.tool.refuses("add --alone", "recover", last, this.cluster.place(1));
		assertThat(this.tool.output()).contains("Later writes may be lost: these are only 1 of the 2 storages");
		assertThat(this.directory.resolve("1")).doesNotExist();

		this.tool.succeeds("recover", last, this.cluster.place(1), "--alone");

		putAside(2);
		this.cluster.start(1, 2).append(1, ORDERS, "c");
		assertThat(this.cluster.node(1).changeMembers(MemberChange.adding(2), PATIENCE)).succeedsWithin(PATIENCE);
		this.cluster.start(3);
		await().atMost(PATIENCE)
			.until(() -> this.cluster.node(3).failure(ORDERS.name()) instanceof LogDivergedException);
		assertThat(everythingAt(2)).isEqualTo("ac 1 ");
	}

	private String everythingAt(long node) {
		return String.join(" ", Stream.of(ORDERS, PRICES, UNUSED).map((log) -> this.cluster.read(node, log)).toList());
	}

	private String putAside(long node) throws IOException {
		return "file:" + Files.move(this.directory.resolve(Long.toString(node)), this.directory.resolve("old-" + node));
	}

}
