package io.omnipaxos.spring.internal.tables;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ComparisonTests {

	@ParameterizedTest
	@CsvSource({ "3, aab, '[1, 2]'", "3, abc, []", "3, aabbb, '[1, 2]'", "3, abccc, []", "4, aabb, []", "5, aab, []",
			"1, ab, []" })
	void aMajorityNeedsMostVotersAndAtLeastTwo(int voters, String rows, String majority) {
		Map<Long, Map<String, Digests>> digests = new TreeMap<>();
		rows.chars()
			.asLongStream()
			.forEach(
					(row) -> digests.put(digests.size() + 1L, Map.of("shop", new Digests(1, 0, Map.of("stock", row)))));
		Set<Long> pids = LongStream.rangeClosed(1, voters).boxed().collect(Collectors.toSet());

		assertThat(Comparison.of(pids, digests, Map.of()).majority()).hasToString(majority);
	}

}
