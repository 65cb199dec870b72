package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import io.omnipaxos.benchmarks.system.SystemKind;
import joptsimple.OptionParser;
import joptsimple.OptionSet;
import joptsimple.OptionSpec;
import joptsimple.util.EnumConverter;

/** The command line options. */
final class BenchmarkOptions {

	private static final OptionParser PARSER = new OptionParser();

	private static final OptionSpec<String> SYSTEMS = PARSER
		.accepts("systems",
				"Systems to measure, in this order; by default all that suit the other options: "
						+ Arrays.stream(SystemKind.values()).map(SystemKind::option).collect(Collectors.joining(", ")))
		.withRequiredArg()
		.withValuesSeparatedBy(',');

	private static final OptionSpec<Integer> OUTSTANDING = numbers("outstanding", "Concurrent appends", 1, 64, 1024);

	private static final OptionSpec<Operation> OPERATIONS = PARSER
		.accepts("operations", "What to measure: write, read (linearizable), or both")
		.withRequiredArg()
		.withValuesConvertedBy(new EnumConverter<>(Operation.class) {
		})
		.withValuesSeparatedBy(',')
		.defaultsTo(Operation.WRITE);

	private static final OptionSpec<Void> ALL_NODES = PARSER.accepts("all-nodes",
			"Spread the load over all nodes, instead of giving it to the leader");

	private static final OptionSpec<Integer> DELAY = number("delay",
			"Milliseconds by which messages between nodes are delayed, each way", 0);

	private static final OptionSpec<Integer> SECONDS = number("seconds", "Seconds to measure each load in a round", 10);

	private static final OptionSpec<Integer> COMPILATION = number("compilation",
			"Seconds of load on new processes before everything else, so that their code is compiled", 20);

	private static final OptionSpec<Integer> SETTLE = number("settle",
			"Further rounds, at most, that are not measured: they end when the rates no longer rise", 0);

	private static final OptionSpec<Integer> WARMUP = number("warmup", "Seconds to warm up before each measurement", 5);

	private static final OptionSpec<Integer> ROUNDS = number("rounds",
			"Rounds of all loads, which follow each other in the same processes", 3);

	private static final OptionSpec<Integer> ENTRY_BYTES = number("entry-bytes", "Size of an entry in bytes", 128);

	private static final OptionSpec<Integer> NODES = numbers("nodes", "Sizes of the clusters", 3);

	private static final OptionSpec<String> DIRECTORY = PARSER
		.accepts("directory", "Directory for the nodes' data, on the disk to be measured")
		.withRequiredArg()
		.defaultsTo("benchmarks/target/clusters");

	private static final OptionSpec<String> JVM = PARSER.accepts("jvm", "Options of each node's JVM")
		.withRequiredArg()
		.defaultsTo("-Xms1g -Xmx1g");

	private static final OptionSpec<Void> PROFILE = PARSER.accepts("profile",
			"Record each node with JDK Flight Recorder; the recordings stay with its files");

	private static final OptionSpec<Void> THREADS = PARSER.accepts("threads",
			"Print a second table with the processor time of each thread per entry (Linux)");

	private static final OptionSpec<Void> KEEP = PARSER.accepts("keep", "Keep the nodes' files");

	private static final OptionSpec<Void> HELP = PARSER.accepts("help", "Show this help").forHelp();

	private final OptionSet set;

	private BenchmarkOptions(OptionSet set) {
		this.set = set;
	}

	static BenchmarkOptions parse(String[] args) {
		BenchmarkOptions options = new BenchmarkOptions(PARSER.parse(args));
		if (options.delay().isNegative()) {
			throw new IllegalArgumentException("--delay must not be negative");
		}
		if (options.seconds() < 1 || options.rounds() < 1) {
			throw new IllegalArgumentException("--seconds and --rounds must be at least 1");
		}
		for (SystemKind kind : options.systems()) {
			if (!options.suit(kind)) {
				throw new IllegalArgumentException("%s is not set up for these options. Use one of %s"
					.formatted(kind.option(), options.suitable().stream().map(SystemKind::option).toList()));
			}
		}
		return options;
	}

	private boolean suit(SystemKind kind) {
		return (kind.servesAtAllNodes() || (!isAtAllNodes() && delay().isZero()))
				&& (kind.reads() || !operations().contains(Operation.READ));
	}

	private List<SystemKind> suitable() {
		return Arrays.stream(SystemKind.values()).filter(this::suit).toList();
	}

	static String help() {
		StringWriter text = new StringWriter();
		try {
			PARSER.printHelpOn(text);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return text.toString();
	}

	private static OptionSpec<Integer> number(String name, String description, int byDefault) {
		return PARSER.accepts(name, description).withRequiredArg().ofType(Integer.class).defaultsTo(byDefault);
	}

	private static OptionSpec<Integer> numbers(String name, String description, Integer... byDefault) {
		return PARSER.accepts(name, description)
			.withRequiredArg()
			.ofType(Integer.class)
			.withValuesSeparatedBy(',')
			.defaultsTo(byDefault);
	}

	boolean isHelpWanted() {
		return this.set.has(HELP);
	}

	List<SystemKind> systems() {
		return this.set.has(SYSTEMS) ? this.set.valuesOf(SYSTEMS).stream().map(SystemKind::of).toList() : suitable();
	}

	List<Operation> operations() {
		return this.set.valuesOf(OPERATIONS);
	}

	boolean isAtAllNodes() {
		return this.set.has(ALL_NODES);
	}

	/** Returns the time that a message takes from one node to another. */
	Duration delay() {
		return Duration.ofMillis(this.set.valueOf(DELAY));
	}

	List<Integer> outstanding() {
		return this.set.valuesOf(OUTSTANDING);
	}

	int seconds() {
		return this.set.valueOf(SECONDS);
	}

	int compilationSeconds() {
		return this.set.valueOf(COMPILATION);
	}

	int settlingRounds() {
		return this.set.valueOf(SETTLE);
	}

	int warmupSeconds() {
		return this.set.valueOf(WARMUP);
	}

	int rounds() {
		return this.set.valueOf(ROUNDS);
	}

	int entryBytes() {
		return this.set.valueOf(ENTRY_BYTES);
	}

	List<Integer> nodes() {
		return this.set.valuesOf(NODES);
	}

	Path directory() {
		return Path.of(this.set.valueOf(DIRECTORY)).toAbsolutePath();
	}

	boolean isWantedByThread() {
		return this.set.has(THREADS);
	}

	boolean keep() {
		return this.set.has(KEEP) || this.set.has(PROFILE);
	}

	/** Returns the options of each node's JVM; {@code %s} is replaced by its pid. */
	List<String> jvmOptions(Path clusterDirectory) {
		List<String> options = new ArrayList<>(List.of(this.set.valueOf(JVM).split(" ")));
		if (this.set.has(PROFILE)) {
			// The output of these options at the start would be read as an answer of the
			// node.
			options.add("-Xlog:jfr+startup=off");
			options.add("-XX:StartFlightRecording=settings=profile,dumponexit=true,filename="
					+ clusterDirectory.resolve("node-%s.jfr"));
		}
		options.addAll(SystemKind.JVM_OPTIONS);
		return options;
	}

}
