package io.omnipaxos.benchmarks.cluster;

import java.util.List;

import io.omnipaxos.benchmarks.cluster.DatabaseTable.Row;
import io.omnipaxos.benchmarks.system.SystemKind;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DatabaseTableTests {

	private final DatabaseTable table = new DatabaseTable();

	@Test
	void theBestRoundOfAllInstancesIsComparedWithInsertsAtTheSameDelay() {
		this.table.add(row(SystemKind.OMNIPAXOS_DATABASE, 5, sample(100, 9), sample(100, 9)));
		this.table.add(row(SystemKind.OMNIPAXOS_DATABASE, 5, sample(200, 7), sample(400, 3)));
		this.table.add(row(SystemKind.OMNIPAXOS_DATABASE, 5, sample(150, 8), sample(150, 8)));
		this.table.add(row(SystemKind.PLAIN_INSERTS, 0, sample(900, 1)));
		this.table.add(row(SystemKind.PLAIN_INSERTS, 5, sample(300, 6)));

		assertThat(this.table.markdown().lines().skip(2)).containsExactly(
				"| plain inserts | 1 | 0 | 64 | 900 | 1.00 | 1 | 1 | 0 |",
				"| OmniPaxos, shared database | 2 | 5 | 64 | 600 | 2.00 | 7 | 7 | 0 |",
				"| plain inserts | 1 | 5 | 64 | 300 | 1.00 | 6 | 6 | 0 |");
	}

	private static Row row(SystemKind kind, int delayMillis, Sample... samples) {
		return new Row(kind, new Workload(samples.length, 64, 128), delayMillis, List.of(samples));
	}

	private static Sample sample(int perSecond, double latency) {
		return new Sample(perSecond, 1, latency, latency, latency, 0);
	}

}
