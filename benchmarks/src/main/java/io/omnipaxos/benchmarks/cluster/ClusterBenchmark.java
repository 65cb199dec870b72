package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

import io.omnipaxos.benchmarks.system.NodeSettings;
import io.omnipaxos.benchmarks.system.SystemKind;
import joptsimple.OptionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.FileSystemUtils;

/**
 * Loads clusters of processes, one system after the other, and prints a table. The load
 * is generated in the processes of the nodes.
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
			ResultTable table = new ResultTable(new ClusterBenchmark(options).run());
			System.out.println(table.markdown());
			if (options.isWantedByThread()) {
				System.out.println(table.threads());
			}
		}
		catch (OptionException | IllegalArgumentException ex) {
			System.err.println(ex.getMessage());
			System.err.println(BenchmarkOptions.help());
			System.exit(2);
		}
	}

	List<Measurement> run() throws IOException, InterruptedException {
		List<Measurement> measurements = new ArrayList<>();
		for (SystemKind kind : this.options.systems()) {
			if (!kind.isAvailable()) {
				System.err.printf("%s is not installed here%n", kind.title());
				continue;
			}
			for (int size : (kind == SystemKind.PLAIN_INSERTS) ? List.of(1) : this.options.nodes()) {
				measurements.addAll(startAndMeasure(kind, size));
			}
		}
		return measurements;
	}

	/** Handles the failure of a system, so that the results of the others are printed. */
	private List<Measurement> startAndMeasure(SystemKind kind, int size) throws IOException, InterruptedException {
		Path directory = Files.createTempDirectory(this.options.directory(), kind.option() + "-");
		List<String> jvmOptions = new ArrayList<>(this.options.jvmOptions(directory));
		List<Measurement> measurements;
		try (SharedDatabase database = kind.sharesDatabase() ? new SharedDatabase(directory.resolve("postgresql"))
				: null) {
			if (database != null) {
				jvmOptions.add("-D%s=%s".formatted(NodeSettings.SHARED_DATABASE, database.url()));
			}
			try (ClusterProcesses cluster = new ClusterProcesses(kind, size, 0, this.options.delay(), directory,
					jvmOptions)) {
				measurements = measure(kind, cluster);
			}
		}
		catch (IllegalStateException | UncheckedIOException ex) {
			LOGGER.error("{} failed. Its files are kept in {}", kind.title(), directory, ex);
			return List.of();
		}
		if (!this.options.keep()) {
			FileSystemUtils.deleteRecursively(directory);
		}
		return measurements;
	}

	private List<Measurement> measure(SystemKind kind, ClusterProcesses cluster)
			throws IOException, InterruptedException {
		if (!kind.sharesDatabase()) {
			cluster.leader();
		}
		letBeCompiled(kind, cluster);
		letSettle(kind, cluster);
		List<ClusterLoad> loads = loads(cluster);
		for (int round = 1; round <= this.options.rounds(); round++) {
			for (ClusterLoad load : loads) {
				load.run(loaded(kind, cluster), this.options.warmupSeconds(), this.options.seconds());
				System.err.printf("after round %s: %s%n", round, ResultTable.line(load.result(kind)));
			}
		}
		return loads.stream().map((load) -> load.result(kind)).toList();
	}

	/**
	 * Each load runs briefly first, because a JVM discards compiled code when that takes
	 * a branch for the first time. The heaviest ones then get it compiled soonest.
	 */
	private void letBeCompiled(SystemKind kind, ClusterProcesses cluster) throws IOException, InterruptedException {
		int seconds = this.options.compilationSeconds() / this.options.operations().size();
		if (seconds == 0) {
			return;
		}
		for (ClusterLoad load : loads(cluster)) {
			load.run(loaded(kind, cluster), 0, 1);
		}
		for (Operation operation : this.options.operations()) {
			load(cluster, operation, Collections.max(this.options.outstanding())).run(loaded(kind, cluster), 0,
					seconds);
		}
	}

	/** A load that still rises afterwards is reported, as its result may be too low. */
	private void letSettle(SystemKind kind, ClusterProcesses cluster) throws IOException, InterruptedException {
		List<ClusterLoad> loads = loads(cluster);
		for (int round = 1; round <= this.options.settlingRounds(); round++) {
			for (ClusterLoad load : loads) {
				load.run(loaded(kind, cluster), 0, this.options.seconds());
			}
			List<Integer> rising = loads.stream()
				.map((load) -> load.result(kind))
				.filter((result) -> result.rounds().isRising())
				.map((result) -> result.workload().outstanding())
				.toList();
			if (rising.isEmpty()) {
				System.err.printf("%s has settled after %s rounds%n", kind.title(), round);
				return;
			}
			if (round == this.options.settlingRounds()) {
				System.err.printf("%s still rises after %s rounds, with %s callers%n", kind.title(), round, rising);
			}
		}
	}

	private List<ClusterLoad> loads(ClusterProcesses cluster) {
		return this.options.operations()
			.stream()
			.flatMap((operation) -> this.options.outstanding()
				.stream()
				.map((callers) -> load(cluster, operation, callers)))
			.toList();
	}

	private ClusterLoad load(ClusterProcesses cluster, Operation operation, int callers) {
		return new ClusterLoad(cluster, operation,
				new Workload(cluster.nodes().size(), callers, this.options.entryBytes()), this.flushes);
	}

	private List<NodeProcess> loaded(SystemKind kind, ClusterProcesses cluster) throws InterruptedException {
		if (kind.sharesDatabase()) {
			return cluster.nodes();
		}
		List<NodeProcess> leaders = cluster.nodes().stream().filter(NodeProcess::leads).toList();
		if (this.options.isAtAllNodes()) {
			// The worst seconds of a single caller must not depend on which node leads.
			return cluster.nodes().stream().sorted(Comparator.comparing(leaders::contains)).toList();
		}
		return (leaders.size() == 1) ? leaders : List.of(cluster.leader());
	}

}
