package io.omnipaxos.released;

import java.io.File;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every later release has to read the data of earlier ones. The programs that have
 * written them check that, compiled against today's modules. See
 * {@code released/README.md} in the resources.
 */
@Tag("full")
@EnabledIf(value = "hasFaketime", disabledReason = "needs faketime")
class ReleasedStorageTests {

	private static final long PATIENCE_SECONDS = 120;

	/** The sample's {@code application.yml} is on the class path. */
	private static final String NO_SETTINGS = "-Dspring.config.name=none";

	/**
	 * The programs start shortly after the newest data were written. Otherwise,
	 * retentions would expire, a node would distrust its clock after a year, and a mark
	 * of repair would expire after ten minutes.
	 */
	private static final String NOW = "2027-01-03 12:00 UTC";

	private static final String PROGRAMS = "released";

	/** Its program has the same name as another one. */
	private static final String MODES = "released/modes";

	@TempDir
	private static Path classes;

	@TempDir
	private Path directory;

	@BeforeAll
	static void compileThePrograms() throws Exception {
		for (String sources : List.of(PROGRAMS, MODES)) {
			List<String> arguments = new ArrayList<>(List.of("-parameters", "-proc:none", "-encoding", "UTF-8", "-d",
					classesOf(sources).toString(), "-cp", classPath(sources, "session", "bucket4j")));
			// The build does not delete the copy of a resource that has been removed.
			try (Stream<Path> files = Files.list(Path.of("src/test/resources", sources))) {
				files.map(Path::toString).filter((file) -> file.endsWith(".java")).forEach(arguments::add);
			}
			StringWriter messages = new StringWriter();
			PrintWriter out = new PrintWriter(messages);

			int status = ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments.toArray(String[]::new));

			assertThat(status).as("Port the programs to today's API:%n%s", messages).isZero();
		}
	}

	@Test
	void whatTheFirstReleaseStoredIsReadWholeByTheProgramThatStoredIt() throws Exception {
		assertThat(open("released/kept.zip", "Written")).contains("H2: 201 entries, all as they were",
				"RocksDB: 201 entries, all as they were");
	}

	/** The data contain files, states, and a member that has replaced another. */
	@Test
	void whatTheSecondReleaseStoredIsReadWholeByTheProgramThatStoredIt() throws Exception {
		assertThat(open("released/kept-2.zip", "WrittenTwo"))
			.filteredOn((line) -> line.endsWith(" entries and a state, all as they were"))
			.extracting((line) -> line.substring(0, line.indexOf(':')))
			.containsExactly("files", "h2", "rocks");
	}

	/**
	 * The data contain events that an effect has not handled yet, a due command, and
	 * locks.
	 */
	@Test
	void whatTheThirdReleaseStoredIsCompletedByTheProgramThatStoredIt() throws Exception {
		assertThat(open("released/kept-3.zip", "WrittenThree"))
			.filteredOn((line) -> line.endsWith(" and locks, all as they were"))
			.extracting((line) -> line.substring(0, line.indexOf(':')))
			.containsExactly("files", "h2", "rocks");
	}

	/**
	 * The data are the directory of an application without settings, with durable methods
	 * in each state.
	 */
	@Test
	void whatTheFourthReleaseStoredIsCompletedByTheProgramThatStoredIt() throws Exception {
		assertThat(open("released/kept-4.zip", "fourth.WrittenFour"))
			.contains("shared directory: a state, works and locks, all as they were");
	}

	/**
	 * The data are workflows with numbers of every class, messages and children, in a
	 * snapshot and in the commands after it.
	 */
	@Test
	void whatTheFifthReleaseStoredIsCompletedByTheProgramThatStoredIt() throws Exception {
		assertThat(open("released/kept-5.zip", "fifth.WrittenFive"))
			.contains("workflows with values, messages and children, all as they were");
	}

	/**
	 * The data are the tables of the mode {@code database}, the disk of an instance that
	 * was found by discovery, and a backup.
	 */
	@Test
	void whatTheFifthReleaseStoredInEachModeIsCompletedByTheProgramThatStoredIt() throws Exception {
		assertThat(run("released/kept-5-modes.zip", classPath(MODES), "fifth.WrittenFive", this.directory.toString()))
			.filteredOn((line) -> line.endsWith(": a state, workflows and locks, all as they were"))
			.extracting((line) -> line.substring(0, line.indexOf(':')))
			.containsExactly("database", "disk", "backup");
	}

	/**
	 * The data are sessions, buckets, sagas, and workflows that queue for a key, have
	 * restarted, or wait for the first of two answers.
	 */
	@Test
	void whatTheSixthReleaseStoredIsCompletedByTheProgramThatStoredIt() throws Exception {
		assertThat(open("released/kept-6.zip", "sixth.WrittenSix", "session", "bucket4j"))
			.filteredOn((line) -> line.endsWith(": sessions, buckets and workflows, all as they were"))
			.extracting((line) -> line.substring(0, line.indexOf(':')))
			.containsExactly("database", "directory");
	}

	@Test
	void schedulesOfTheSixthReleaseContinueAfterTheirLastTurns() throws Exception {
		assertThat(open("released/kept-6-schedules.zip", "schedules.WrittenSchedules"))
			.contains("turns of 2025: [close 2025-01-03, report 2025-01-03]");
	}

	/**
	 * The data are jobs, queues, and workflows that have left the heap for their table.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "database", "backup", "directory" })
	void whatTheSeventhReleaseStoredIsCompletedByTheProgramThatStoredIt(String place) throws Exception {
		assertThat(run("released/kept-7.zip", classPath(PROGRAMS), "seventh.WrittenSeven", place))
			.contains(place + ": jobs, queues and workflows, all as they were");
	}

	/**
	 * The data are jobs and queues at both format levels, and a plain log on H2.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "database", "backup", "seven", "raised", "directory", "log" })
	void whatTheEighthReleaseStoredIsCompletedByTheProgramThatStoredIt(String place) throws Exception {
		assertThat(run("released/kept-8.zip", classPath(PROGRAMS), "eighth.WrittenEight", place))
			.anyMatch((line) -> line.startsWith(place + ": ") && line.endsWith(", all as they were"));
	}

	/** The data are logs with retentions, positions of watches, and journals of H2. */
	@ParameterizedTest
	@ValueSource(strings = { "node", "backup", "restored", "files", "database", "journal" })
	void whatTheNinthReleaseStoredIsCompletedByTheProgramThatStoredIt(String place) throws Exception {
		assertThat(run("released/kept-9.zip", classPath(PROGRAMS), "ninth.WrittenNine", place))
			.contains(place + ": entries, retention and positions, all as they were");
	}

	/**
	 * The data are named tables, scheduled backups, marks of repair, positions of events,
	 * and the journals of killed nodes.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "killed", "backup", "repair", "database" })
	void whatTheTenthReleaseStoredIsCompletedByTheProgramThatStoredIt(String place) throws Exception {
		assertThat(run("released/kept-10.zip", classPath(PROGRAMS), "tenth.WrittenTen", place))
			.contains(place + ": entries, events and positions, all as they were");
	}

	static boolean hasFaketime() {
		return Stream.of(System.getenv("PATH").split(File.pathSeparator))
			.anyMatch((directory) -> Files.isExecutable(Path.of(directory, "faketime")));
	}

	private List<String> open(String storages, String program, String... starters) throws Exception {
		return run(storages, classPath(PROGRAMS, starters), program, this.directory.toString());
	}

	private List<String> run(String storages, String classPath, String program, String place) throws Exception {
		unpack(storages);
		Path output = this.directory.resolve("output");
		List<String> ports = FreePorts.take(3).stream().map(String::valueOf).toList();

		ProcessBuilder builder = new ProcessBuilder("faketime", "-m", "--exclude-monotonic", NOW,
				Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
				"-XX:+UseSerialGC", "-Xmx256m", NO_SETTINGS, "-Dport=" + ports.getFirst(),
				"-Dports=" + String.join(",", ports), "-cp", classPath, program, "open", place)
			.directory(this.directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile());
		// With this workaround of faketime, the timed waits of a JVM return at once.
		builder.environment().put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
		Process process = builder.start();
		try {
			boolean ended = process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
			assertThat(ended).as("it ends, and has printed:%n%s", Files.readString(output)).isTrue();
		}
		finally {
			process.descendants().forEach(ProcessHandle::destroyForcibly);
			process.destroyForcibly();
		}

		List<String> lines = Files.readAllLines(output);
		assertThat(process.exitValue()).as(String.join("\n", lines)).isZero();
		return lines;
	}

	/** On the class path of the tests, a starter would be part of every application. */
	private static String classPath(String sources, String... starters) throws Exception {
		StringJoiner path = new StringJoiner(File.pathSeparator).add(classesOf(sources).toString());
		for (String starter : starters) {
			path.add(Path.of("../modules/omnipaxos-spring-boot-starter-" + starter, "target/classes")
				.toRealPath()
				.toString());
		}
		return path.add(System.getProperty("java.class.path")).toString();
	}

	private static Path classesOf(String sources) {
		return classes.resolve(Path.of(sources).getFileName());
	}

	private void unpack(String resource) throws Exception {
		try (InputStream in = Files.newInputStream(resource(resource)); ZipInputStream zip = new ZipInputStream(in)) {
			for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
				Path file = this.directory.resolve(entry.getName());
				if (entry.isDirectory()) {
					Files.createDirectories(file);
				}
				else {
					Files.createDirectories(file.getParent());
					Files.copy(zip, file);
				}
			}
		}
	}

	private static Path resource(String name) throws Exception {
		return Path.of(Objects.requireNonNull(ReleasedStorageTests.class.getClassLoader().getResource(name)).toURI());
	}

}
