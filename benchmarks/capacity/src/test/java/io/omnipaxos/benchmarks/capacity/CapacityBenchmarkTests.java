package io.omnipaxos.benchmarks.capacity;

import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.benchmarks.capacity.CapacityRun.Result;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The short form of the benchmark. A run fails if an instance runs out of memory. */
@EnabledIf("io.omnipaxos.test.internal.DatabaseServer#hasPostgreSql")
class CapacityBenchmarkTests {

	private static final List<String> SMALL_HEAP = List.of("-Xms128m", "-Xmx128m", "-XX:+UseSerialGC",
			"-Dcharacters=4000");

	@Test
	@Tag("full")
	void instancesOnADatabaseWarnRefuseRestartAndAreEmptied(@TempDir Path directory) throws Exception {
		check(CapacityBenchmark.measure(Kind.TOGETHER, SMALL_HEAP, false, directory));
	}

	@Test
	@Tag("long")
	void soDoNodesWithFiles(@TempDir Path directory) throws Exception {
		check(CapacityBenchmark.measure(Kind.TOGETHER, SMALL_HEAP, true, directory));
	}

	@Test
	@Tag("long")
	void moreWorkflowsSleepOnADatabaseThanTheHeapHolds(@TempDir Path directory) throws Exception {
		TableRun.Result last = CapacityBenchmark.measureTable(Kind.SLEEPING, 30_000, SMALL_HEAP, directory).get(1);
		assertThat(last.workflows()).isEqualTo(30_000);
		assertThat(last.answer()).as("an answer to a workflow in the table").isPositive();
	}

	private static void check(Result result) {
		assertThat(result.warnedAt()).isLessThan(result.most());
		assertThat(result.rest()).isLessThan(result.size());
	}

}
