package io.omnipaxos.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.internal.RequestCode;
import io.omnipaxos.node.health.HealthCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Log lines, metrics and texts that the pages for operators quote exist in the code, word
 * by word, so that a search finds them.
 */
@Tag("full")
class OperationsGuideTests {

	private static final Pattern LOG_BLOCK = Pattern.compile("^```log\\R(.*?)^```", Pattern.DOTALL | Pattern.MULTILINE);

	private static final Pattern PHRASE = Pattern.compile("`([A-Za-z][a-z]+(?: [a-z]+)+)`");

	private static final Pattern NAME = Pattern.compile("`([a-z]+[A-Z]\\w*|[A-Z][a-z]\\w+)`");

	private static final Pattern METER = Pattern.compile("\"(omnipaxos\\.[a-z.]+)\"");

	private static final Pattern JOINED_LITERALS = Pattern.compile("\"\\s*\\+\\s*\"");

	/** Read once, as several classes search it. */
	private static final String CODE = JOINED_LITERALS
		.matcher(
				Project.sources("src/main/java").stream().map(OperationsGuideTests::read).collect(Collectors.joining()))
		.replaceAll("");

	private static final List<String> METERS = Project.sources("src/main/java")
		.stream()
		.filter((file) -> file.toString().endsWith("Metrics.java") || file.endsWith("ObservedSteps.java"))
		.flatMap((file) -> find(METER, read(file)))
		.toList();

	private final String guide = Stream
		.of("operate/actuator", "operate/alerts", "operate/troubleshooting", "operate/upgrading", "log/members",
				"log/lost-disk", "log/storages", "reference/metrics")
		.map((page) -> read(Project.root().resolve("docs/%s.md".formatted(page))))
		.collect(Collectors.joining());

	private final String alerts = read(Project.root().resolve("deploy/monitoring/alerts.yml"));

	private final String code = code() + this.alerts;

	@Test
	void linesOfTheLogAreWrittenSo() {
		List<String> lines = find(LOG_BLOCK, this.guide).flatMap(String::lines).toList();
		assertThat(lines).isNotEmpty().allMatch(this.code::contains);
	}

	@Test
	void reasonsAreGivenSo() {
		assertThat(find(PHRASE, this.guide)).isNotEmpty().allMatch(this.code::contains);
	}

	@Test
	void fieldsAndTypesAreNamedSo() {
		Set<String> words = Pattern.compile("\\W+").splitAsStream(this.code).collect(Collectors.toSet());
		assertThat(find(NAME, this.guide)).isNotEmpty().allMatch(words::contains);
	}

	@Test
	void everyMeterIsExplained() {
		assertThat(meters()).isNotEmpty().allMatch((meter) -> this.guide.contains("`%s`".formatted(meter)));
	}

	@Test
	void everyCodeIsExplained() {
		assertThat(codes()).isNotEmpty().allMatch((code) -> this.guide.contains("`%s`".formatted(code)));
	}

	@Test
	void everyAlertLinksToItsSection() {
		assertThat(Stream.of(this.alerts.split("- alert: ")).skip(1)).isNotEmpty().allSatisfy((alert) -> {
			String name = alert.lines().findFirst().orElseThrow();
			assertThat(alert).contains("runbook_url: \"docs/operate/alerts.md#" + name.toLowerCase(Locale.ROOT) + "\"");
			assertThat(this.guide).contains("\n## " + name + "\n");
		});
	}

	/** In memory, the restart that an operator would try first loses everything. */
	@Test
	void theAlertForALostQuorumWarnsOfTheLastCopy() {
		assertThat(this.alerts.split("- alert: ")).filteredOn((alert) -> alert.contains("omnipaxos_quorum"))
			.singleElement()
			.asString()
			.contains("in memory, don't restart", "last copy")
			.doesNotContainIgnoringCase("nothing is lost");
	}

	/** Returns the codes of all reasons in health and answers. */
	static List<String> codes() {
		return Stream.concat(Stream.of(HealthCode.values()), Stream.of(RequestCode.values()))
			.map(Object::toString)
			.toList();
	}

	/** Returns all sources, with every literal in one piece. */
	static String code() {
		return CODE;
	}

	/** Returns the names of all meters. */
	static List<String> meters() {
		return METERS;
	}

	private static Stream<String> find(Pattern pattern, String text) {
		return pattern.matcher(text).results().map((MatchResult found) -> found.group(1));
	}

	private static String read(Path file) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
