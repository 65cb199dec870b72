package io.omnipaxos.benchmarks.capacity;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import io.omnipaxos.benchmarks.capacity.CapacityRun.Result;
import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseServer;

import org.springframework.util.FileSystemUtils;

/** Finds how much of each {@link Kind} fits into a heap. */
public final class CapacityBenchmark {

	private static final Map<String, String> COLLECTORS = Map.of("serial", "-XX:+UseSerialGC", "g1", "-XX:+UseG1GC");

	private static final String SECRET = UUID.randomUUID().toString();

	/** DBOS keeps neither queued nor finished workflows in its heap, so few suffice. */
	private static final int FEWER_ON_DBOS = 100;

	private CapacityBenchmark() {
	}

	/**
	 * Takes lists of kinds, heaps and collectors, the length of a value, and a storage.
	 * Or takes {@code table}, a number of workflows, and lists of kinds and libraries.
	 */
	public static void main(String[] arguments) throws IOException, InterruptedException {
		if (arguments.length > 0 && arguments[0].equals("table")) {
			fillTable(arguments);
			return;
		}
		String[] chosen = { "all", "256m,1g", "serial,g1", "1000", "database" };
		System.arraycopy(arguments, 0, chosen, 0, Math.min(arguments.length, chosen.length));
		List<String> names = Stream.of(Kind.values()).map((kind) -> kind.name().toLowerCase(Locale.ROOT)).toList();
		List<String> kinds = chosen[0].equals("all") ? names : choices(chosen[0], names);
		List<String> collectors = choices(chosen[2], COLLECTORS.keySet());
		boolean files = choices(chosen[4], List.of("database", "file")).contains("file");
		System.out.println("| kind | heap | collector | warning at | limit | states, MB | heap used, MB | restart, s |"
				+ " pause, ms | emptied, MB |");
		System.out.println("|---|---|---|--:|--:|--:|--:|--:|--:|--:|");
		for (String heap : chosen[1].split(",", -1)) {
			for (String collector : collectors) {
				for (String kind : kinds) {
					Path directory = Files.createTempDirectory("capacity");
					Result result = measure(
							Kind.valueOf(kind.toUpperCase(Locale.ROOT)), List.of("-Xms" + heap, "-Xmx" + heap,
									COLLECTORS.get(collector), "-Dcharacters=" + Integer.parseInt(chosen[3])),
							files, directory);
					System.out.printf(Locale.ROOT, "| %s | %s | %s | %,d | %,d | %d | %d | %d | %d | %d |%n", kind,
							heap, collector, result.warnedAt(), result.most(), result.size() >> 20, result.heap() >> 20,
							result.restart().toSeconds(), result.pause().toMillis(), result.rest() >> 20);
					// After a failure, the output of the instances stays.
					FileSystemUtils.deleteRecursively(directory);
				}
			}
		}
	}

	private static void fillTable(String[] arguments) throws IOException, InterruptedException {
		String[] chosen = { "table", "1000000", "backlog,sleeping,finished", "omnipaxos,dbos" };
		System.arraycopy(arguments, 0, chosen, 0, Math.min(arguments.length, chosen.length));
		List<String> options = List.of("-Xms256m", "-Xmx256m", "-XX:+UseSerialGC", "-Dcharacters=1000");
		System.out.printf("| library | kind | %s |%n|---|---|%s%n", TableRun.Result.COLUMNS, "--:|".repeat(9));
		for (String library : choices(chosen[3], List.of("omnipaxos", "dbos"))) {
			boolean ours = library.equals("omnipaxos");
			for (String kind : choices(chosen[2], List.of("backlog", "sleeping", "finished"))) {
				if (!ours && kind.equals("sleeping")) {
					// On JDK 17, each sleeper holds one of a fixed number of threads.
					continue;
				}
				Path directory = Files.createTempDirectory("capacity");
				new TableRun(Kind.valueOf(kind.toUpperCase(Locale.ROOT)), ours ? shop(options) : dbos(options),
						directory)
					.run(Integer.parseInt(chosen[1]) / (ours ? 1 : FEWER_ON_DBOS),
							(result) -> System.out.printf("| %s | %s | %s |%n", library, kind, result.cells()));
				FileSystemUtils.deleteRecursively(directory);
			}
		}
	}

	static List<TableRun.Result> measureTable(Kind kind, int workflows, List<String> options, Path directory)
			throws IOException, InterruptedException {
		List<TableRun.Result> results = new ArrayList<>();
		new TableRun(kind, shop(options), directory).run(workflows, results::add);
		return results;
	}

	private static List<String> shop(List<String> options) {
		return with(options, "-cp", System.getProperty("java.class.path"), Shop.class.getName());
	}

	private static List<String> dbos(List<String> options) throws IOException {
		Path target = Path.of("benchmarks/database/target");
		return with(options, "-cp",
				target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve("classpath.txt")),
				"io.omnipaxos.benchmarks.database.DbosShop");
	}

	private static List<String> with(List<String> words, String... more) {
		return Stream.concat(words.stream(), Stream.of(more)).toList();
	}

	private static List<String> choices(String argument, Collection<String> known) {
		List<String> choices = List.of(argument.split(",", -1));
		if (!known.containsAll(choices)) {
			throw new IllegalArgumentException("Choose among %s, and not %s".formatted(known, argument));
		}
		return choices;
	}

	/**
	 * Runs two new instances.
	 * @param options those of their JVMs
	 * @param files whether they have fixed node IDs and their logs in files. A kind that
	 * would rest in the database always has
	 */
	static Result measure(Kind kind, List<String> options, boolean files, Path directory)
			throws IOException, InterruptedException {
		List<String> program = shop(with(options, Instance.FIRST_COMPILER));
		List<Integer> ports = FreePorts.take(3);
		try (DatabaseServer database = DatabaseServer.postgreSql(directory, ports.get(0))) {
			IntFunction<List<String>> settings = (node) -> Stream
				.concat(Stream.of("--spring.datasource.url=" + database.url()),
						(files || kind.rests()) ? inFiles(node, ports, directory)
								: Stream.of("--omnipaxos.cluster.discovery=database",
										"--omnipaxos.storage.jdbc.initialize-schema=always"))
				.toList();
			try (Instance first = new Instance(directory.resolve("1"), ports.get(1), program, settings.apply(1));
					Instance second = new Instance(directory.resolve("2"), ports.get(2), program, settings.apply(2))) {
				return new CapacityRun(kind, first, second).run();
			}
		}
	}

	private static Stream<String> inFiles(int node, List<Integer> ports, Path directory) {
		return Stream
			.of("cluster.nodes=1,2", "server.pid=" + node, "peers.1=http://127.0.0.1:" + ports.get(1),
					"peers.2=http://127.0.0.1:" + ports.get(2), "transport.secret=" + SECRET, "storage.type=file",
					"storage.file.path=" + directory.resolve(node + "/logs"))
			.map((setting) -> "--omnipaxos." + setting);
	}

}
