package io.omnipaxos.benchmarks.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.omnipaxos.benchmarks.cluster.DelayingRelay;
import io.omnipaxos.test.FreePorts;

/**
 * Compares three instances in the mode {@code database} with three that use another
 * library. The libraries take turns, each with new processes and a new PostgreSQL.
 */
public final class LibrariesBenchmark {

	private final Options options;

	/** The lines of each row, one for each library. */
	private final Map<Row, String> lines = new EnumMap<>(Row.class);

	private LibrariesBenchmark(Options options) {
		this.options = options;
	}

	public static void main(String[] arguments) throws IOException, InterruptedException {
		if (List.of(arguments).contains("--help")) {
			System.out.println(Options.USAGE);
			return;
		}
		Options options;
		try {
			options = Options.parse(arguments);
		}
		catch (IllegalArgumentException ex) {
			System.err.printf("%s.%n%s%n", ex.getMessage(), Options.USAGE);
			System.exit(2);
			return;
		}
		LibrariesBenchmark benchmark = new LibrariesBenchmark(options);
		for (Library library : options.libraries()) {
			for (List<Row> rows : bySettings(options.rowsOf(library))) {
				benchmark.measure(library, rows);
			}
		}
		benchmark.print(Measurement.RATES, false);
		benchmark.print(Measurement.STARTS, true);
	}

	/** Rows with other settings need other processes. */
	private static Collection<List<Row>> bySettings(List<Row> rows) {
		return rows.stream()
			.collect(Collectors.groupingBy(Row::concurrency, LinkedHashMap::new, Collectors.toList()))
			.values();
	}

	private void measure(Library library, List<Row> rows) throws IOException, InterruptedException {
		int port = port(0);
		int relayPort = port(1);
		Path board = Files.createTempFile("board", null);
		DelayingRelay relay = new DelayingRelay(relayPort, port, Duration.ofMillis(this.options.delay()));
		try (relay; CountingDatabase database = CountingDatabase.start(port); Instances instances = new Instances()) {
			library.createTables(database.jdbc());
			Measurement measurement = new Measurement(this.options, database, instances, new Board(board));
			String url = database.url().replace(":" + port, ":" + ((this.options.delay() > 0) ? relayPort : port));
			instances.start(library, rows.get(0), url, board, this.options.jvm());
			for (Row row : rows) {
				int laterWarmUp = row.timesStarts() ? 0 : this.options.seconds();
				String line = "| %s | %s | %s |%n".formatted(Options.word(row), Options.word(library),
						measurement.of(row, (row == rows.get(0)) ? this.options.warmUp() : laterWarmUp));
				System.err.print(line);
				this.lines.merge(row, line, String::concat);
			}
		}
		finally {
			Files.delete(board);
		}
	}

	private int port(int offset) {
		return (this.options.port() > 0) ? this.options.port() + offset : FreePorts.take();
	}

	private void print(String head, boolean starts) {
		List<Row> rows = this.lines.keySet().stream().filter((row) -> row.timesStarts() == starts).toList();
		if (!rows.isEmpty()) {
			System.out.printf("%n%s%n", head);
			rows.forEach((row) -> System.out.print(this.lines.get(row)));
		}
	}

}
