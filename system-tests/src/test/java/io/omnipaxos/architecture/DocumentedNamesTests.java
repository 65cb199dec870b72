package io.omnipaxos.architecture;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * The names that the previous release's manual shows still exist, unless they are listed
 * as deliberate breaks. Those in its reference pages are read from its commit, and the
 * others from {@code documented-names.txt}. Only names are compared here:
 * {@code .ci/previous-examples} checks signatures and behaviour.
 */
@Tag("full")
class DocumentedNamesTests {

	private static final Path LISTS = Project.root().resolve("system-tests/src/test/resources/released");

	private static final List<String> BREAKS = DocumentationTests.read(LISTS.resolve("deliberate-breaks.txt"))
		.lines()
		.filter((line) -> !line.isBlank() && !line.startsWith("#"))
		.map((line) -> line.split(" ", 2)[0])
		.toList();

	/** A comment may still mention a name that is gone. */
	private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(/?\\*|//).*$");

	private static final String CODE = COMMENT.matcher(OperationsGuideTests.code()).replaceAll("");

	private static final String ENDPOINTS = Project.sources("src/main/java")
		.stream()
		.filter((file) -> file.getFileName().toString().matches(".*(Endpoint|Operations|Console).*"))
		.map((file) -> COMMENT.matcher(DocumentationTests.read(file)).replaceAll(""))
		.collect(Collectors.joining());

	@Test
	void typesAndTheirMembersArePublic() {
		Map<String, JavaClass> today = Project.modules()
			.stream()
			.filter((module) -> Files.isDirectory(module.resolve("src/main/java")))
			.map((module) -> module.getFileName().toString())
			.filter((module) -> module.startsWith("omnipaxos-"))
			.flatMap((module) -> Project.classesOf(module).stream())
			.filter((type) -> isApi(type) && type.getEnclosingClass().stream().allMatch(DocumentedNamesTests::isApi))
			.collect(Collectors.toMap((type) -> type.getName().replace('$', '.'), (type) -> type));

		assertAreBreaks(listed("Types").stream().flatMap((line) -> missingOf(line, today)));
	}

	/** Returns the type of a line or its members, without the package. */
	private static Stream<String> missingOf(String line, Map<String, JavaClass> today) {
		List<String> words = List.of(line.split(":? ", -1));
		String name = words.getFirst().replaceFirst("^[a-z0-9.]+", "");
		JavaClass type = today.get(words.getFirst());
		if (type == null) {
			return Stream.of(name);
		}
		Set<String> members = type.getAllMembers()
			.stream()
			.filter((member) -> isApi(member)
					&& (!(member instanceof JavaConstructor) || member.getOwner().equals(type)))
			.map((member) -> (member instanceof JavaConstructor) ? "new" : member.getName())
			.collect(Collectors.toSet());
		return words.stream()
			.skip(1)
			.filter((member) -> !members.contains(member))
			.map((member) -> name + "." + member);
	}

	private static boolean isApi(HasModifiers element) {
		return element.getModifiers().contains(JavaModifier.PUBLIC)
				|| element.getModifiers().contains(JavaModifier.PROTECTED);
	}

	@Test
	void kotlinFunctionsExist() {
		List<String> today = Project.classesOf("omnipaxos-kotlin")
			.stream()
			.flatMap((type) -> type.getMethods().stream())
			.filter(DocumentedNamesTests::isApi)
			.map((method) -> method.getName())
			.toList();

		assertKept(listed("Kotlin"), today::contains);
	}

	@Test
	void propertiesAreBound() throws Exception {
		List<String> today = PropertyTable.read().properties().stream().map(PropertyTable.Property::name).toList();

		assertKept(listed("Properties"), today::contains);
		assertKept(firstColumn("docs/reference/properties.md"), today::contains);
	}

	@Test
	void metersKeepTheirNames() throws Exception {
		assertKept(firstColumn("docs/reference/metrics.md"), OperationsGuideTests.meters()::contains);
	}

	@Test
	void reasonsKeepTheirCodes() throws Exception {
		assertKept(firstColumn("docs/operate/troubleshooting.md"), (code) -> OperationsGuideTests.codes().contains(code)
				|| CODE.contains("\"code\", \"%s\"".formatted(code)));
	}

	@Test
	void alertsKeepTheirNames() throws Exception {
		String file = "deploy/monitoring/alerts.yml";
		String alert = "- alert: (\\w+)";

		assertKept(find(alert, released(file)), find(alert, Files.readString(Project.root().resolve(file)))::contains);
	}

	@Test
	void endpointsKnowTheOperations() {
		assertKept(listed("Operations"), DocumentedNamesTests::isTakenByAnEndpoint);
	}

	@Test
	void endpointsKnowEachPartOfTheRoutes() {
		assertKept(listed("Routes"), (route) -> {
			if (route.startsWith("/actuator/health/")) {
				return isBean(route.substring("/actuator/health/".length()));
			}
			return route.startsWith("/actuator/") ? Stream.of(route.split("[/?=]"))
				.skip(2)
				.allMatch((part) -> part.startsWith("{") ? ENDPOINTS.contains("@Selector") : isTakenByAnEndpoint(part))
					: CODE.contains('"' + route + '"');
		});
	}

	/** A word of a request is a literal, or the name of an optional parameter. */
	private static boolean isTakenByAnEndpoint(String word) {
		return Pattern.compile("\"/?%s\"|@Nullable\\s+[\\w.]+\\s+%1$s[,)]".formatted(word)).matcher(ENDPOINTS).find();
	}

	@Test
	void beansAndComponentsOfHealthKeepTheirNames() {
		assertKept(listed("Beans"), DocumentedNamesTests::isBean);
	}

	/** Spring Boot names a component of health after its bean, without the suffix. */
	private static boolean isBean(String name) {
		return Stream.of("= \"%s\";", " %sHealthContributor(", " %sHealthIndicator(")
			.anyMatch((form) -> CODE.contains(form.formatted(name)));
	}

	@Test
	void tablesAreCreated() throws IOException {
		StringBuilder sql = new StringBuilder(CODE);
		for (Path module : Project.modules()) {
			Path resources = module.resolve("src/main/resources");
			try (Stream<Path> files = Files.isDirectory(resources) ? Files.walk(resources) : Stream.empty()) {
				files.filter((file) -> file.toString().endsWith(".sql"))
					.map(DocumentationTests::read)
					.forEach(sql::append);
			}
		}

		assertKept(listed("Tables"), find("(?i)create table (?:if not exists )?(\\w+)", sql)::contains);
	}

	@Test
	void theChangelogMentionsEachDeliberateBreak() throws IOException {
		List<String> unreleased = find("(?ms)^## \\[Unreleased](.*?)(?=^## |\\z)",
				Files.readString(Project.root().resolve("CHANGELOG.md")));

		assertThat(unreleased).hasSize(1);
		assertThat(BREAKS).filteredOn((name) -> !unreleased.getFirst().contains(name))
			.as("Breaks that CHANGELOG.md does not mention under 'Unreleased'")
			.isEmpty();
	}

	private static void assertKept(List<String> names, Predicate<String> exists) {
		assertThat(names).isNotEmpty();
		assertAreBreaks(names.stream().filter(exists.negate()));
	}

	private static void assertAreBreaks(Stream<String> missing) {
		assertThat(missing.filter((name) -> !BREAKS.contains(name)))
			.as("Names that are gone, and not in deliberate-breaks.txt")
			.isEmpty();
	}

	/** Returns the lines of the sections whose titles begin with a word. */
	private static List<String> listed(String title) {
		List<String> lines = find("(?ms)^# %s[^\\n]*(.*?)(?=^# |\\z)".formatted(title),
				DocumentationTests.read(LISTS.resolve("documented-names.txt")))
			.stream()
			.flatMap(String::lines)
			.filter((line) -> !line.isBlank())
			.toList();
		assertThat(lines).as(title).isNotEmpty();
		return lines;
	}

	/** Returns the names in the first column of a page's tables, below their heads. */
	private static List<String> firstColumn(String page) throws Exception {
		return find("`([^`]+)`", String.join("", find("(?m)^\\| (`[^|]*)\\|.*\\n(?!\\|-)", released(page))));
	}

	/** Returns a file as the previous release has it. */
	private static String released(String file) throws Exception {
		String commit = find("COMMIT=(\\w+)", Files.readString(Project.root().resolve(".ci/previous-release")))
			.getFirst();
		assumeThat(git("cat-file", "-e", commit).waitFor()).as("needs a clone with the commit %s", commit).isZero();
		return new String(git("show", commit + ":" + file).getInputStream().readAllBytes(), StandardCharsets.UTF_8);
	}

	private static Process git(String... arguments) throws IOException {
		return new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList()).start();
	}

	private static List<String> find(String pattern, CharSequence text) {
		return Pattern.compile(pattern).matcher(text).results().map((found) -> found.group(1)).toList();
	}

}
