package io.omnipaxos.test.specification;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The specification is correct, and each of its rules is necessary: without it, TLC finds
 * a violated invariant. The system property {@code omnipaxos.specification.only} selects
 * models by the start of their names, and {@code omnipaxos.specification.constants} sets
 * other constants for the models with all rules, such as {@code Appends=3;LostDisks=1}.
 */
@Tag("protocol")
class SpecificationTests {

	private static final String ONLY = System.getProperty("omnipaxos.specification.only", "");

	private static final String CONSTANTS = System.getProperty("omnipaxos.specification.constants", "");

	static Stream<Model> models() throws IOException {
		return Model.all().stream().filter((model) -> model.name().startsWith(ONLY)).map((model) -> {
			boolean larger = !CONSTANTS.isEmpty() && model.breaks().isEmpty();
			return larger ? model.with(CONSTANTS) : model;
		});
	}

	@ParameterizedTest
	@MethodSource("models")
	void breaksOnlyWithoutARule(Model model, @TempDir Path directory) throws Exception {
		ModelCheck check = ModelCheck.run(model, directory);

		assertThat(check.violated()).as(check.output()).isEqualTo(model.breaks());
		assertThat(check.status() == 0).as(check.output()).isEqualTo(model.breaks().isEmpty());
	}

}
