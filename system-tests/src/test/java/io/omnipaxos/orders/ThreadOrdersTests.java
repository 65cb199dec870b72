package io.omnipaxos.orders;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets {@link Fray} choose the order of threads. Each {@link Scenario} passes on our
 * classes, and fails on a copy with a {@link Race}, which shows that it can find one.
 */
@Tag("long")
@Isolated("The number of orders depends on the processor's time")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "needs Linux on x86-64")
class ThreadOrdersTests {

	private static final Path SOURCES = Path.of("src/test/resources/orders").toAbsolutePath();

	private static final Path WORK = Path.of("target/orders").toAbsolutePath();

	/** The search ends when it finds the race, which mostly takes seconds. */
	private static final Duration SEARCH = Duration.ofMinutes(5);

	/** Without Spring Boot, Logback would print every debug line. */
	private static final String LIBRARIES = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
		.filter((entry) -> !entry.contains("logback"))
		.collect(Collectors.joining(File.pathSeparator));

	private static Fray fray;

	@BeforeAll
	static void install() throws Exception {
		fray = Fray.install(Path.of(System.getProperty("java.home")), SOURCES.resolve("pom.xml"),
				Files.createDirectories(WORK));
		try (Stream<Path> files = Files.list(SOURCES)) {
			compile(files.filter((file) -> file.toString().endsWith(".java")).toList(), emptied("scenarios"));
		}
	}

	@ParameterizedTest
	@EnumSource
	void noOrderFails(Scenario scenario) throws Exception {
		String report = explore(scenario, Effort.seconds(15), emptied("real/" + scenario));

		assertThat(report).doesNotContain("Error found").contains("Run finished");
	}

	@ParameterizedTest
	@EnumSource
	void aPlantedRaceIsFound(Race race) throws Exception {
		Path directory = emptied("planted/" + race);
		compile(List.of(race.plantIn(directory)), directory);

		assertThat(explore(race.scenario, SEARCH, directory)).contains("Error found").containsPattern(race.symptom);
	}

	/** The classes in the directory take precedence over ours. */
	private static String explore(Scenario scenario, Duration time, Path directory) throws Exception {
		String classPath = String.join(File.pathSeparator, directory + "/", WORK.resolve("scenarios") + "/", LIBRARIES);
		String report = fray.explore(scenario.mainClass, scenario.name(), classPath, time, directory);
		report.lines()
			.filter((line) -> line.contains("Run finished") || line.contains("Error found"))
			.forEach((line) -> System.out.println(WORK.relativize(directory) + ": " + line));
		return report;
	}

	private static void compile(List<Path> sources, Path directory) {
		String[] arguments = Stream
			.concat(Stream.of("-proc:none", "-cp", LIBRARIES, "-d", directory.toString()),
					sources.stream().map(Path::toString))
			.toArray(String[]::new);
		ByteArrayOutputStream errors = new ByteArrayOutputStream();
		int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments);
		assertThat(status).as("Status of the compiler: %s", errors.toString(Charset.defaultCharset())).isZero();
	}

	private static Path emptied(String name) throws IOException {
		FileSystemUtils.deleteRecursively(WORK.resolve(name));
		return Files.createDirectories(WORK.resolve(name));
	}

}
