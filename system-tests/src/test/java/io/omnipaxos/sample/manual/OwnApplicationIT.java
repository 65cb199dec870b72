package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.test.internal.DatabaseServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Applications outside of this project are built with Maven and with Gradle. Both
 * download dependencies that the project itself does not use.
 */
@Tag("long")
class OwnApplicationIT {

	private static final Path STARTER = Manual.ROOT.resolve("examples/starter");

	private static final Path TUTORIAL = Manual.ROOT.resolve("examples/manual/src/test/java/com/example/kv");

	private static final Pattern DEPENDENCIES = Pattern.compile("(?s)\t<dependencyManagement>.*</dependencies>\n");

	private static final Pattern ADDED = Pattern.compile("(?ms)^```xml\n(.*?)^```");

	private static final Path GRADLE_HOME = Terminal.emptyDirectory("gradle");

	@TempDir
	private Path directory;

	@BeforeAll
	static void installTheProjectFromGit() {
		try (Terminal terminal = FreshClone.terminal(FreshClone.DIRECTORY, Map.of())) {
			terminal.type("git init -q && git add . && git -c user.name=test -c user.email=test commit -q -m all");
		}
		Path directory = Terminal.emptyDirectory("installed");
		try (Terminal terminal = FreshClone.terminal(directory,
				Map.of("OMNIPAXOS", FreshClone.DIRECTORY.toUri().toString()))) {
			for (Command command : Manual.commands("examples/starter/README.md")) {
				if (command.text().contains(" omnipaxos")) {
					terminal.type(command.text());
				}
			}
		}
	}

	@ParameterizedTest
	@EnumSource
	void theOneToCopyIsTestedAndRuns(BuildTool tool) throws IOException {
		FileSystemUtils.copyRecursively(STARTER, this.directory);
		try (Terminal terminal = tool.terminal(this.directory)) {
			runTests(terminal, tool);
			terminal.type(tool.run);
			assertThat(STARTER.resolve("README.md")).content()
				.contains("`%s`".formatted(tool.test), "`%s`".formatted(tool.run));
			for (Command command : Manual.commands("examples/starter/README.md")) {
				if (command.text().startsWith("curl ")) {
					assertThat(terminal.type(command.text())).contains(command.output());
				}
			}
			assertThat(terminal.type("curl http://127.0.0.1:8080/votes")).contains("{\"tea\":1}");
		}
	}

	@Test
	void mavenShowsWhatBringsTheWorkflowsAlong() throws IOException {
		FileSystemUtils.copyRecursively(STARTER, this.directory);
		try (Terminal terminal = BuildTool.MAVEN.terminal(this.directory)) {
			assertThat(terminal.type("mvn dependency:tree")).contains("- io.omnipaxos:omnipaxos-work:");
		}
	}

	/**
	 * The modules name a later version, and Gradle prefers the latest that any one names.
	 */
	@Test
	void gradleKeepsTheSpringBootOfTheApplication() throws IOException {
		FileSystemUtils.copyRecursively(STARTER, this.directory);
		Path build = this.directory.resolve(BuildTool.GRADLE.file);
		Files.writeString(build,
				Files.readString(build).replaceFirst("(springframework.boot' version) '.*'", "$1 '4.2.0'"));
		try (Terminal terminal = BuildTool.GRADLE.terminal(this.directory)) {
			assertThat(terminal.type("gradle -q dependencies --configuration runtimeClasspath")).contains("-> 4.2.0")
				.doesNotContain("4.2.0 -> ");
		}
	}

	@ParameterizedTest
	@EnumSource
	void theKeyValueStoreIsBuiltWithTheDependenciesOfTheManual(BuildTool tool) throws IOException {
		Path main = Files.createDirectories(this.directory.resolve("src/main/java/tutorial"));
		Path test = Files.createDirectories(this.directory.resolve("src/test/java/tutorial"));
		for (String name : new String[] { "KeyValue", "Store", "KvApplication" }) {
			Files.copy(TUTORIAL.resolve(name + ".java"), main.resolve(name + ".java"));
		}
		Files.copy(TUTORIAL.resolve("StoreTests.java"), test.resolve("StoreTests.java"));
		String build = Files.readString(STARTER.resolve(tool.file));
		if (tool == BuildTool.MAVEN) {
			Matcher added = ADDED.matcher(Files.readString(Manual.ROOT.resolve("docs/start/install.md")));
			assertThat(added.find()).isTrue();
			build = DEPENDENCIES.matcher(build).replaceFirst(Matcher.quoteReplacement(added.group(1)));
		}
		Files.writeString(this.directory.resolve(tool.file), build);
		try (Terminal terminal = tool.terminal(this.directory)) {
			runTests(terminal, tool);
		}
	}

	@Test
	void theTutorialLeadsToThreeInstancesOnADatabase() throws IOException {
		assumeThat(DatabaseServer.hasPostgreSql()).as("PostgreSQL is not installed").isTrue();
		FileSystemUtils.copyRecursively(STARTER, this.directory);
		try (Terminal terminal = BuildTool.MAVEN.terminal(this.directory)) {
			new Tutorial(this.directory, terminal).follow();
		}
	}

	/**
	 * Their output goes to a file: otherwise, an application that a test starts would
	 * look like a server.
	 */
	private void runTests(Terminal terminal, BuildTool tool) {
		terminal.type(tool.test + " >build.log || { grep ERROR build.log; exit 1; }");
		assertThat(this.directory).isDirectoryRecursivelyContaining("glob:**/TEST-*Tests.xml");
	}

	enum BuildTool {

		MAVEN("mvn verify", "mvn spring-boot:run", "pom.xml"),

		GRADLE("gradle build", "gradle bootRun", "build.gradle");

		private final String test;

		private final String run;

		private final String file;

		BuildTool(String test, String run, String file) {
			this.test = test;
			this.run = run;
			this.file = file;
		}

		/** Opens a terminal with access to the installed modules. */
		Terminal terminal(Path directory) throws IOException {
			String program = this.test.split(" ")[0];
			assumeThat(System.getenv("PATH").split(":")).as("%s is not installed", program)
				.anyMatch((folder) -> Files.isExecutable(Path.of(folder, program)));
			// It also has the plugins, and a test should not need more registries than
			// necessary.
			Files.writeString(GRADLE_HOME.resolve("init.gradle"),
					"beforeSettings { it.pluginManagement.repositories { mavenCentral() } }");
			return FreshClone.terminal(directory, Map.of("GRADLE_USER_HOME", GRADLE_HOME.toString(), "GRADLE_OPTS",
					"-Dorg.gradle.daemon=false -Dmaven.repo.local=" + FreshClone.REPOSITORY));
		}

	}

}
