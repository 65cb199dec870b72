package io.omnipaxos.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the documents with the code. With {@code -Dapi.rewrite=true}, the table of
 * properties is written instead of checked.
 */
class DocumentationTests {

	private static final Path README = Project.root().resolve("README.md");

	private static final Path INSTALL = Project.root().resolve("docs/start/install.md");

	private static final Path CONFIGURATION = Project.root().resolve("docs/reference/properties.md");

	private static final Pattern CODE = Pattern.compile("^ *```(\\w*)\\R(.*?)^ *```",
			Pattern.DOTALL | Pattern.MULTILINE);

	/** A page in a message or a comment, with a heading before or after it. */
	private static final Pattern CITED = Pattern
		.compile("(?:'([A-Z][\\w ]+)' in )?(docs/[a-z/-]+\\.md)(?:, '([A-Z][\\w ]+)')?");

	private static final Pattern CLASS = Pattern.compile("\\{@(?:code|link) (?:[a-z.]+\\.)?([A-Z]\\w*)");

	private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]+)(#[^)]*)?\\)");

	private static final Pattern ANCHOR = Pattern.compile("\\]\\(([^)#:]*)#([^)]+)\\)");

	private static final Pattern HEADING = Pattern.compile("^#+ (.+)$", Pattern.MULTILINE);

	private static final Pattern PROPERTIES = Pattern.compile("(?<=<!-- properties -->\n).*?(?=<!-- /properties -->)",
			Pattern.DOTALL);

	private static final Pattern VARIABLE = Pattern.compile("(?<=^ {1,12}(- name: )?)OMNIPAXOS_\\w+",
			Pattern.MULTILINE);

	private static final Pattern RATE = Pattern.compile("\\| \\d+,\\d{3} ");

	private static final Pattern NAME = Pattern.compile("`(omnipaxos\\.[a-z0-9.-]+)");

	static Stream<Path> documents() {
		Path root = Project.root();
		try (Stream<Path> docs = Files.walk(root.resolve("docs"))) {
			return Stream.concat(Stream
				.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md", "benchmarks/README.md",
						"examples/starter/README.md", "examples/chat/README.md")
				.map(root::resolve), docs.filter((file) -> file.toString().endsWith(".md")).toList().stream());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Test
	void theReadmeQuotesTheConfigurationOfTheKeyValueStore() {
		Path tutorial = Project.root().resolve("examples/manual/src/test/resources/readme.yml");
		assertThat(code(README, "yaml")).containsExactly(read(tutorial));
	}

	@Test
	void theReadmeQuotesTheRatesOfThePageOnPerformance() {
		String page = read(Project.root().resolve("docs/reference/performance.md"));
		assertThat(RATE.matcher(read(README)).results().map(MatchResult::group)).isNotEmpty()
			.allSatisfy((rate) -> assertThat(page).contains(rate + "("));
	}

	@Test
	void theReadmeIsShort() {
		assertThat(read(README).lines()).hasSizeLessThanOrEqualTo(150);
	}

	/** In zsh, the shell of macOS, they would be arguments. */
	@ParameterizedTest
	@MethodSource("documents")
	void noCommentFollowsACommand(Path document) {
		assertThat(
				Stream.of("", "bash", "sh").flatMap((shell) -> code(document, shell).stream()).flatMap(String::lines))
			.noneMatch((line) -> line.contains(" # "));
	}

	@Test
	void thePageOnInstallingQuotesTheBuildsOfTheStarter() {
		Path starter = Project.root().resolve("examples/starter");
		assertThat(code(INSTALL, "groovy")).containsExactly(read(starter.resolve("build.gradle")));
		assertThat(read(starter.resolve("pom.xml"))).containsIgnoringWhitespaces(code(INSTALL, "xml").get(0));
	}

	@Test
	void everyPageIsListedForItsReaders() {
		Path docs = Project.root().resolve("docs");
		Path index = docs.resolve("README.md");
		Path contributing = Project.root().resolve("CONTRIBUTING.md");
		assertThat(documents().filter((page) -> page.startsWith(docs) && !page.equals(index))).allSatisfy((page) -> {
			Path list = page.startsWith(docs.resolve("inside")) ? contributing : index;
			assertThat(LINK.matcher(read(list)).results().map((link) -> list.resolveSibling(link.group(1))))
				.contains(page);
		});
	}

	@Test
	void pagesThatMessagesCiteExist() {
		assertThat(CITED.matcher(OperationsGuideTests.code()).results()).isNotEmpty().allSatisfy((cited) -> {
			Path page = Project.root().resolve(cited.group(2));
			assertThat(page).exists();
			Stream.of(cited.group(1), cited.group(3))
				.filter(Objects::nonNull)
				.forEach((heading) -> assertThat(read(page)).contains("# " + heading + "\n"));
		});
	}

	@Test
	void theConfigurationPageListsTheProperties() throws IOException {
		String page = read(CONFIGURATION);
		String table = PropertyTable.read().markdown();
		if (Boolean.getBoolean("api.rewrite")) {
			Files.writeString(CONFIGURATION, PROPERTIES.matcher(page).replaceAll((old) -> table.replace("$", "\\$")));
			return;
		}
		assertThat(PROPERTIES.matcher(page).results().map(MatchResult::group)).containsExactly(table);
	}

	@Test
	void everyPropertyIsDescribed() {
		assertThat(PropertyTable.read().properties()).isNotEmpty()
			.allSatisfy((property) -> assertThat(property.description()).as(property.name()).isNotBlank());
	}

	@ParameterizedTest
	@MethodSource("documents")
	void propertiesAndMetersThatAreMentionedExist(Path document) {
		List<String> known = Stream
			.concat(PropertyTable.read().properties().stream().map(PropertyTable.Property::name),
					OperationsGuideTests.meters().stream())
			.toList();
		assertThat(NAME.matcher(read(document)).results().map((name) -> name.group(1)))
			.allSatisfy((name) -> assertThat(known)
				.anyMatch((property) -> property.equals(name) || property.startsWith(name + ".")));
	}

	/** Spring Boot ignores variables that it does not know. */
	@ParameterizedTest
	@ValueSource(strings = { "compose.yaml", "kubernetes/deployment.yaml", "kubernetes/kv.yaml" })
	void variablesOfDeploymentsAreProperties(String file) {
		List<String> known = PropertyTable.read()
			.properties()
			.stream()
			.map((property) -> property.name().replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT))
			.toList();
		assertThat(VARIABLE.matcher(read(Project.root().resolve("deploy").resolve(file)))
			.results()
			.map(MatchResult::group)).isNotEmpty().isSubsetOf(known);
	}

	/** Types that the description of a package recommends to read first exist. */
	@Test
	void packagesNameClassesThatExist() {
		List<Path> sources = Project.sources("src/main/java");
		Set<String> classes = sources.stream()
			.map((file) -> file.getFileName().toString().replace(".java", ""))
			.collect(Collectors.toSet());
		assertThat(sources.stream()
			.filter((file) -> file.endsWith("package-info.java"))
			.flatMap((file) -> CLASS.matcher(read(file)).results())
			.map((name) -> name.group(1))).isNotEmpty().isSubsetOf(classes);
	}

	@ParameterizedTest
	@MethodSource("documents")
	void linksLeadSomewhere(Path document) {
		assertThat(LINK.matcher(read(document)).results().map((link) -> link.group(1)))
			.allSatisfy((target) -> assertThat(document.resolveSibling(target)).exists());
	}

	@ParameterizedTest
	@MethodSource("documents")
	void anchorsNameAHeading(Path document) {
		assertThat(ANCHOR.matcher(read(document)).results()).allSatisfy((link) -> {
			Path target = link.group(1).isEmpty() ? document : document.resolveSibling(link.group(1));
			assertThat(anchors(target)).contains(link.group(2));
		});
	}

	/** Returns the anchors that GitHub creates for the headings of a document. */
	private static List<String> anchors(Path document) {
		return HEADING.matcher(read(document))
			.results()
			.map((heading) -> heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'))
			.toList();
	}

	static List<String> code(Path page, String language) {
		return CODE.matcher(read(page))
			.results()
			.filter((block) -> block.group(1).equals(language))
			.map((block) -> block.group(2))
			.toList();
	}

	static String read(Path file) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
