package io.omnipaxos.benchmarks.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.util.FileSystemUtils;
import org.springframework.util.StringUtils;

/**
 * Measures imports, the catch-up of an empty node, and large entries in the store of the
 * README. Several sizes show whether a time grows faster than its work.
 */
public final class BulkBenchmark {

	private static final int KEYS_FOR_A_LARGE_ENTRY = 1_000;

	private final Path directory;

	private final List<String> jvmOptions;

	private BulkBenchmark(Path directory, List<String> jvmOptions) {
		this.directory = directory;
		this.jvmOptions = jvmOptions;
	}

	/** The arguments are the numbers of keys, and options for the JVMs of the nodes. */
	public static void main(String[] args) throws IOException {
		Path directory = Files.createTempDirectory(
				Files.createDirectories(Path.of("benchmarks/target/clusters").toAbsolutePath()), "bulk-");
		BulkBenchmark benchmark = new BulkBenchmark(directory, Stream.of(args).skip(1).toList());
		System.out.println("| work | size | seconds | longest append ms | fills from a snapshot on each node |");
		System.out.println("|---|--:|--:|--:|--:|");
		for (String keys : StringUtils.commaDelimitedListToStringArray((args.length > 0) ? args[0] : "125000,500000")) {
			benchmark.run(Integer.parseInt(keys));
		}
		FileSystemUtils.deleteRecursively(directory);
	}

	private void run(int keys) throws IOException {
		try (Nodes nodes = start("at-once-" + keys)) {
			write(nodes, "import that does not wait", keys, "/import/%s/false");
		}
		try (Nodes nodes = start("waiting-" + keys)) {
			write(nodes, "import that waits for its table", keys, "/import/%s/true");
			long began = System.nanoTime();
			nodes.restartEmpty(Nodes.SIZE - 1);
			print(nodes, "start and catch-up of an empty node", keys, began, "");
		}
		try (Nodes nodes = start("large-" + keys)) {
			write(nodes, "entries of 1 MB", keys / KEYS_FOR_A_LARGE_ENTRY, "/megabytes/%s");
		}
	}

	private Nodes start(String name) throws IOException {
		Nodes nodes = Nodes.ofStore(this.directory.resolve(name), this.jvmOptions);
		nodes.awaitAnswers("/settle");
		return nodes;
	}

	private static void write(Nodes nodes, String work, int size, String path) {
		long began = System.nanoTime();
		Calls calls = nodes.ask(0, path.formatted(size), Calls.class);
		print(nodes, work, size, began, String.format(Locale.ROOT, "%,.0f", calls.longestNanos() / 1e6));
	}

	/** The work lasts until every node's table has all rows. */
	private static void print(Nodes nodes, String work, int size, long began, String longest) {
		nodes.awaitAnswers("/settle");
		System.out.printf(Locale.ROOT, "| %s | %,d | %.1f | %s | %s |%n", work, size, (System.nanoTime() - began) / 1e9,
				longest,
				IntStream.range(0, Nodes.SIZE).mapToObj((node) -> nodes.ask(node, "/fills", Integer.class)).toList());
	}

}
