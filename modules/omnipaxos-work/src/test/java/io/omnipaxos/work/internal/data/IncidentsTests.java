package io.omnipaxos.work.internal.data;

import java.util.List;
import java.util.stream.IntStream;

import io.omnipaxos.objects.internal.shape.PlainObjects;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Exceptions are stored within bounds, and do not make nodes differ. */
class IncidentsTests {

	private static final List<Throwable> THROWN = List.of(new IllegalStateException("x".repeat(100_000)));

	private static final StackTrace STACK = StackTrace.of(THROWN, IncidentsTests.class);

	private static final Incident FIRST = Incident.of("pay", 1, 0, "shop-1", THROWN, STACK);

	private final WorkTable table = new WorkTable();

	private final Incidents incidents = this.table.incidents();

	@Test
	void anOutageDisplacesEndedWorkflowsAndEarlierAttemptsBeforeOtherFailures() {
		add("failed", 0);
		add("ended", 0);
		this.incidents.ended("ended");
		for (int turn = 0; turn < 10; turn++) {
			for (int id = 0; id < 3000; id++) {
				add("order-" + id, turn);
			}
		}

		assertThat(this.incidents.of("ended")).isEmpty();
		assertThat(this.incidents.of("failed")).hasSize(1);
		assertThat(this.incidents.of("order-17")).map(Incidents.Dated::turn).containsExactly(8L, 9L);
	}

	@Test
	void theirRoomIsLimitedAndIsFreedWithTheirWorkflows() {
		IntStream.range(0, 20_000).forEach((id) -> add("order-" + id, 0));
		assertThat(this.incidents.length()).isBetween(Incidents.AMPLE, Incidents.MAX_LENGTH);
		assertThat(this.incidents.of("order-0")).isEmpty();

		this.incidents.ids().toList().forEach(this.incidents::forget);
		assertThat(this.incidents.length()).isZero();
		assertThat(this.incidents.stack(FIRST)).isNull();
	}

	@Test
	void aRepeatedReportCountsOnce() {
		add("order", 0);
		add("order", 0);
		assertThat(this.incidents.of("order")).hasSize(1);
	}

	@Test
	void aNodeThatLacksThemHasTheSameDigest() {
		PlainObjects<WorkTable> objects = PlainObjects.of(WorkTable.class);
		Work work = new Work();
		this.table.works().put("order", work);
		long before = objects.digest(this.table);
		add("order", 0);
		work.started = 1L;
		work.stuckSince = 2L;
		assertThat(objects.digest(this.table)).isEqualTo(before);
	}

	private void add(String id, long turn) {
		this.incidents.add(id, turn, FIRST, STACK, 0);
	}

}
