package io.omnipaxos.benchmarks.cluster;

import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static org.assertj.core.api.Assertions.assertThat;

class ThreadTimesTests {

	@Test
	@EnabledOnOs(OS.LINUX)
	void knowsTheThreadsOfThisProcess() {
		ThreadTimes times = ThreadTimes.of(Stream.of(ProcessHandle.current()));

		assertThat(times.nanos()).containsKey("VM Thread").doesNotContainKey("C2 CompilerThread0");
		assertThat(times.nanos().values()).allSatisfy((nanos) -> assertThat(nanos).isNotNegative());
	}

	@Test
	void tellsWhatWasAddedForEachEntryTheLongestFirst() {
		ThreadTimes before = new ThreadTimes(Map.of("log", 1_000L, "ended", 5_000L));
		ThreadTimes after = new ThreadTimes(Map.of("log", 41_000L, "GC Thread", 60_000L, "idle", 10L));

		assertThat(after.since(before).perEntry(10)).isEqualTo("GC Thread 6.000, log 4.000");
	}

}
