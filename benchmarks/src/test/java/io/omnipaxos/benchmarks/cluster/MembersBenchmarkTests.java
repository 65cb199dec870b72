package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.benchmarks.system.SystemKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that nodes are replaced, but not how long that takes. */
@Tag("long")
class MembersBenchmarkTests {

	@TempDir
	private Path directory;

	@Test
	void replacesTheLeaderWhileAppendsGoOn() throws IOException, InterruptedException {
		List<String> jvm = List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
		try (ClusterProcesses cluster = new ClusterProcesses(SystemKind.OMNIPAXOS_FILE, 3, 1, this.directory, jvm)) {
			NodeProcess leader = cluster.leader();
			MembersBenchmark benchmark = new MembersBenchmark(SystemKind.OMNIPAXOS_FILE, cluster, this.directory, 100,
					1);

			Replacement replacement = benchmark.replace("the leader", leader, true, 0);

			assertThat(cluster.nodes()).hasSize(3).doesNotContain(leader);
			assertThat(replacement.latencies().getTotalCount()).isPositive();
			assertThat(replacement.failures()).isZero();
			assertThat(replacement.line()).startsWith("| OmniPaxos, files | the leader | 100 |");
		}
	}

}
