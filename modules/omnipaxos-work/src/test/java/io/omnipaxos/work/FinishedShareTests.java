package io.omnipaxos.work;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.data.Retention;
import io.omnipaxos.work.internal.heap.FinishedShare;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What finished works lose for lack of heap. */
class FinishedShareTests {

	private static final String LARGE = "x".repeat(1000);

	private final WorkTable table = new WorkTable();

	private final Room room = new Room();

	private long index;

	FinishedShareTests() {
		apply(new Join("lock", Set.of("order")));
	}

	@Test
	void theOldestResultsGoOnceTheRoomIsShortAndAllIdsStay() {
		List<String> ids = finishOrders(LARGE);

		fitInto(1.4);
		assertThat(this.table.work("order-0").outcome).isEqualTo(LARGE);

		fitInto(1.1);

		assertThat(this.table.works()).containsOnlyKeys(ids);
		assertThat(this.table.footprint.total()).isLessThan(this.room.limit() / 2);
		assertThat(this.table.work("order-0").outcome).isNull();
		assertThat(this.table.work("order-99").outcome).isEqualTo(LARGE);
	}

	@Test
	void idsOnlyGoIfStartsWouldSoonBeRefused() {
		List<String> ids = finishOrders("1");

		fitInto(1.2);
		assertThat(this.table.works()).containsOnlyKeys(ids);

		fitInto(1.05);
		assertThat(this.table.works()).doesNotContainKey("order-0").containsKey("order-20");
		assertThat(this.table.retention).extracting(Retention::bytes).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void jobsWithGeneratedIdsGoBeforeAResult() {
		finish("order", LARGE);
		Stream.generate(JobIds::next).limit(2500).forEach((id) -> finish(id, "1"));

		fitInto(1.5);

		assertThat(this.table.footprint.total()).isLessThan(this.room.limit() / 2);
		assertThat(this.table.work("order").outcome).isEqualTo(LARGE);
	}

	/** Sets the limit to a multiple of what the works take, and makes room once. */
	private void fitInto(double multiple) {
		this.room.limit((long) (multiple * this.table.heapBytes()));
		this.room.measured("work", this.table.heapBytes());
		FinishedShare.plan(this.table, this.room).forEach(this::apply);
	}

	private List<String> finishOrders(String result) {
		List<String> ids = IntStream.range(0, 100).mapToObj("order-%d"::formatted).toList();
		ids.forEach((id) -> finish(id, result));
		return ids;
	}

	private void finish(String id, String result) {
		long turn = this.index;
		apply(new Start(id, "order", "1", null));
		apply(new End(id, turn, false, State.DONE, result));
	}

	private void apply(WorkCommand<?> command) {
		command.applyTo(this.table, new Applied(this.index, Instant.EPOCH, this.index++));
	}

}
