package io.omnipaxos.test.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each rule is necessary: without it, a test of the core fails, and the simulator finds a
 * failure. This takes long, and is only run by {@code .ci/run protocol}. A normal build
 * only checks that the changes still match the sources. The system property
 * {@code omnipaxos.rules.only} selects rules by number, such as {@code 26,27}.
 */
class RulesTests {

	/** Seconds of processor time. The rarest failure takes about 120. */
	private static final long PATIENCE = Effort.times(600);

	private static final List<String> ONLY = List.of(System.getProperty("omnipaxos.rules.only", "").split(","));

	private static final Path REPORT = Path.of("target", "rules.txt");

	static Stream<RuleRemoval> rules() throws IOException {
		return RuleRemoval.all().stream().filter((rule) -> ONLY.stream().anyMatch(rule.name()::startsWith));
	}

	@ParameterizedTest
	@MethodSource("rules")
	void theCoreHoldsTheRule(RuleRemoval removal) throws IOException {
		for (RuleRemoval.Change change : removal.changes()) {
			String source = Files.readString(CoreWithoutRule.source(change.file()));

			assertThat(change.in(source)).isNotEqualTo(source);
		}
		assertThat(removal.changes()).isNotEmpty();
	}

	@ParameterizedTest
	@MethodSource("rules")
	@Tag("protocol")
	void withoutTheRuleItsTestFails(RuleRemoval removal, @TempDir Path directory) throws Exception {
		failsWithoutTheRule(removal, removal.test(), directory);
	}

	@ParameterizedTest
	@MethodSource("rules")
	@Tag("protocol")
	void withoutTheRuleTheSimulatorFindsAFailure(RuleRemoval removal, @TempDir Path directory) throws Exception {
		if (removal.scenario().isEmpty()) {
			searchFailure(removal, directory);
		}
		else {
			failsWithoutTheRule(removal, removal.scenario(), directory);
		}
	}

	private static void failsWithoutTheRule(RuleRemoval removal, String test, Path directory) throws Exception {
		assertThat(CoreWithoutRule.withAllRules().runTest(test)).isEqualTo("passed");

		String without = CoreWithoutRule.compile(removal, directory).runTest(test);

		report(removal, without.replaceAll("\\s+", " "));
		assertThat(without).startsWith("failed: ");
	}

	/** Records what happened without a rule. */
	private static void report(RuleRemoval removal, String damage) throws IOException {
		Files.writeString(REPORT, "%s | %s%n".formatted(removal.rule(), damage), StandardOpenOption.CREATE,
				StandardOpenOption.APPEND);
	}

	private static void searchFailure(RuleRemoval removal, Path directory) throws Exception {
		String found = CoreWithoutRule.compile(removal, directory).searchFailure(removal.profile(), PATIENCE);

		report(removal, String.join(" | ", found.split("\t")));
		assertThat(List.of(found.split("\t"))).as("seed, events and what broke").hasSize(3);
	}

}
