package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.benchmarks.cluster.DatabaseTable.Row;
import io.omnipaxos.benchmarks.system.NodeSettings;
import io.omnipaxos.benchmarks.system.SystemKind;

import org.springframework.util.FileSystemUtils;

/**
 * Compares instances that share a database with plain inserts into the same server. There
 * is no leader, so the load is spread over all instances, as by a load balancer.
 */
final class DatabaseBenchmark {

	/** Size of the cluster whose queries are counted while it is idle. */
	private static final int IDLE_INSTANCES = 3;

	/** Time in which new instances slow their polling, and report their first queries. */
	private static final Duration SETTLING = Duration.ofSeconds(3);

	private static final Duration IDLE = Duration.ofSeconds(10);

	private final BenchmarkOptions options;

	private final DatabaseTable table = new DatabaseTable();

	DatabaseBenchmark(BenchmarkOptions options) {
		this.options = options;
	}

	/** Measures all rounds. The files are kept after a failure. */
	DatabaseTable run() throws IOException, InterruptedException {
		Path directory = Files.createTempDirectory(Files.createDirectories(this.options.directory()), "database-");
		try (SharedDatabase database = new SharedDatabase(directory.resolve("postgresql"))) {
			for (int round = 1; round <= this.options.rounds(); round++) {
				for (SystemKind kind : this.options.systems().stream().filter(SystemKind::sharesDatabase).toList()) {
					for (int size : (kind == SystemKind.PLAIN_INSERTS) ? List.of(1) : this.options.instances()) {
						measure(kind, size, database, Files.createTempDirectory(directory, kind.option() + "-"));
					}
				}
			}
		}
		if (!this.options.keep()) {
			FileSystemUtils.deleteRecursively(directory);
		}
		return this.table;
	}

	private void measure(SystemKind kind, int size, SharedDatabase database, Path directory)
			throws IOException, InterruptedException {
		database.delayCommits(0);
		database.empty();
		List<String> jvmOptions = new ArrayList<>(this.options.jvmOptions(directory));
		jvmOptions.add("-D%s=%s".formatted(NodeSettings.SHARED_DATABASE, database.url()));
		try (ClusterProcesses cluster = new ClusterProcesses(kind, size, directory, jvmOptions)) {
			if (size == IDLE_INSTANCES) {
				TimeUnit.MILLISECONDS.sleep(SETTLING.toMillis());
				double queries = database.transactionsPerSecond(IDLE);
				this.table.addIdle(size, database.logs(), queries);
			}
			if (this.options.compilationSeconds() > 0) {
				load(cluster, Collections.max(this.options.outstanding()), 0, this.options.compilationSeconds());
			}
			for (int delay : this.options.commitDelays()) {
				database.delayCommits(delay);
				for (int outstanding : this.options.outstanding()) {
					Row row = new Row(kind, new Workload(size, outstanding, this.options.entryBytes()), delay,
							load(cluster, outstanding, this.options.warmupSeconds(), this.options.seconds()));
					this.table.add(row);
					System.err.println(this.table.line(row));
				}
			}
		}
	}

	/** Returns a sample of each instance that has had a share of the appends. */
	private List<Sample> load(ClusterProcesses cluster, int outstanding, int warmupSeconds, int seconds) {
		List<NodeProcess> loaded = cluster.nodes().stream().limit(outstanding).toList();
		for (int i = 0; i < loaded.size(); i++) {
			int share = (outstanding + i) / loaded.size();
			loaded.get(i)
				.order("%s %s %s %s %s".formatted(Protocol.RUN, share, this.options.entryBytes(), warmupSeconds,
						seconds));
		}
		List<Sample> samples = new ArrayList<>();
		for (NodeProcess node : loaded) {
			node.await(Protocol.MEASURING, warmupSeconds);
			node.await(Protocol.MEASURED, seconds);
			samples.add(Sample.parse(node.await(Protocol.RESULT)));
		}
		return samples;
	}

}
