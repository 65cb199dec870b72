package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.omnipaxos.benchmarks.system.SystemKind;
import joptsimple.OptionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.FileSystemUtils;

/**
 * Loads clusters of three processes, one system after the other, in several rounds, and
 * prints a table. The load is generated in the processes of the nodes. Systems that share
 * a database get a second table, from {@link DatabaseBenchmark}.
 */
public final class ClusterBenchmark {

	private static final Logger LOGGER = LoggerFactory.getLogger(ClusterBenchmark.class);

	private final BenchmarkOptions options;

	private final DiskFlushes flushes;

	ClusterBenchmark(BenchmarkOptions options) throws IOException {
		this.options = options;
		Files.createDirectories(options.directory());
		this.flushes = new DiskFlushes(options.directory());
	}

	/** Runs the benchmark with the given options. */
	public static void main(String[] args) throws IOException, InterruptedException {
		try {
			BenchmarkOptions options = BenchmarkOptions.parse(args);
			if (options.isHelpWanted()) {
				System.out.println(BenchmarkOptions.help());
				return;
			}
			if (!options.systems().stream().allMatch((kind) -> kind.sharesDatabase() && kind.isAvailable())) {
				ResultTable table = new ResultTable(new ClusterBenchmark(options).run());
				System.out.println(table.markdown());
				if (options.isWantedByThread()) {
					System.out.println(table.threads());
				}
			}
			if (options.systems().stream().anyMatch((kind) -> kind.sharesDatabase() && kind.isAvailable())) {
				System.out.println(new DatabaseBenchmark(options).run().markdown());
			}
		}
		catch (OptionException | IllegalArgumentException ex) {
			System.err.println(ex.getMessage());
			System.err.println(BenchmarkOptions.help());
			System.exit(2);
		}
	}

	/** Measures all systems with a leader, in all rounds. */
	List<Measurement> run() throws IOException, InterruptedException {
		List<Measurement> measurements = new ArrayList<>();
		for (int round = 1; round <= this.options.rounds(); round++) {
			for (SystemKind kind : this.options.systems()) {
				if (!kind.isAvailable()) {
					System.err.printf("%s is not installed here%n", kind.title());
				}
				else if (!kind.sharesDatabase()) {
					measure(kind, round, measurements);
				}
			}
		}
		return measurements;
	}

	/** Handles the failure of a system, so that the results of the others are printed. */
	private void measure(SystemKind kind, int round, List<Measurement> measurements)
			throws IOException, InterruptedException {
		Path directory = Files.createTempDirectory(this.options.directory(), kind.option() + "-");
		List<String> jvmOptions = this.options.jvmOptions(directory);
		try (ClusterProcesses cluster = new ClusterProcesses(kind, this.options.nodes(), 0, this.options.delay(),
				directory, jvmOptions)) {
			NodeProcess leader = cluster.leader();
			letBeCompiled(kind, cluster, leader);
			for (Operation operation : this.options.operations()) {
				for (int outstanding : this.options.outstanding()) {
					leader = leader.leads() ? leader : cluster.leader();
					Measurement measurement = new ClusterLoad(cluster, loaded(cluster, leader), this.flushes).measure(
							kind, operation, workload(outstanding), this.options.warmupSeconds(),
							this.options.seconds());
					boolean counts = leader.leads();
					if (counts) {
						measurements.add(measurement);
					}
					System.err.printf("round %s%s: %s%n", round,
							counts ? "" : ", not counted, because the leader has changed",
							ResultTable.line(measurement));
				}
			}
		}
		catch (IllegalStateException | UncheckedIOException ex) {
			LOGGER.error("{} failed. Its files are kept in {}", kind.title(), directory, ex);
			return;
		}
		if (!this.options.keep()) {
			FileSystemUtils.deleteRecursively(directory);
		}
	}

	private void letBeCompiled(SystemKind kind, ClusterProcesses cluster, NodeProcess leader) throws IOException {
		int seconds = this.options.compilationSeconds() / this.options.operations().size();
		if (seconds == 0) {
			return;
		}
		Workload heaviest = workload(Collections.max(this.options.outstanding()));
		for (Operation operation : this.options.operations()) {
			new ClusterLoad(cluster, loaded(cluster, leader), this.flushes).measure(kind, operation, heaviest, 0,
					seconds);
		}
	}

	private List<NodeProcess> loaded(ClusterProcesses cluster, NodeProcess leader) {
		return this.options.isAtAllNodes() ? cluster.nodes() : List.of(leader);
	}

	private Workload workload(int outstanding) {
		return new Workload(this.options.nodes(), outstanding, this.options.entryBytes());
	}

}
