package io.omnipaxos.node.internal.members;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.support.internal.copy.Forks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LogSampleTests {

	private static LogSample compacted(long length, long session, long seq) {
		return new LogSample(7, 1, Map.of(), length, List.of(new ProposalId(new NodeId(2), session, seq)));
	}

	private static LogSample entries(long logId, int configurationId, Map<Long, Long> entries) {
		return new LogSample(logId, configurationId, entries, 0, List.of());
	}

	@Test
	void onlyAnotherEntryAtTheSamePlaceIsAnotherHistory() {
		LogSample own = entries(7, 1, Map.of(10L, 100L));

		assertThat(own.contradicts(entries(7, 2, Map.of(10L, 101L)))).isTrue();
		assertThat(own.contradicts(entries(7, 2, Map.of(10L, 100L, 11L, 101L)))).isFalse();
		assertThat(own.contradicts(entries(8, 1, Map.of(10L, 101L)))).isFalse();
		assertThat(own.contradicts(entries(7, 1 + Forks.LEAP, Map.of(10L, 101L)))).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "500, 1, 4, true", "10, 1, 4, true", "9, 1, 6, true", "500, 1, 5, false", "9, 1, 4, false",
			"500, 2, 1, false" })
	void aLongerLogHasTheProposalsOfAShorterOne(long length, long session, long seq, boolean differs) {
		assertThat(compacted(10, 1, 5).contradicts(compacted(length, session, seq))).isEqualTo(differs);
	}

}
