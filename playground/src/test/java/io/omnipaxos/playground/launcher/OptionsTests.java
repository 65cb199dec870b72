package io.omnipaxos.playground.launcher;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class OptionsTests {

	@ParameterizedTest
	@CsvSource({ "restart, sample-kv-app/data", "--nodes 5 restart 2, sample-kv-app/data/5-nodes",
			"--playground, sample-kv-app/data/3-nodes-playground" })
	void eachKindOfClusterHasItsOwnData(String line, Path data) {
		assertThat(parse(line).data()).isEqualTo(data);
	}

	@Test
	void theNumberOfNodesIsNoNodeToRestart() {
		assertThat(parse("restart 4 --nodes 5 1")).isEqualTo(new Options(5, false, true, List.of(4, 1)));
	}

	@ParameterizedTest
	@CsvSource({ "--nodes, from 3 to 9", "--nodes 2, from 3 to 9", "3, restart?", "restart 10, no option 10" })
	void aMistakeIsNamed(String line, String message) {
		assertThatExceptionOfType(Failure.class).isThrownBy(() -> parse(line)).withMessageContaining(message);
	}

	private static Options parse(String line) {
		return Options.parse(List.of(line.split(" ", -1)));
	}

}
