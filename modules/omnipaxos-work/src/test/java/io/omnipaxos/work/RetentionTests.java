package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.CommandCheck;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.data.Retention;
import io.omnipaxos.work.internal.state.FinishedWorks;
import io.omnipaxos.work.internal.state.RoomCommand.Keep;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Which finished works a table keeps. */
class RetentionTests {

	private static final String METHOD = "orders.fulfil";

	private static final Duration DAY = Duration.ofDays(1);

	private final List<Command<? super WorkTable, ?>> commands = new ArrayList<>(
			List.of(new Join("lock", Set.of(METHOD))));

	@Test
	@Tag("full")
	void aLongerTimeOutlastsTheTimersOfThePreviousOnes() {
		finish("a", "1");
		keep(DAY, 10, 1 << 20);
		keep(DAY.multipliedBy(30), 10, 1 << 20);
		this.commands.add(CommandCheck.after(DAY.multipliedBy(29)));
		assertThat(table().works()).containsOnlyKeys("a");

		this.commands.add(CommandCheck.after(DAY.multipliedBy(2)));
		assertThat(table().works()).isEmpty();
	}

	@Test
	@Tag("full")
	void aShorterTimeAppliesToWorksThatHaveEndedBefore() {
		finish("a", "1");
		finish("b", "1");
		keep(Duration.ofHours(1), 10, 1 << 20);
		this.commands.add(CommandCheck.after(Duration.ofMinutes(61)));

		WorkTable table = table();
		assertThat(table.works()).isEmpty();
		assertThat(table.finished.latestLoss()).isNull();
		assertThat(table.footprint.total()).isZero();
	}

	@Test
	@Tag("full")
	void aLowerNumberAppliesAtOnce() {
		List.of("a", "b", "c").forEach((id) -> finish(id, "1"));
		keep(DAY, 2, 1 << 20);
		assertThat(table().works()).containsOnlyKeys("b", "c");
	}

	/** The check also applies each command to a table that comes from a snapshot. */
	@Test
	@Tag("full")
	void sizesCountTwoBytesForEachCharacterOfATextBeyondLatin1() {
		keep(DAY, 10, 35_000);
		List.of("a", "b", "c").forEach((id) -> finish(id, "x".repeat(10_000)));
		assertThat(table().works()).containsOnlyKeys("a", "b", "c");

		finish("d", "x".repeat(10_000) + "€");
		assertThat(table().works()).containsOnlyKeys("c", "d");
	}

	@Test
	void jobsWithGeneratedIdsDisplaceNoOtherWork() {
		keep(DAY, 2500, Long.MAX_VALUE);
		finish("order", "1");
		List<String> jobs = Stream.generate(JobIds::next).limit(5000).toList();
		jobs.forEach((id) -> finish(id, "1"));

		WorkTable table = new WorkTable();
		for (int index = 0; index < this.commands.size(); index++) {
			this.commands.get(index).applyTo(table, new Applied(index, Instant.EPOCH, index));
		}
		assertThat(table.works()).hasSizeLessThanOrEqualTo(2500).containsKeys("order", jobs.get(4000));
		assertThat(table.finished.latestLoss()).isNull();

		new Keep(new Retention(DAY.toMillis(), 100, Long.MAX_VALUE)).applyTo(table,
				new Applied(0, Instant.ofEpochMilli(7), 0));
		assertThat(table.finished.latestLoss()).isEqualTo(new FinishedWorks.Loss(7, 7, true));
	}

	private void finish(String id, String result) {
		int turn = this.commands.size();
		this.commands.add(new Start(id, METHOD, "1", null));
		this.commands.add(new End(id, turn, false, State.DONE, result));
	}

	private void keep(Duration time, int works, long bytes) {
		this.commands.add(new Keep(new Retention(time.toMillis(), works, bytes)));
	}

	private WorkTable table() {
		return CommandCheck.apply(WorkTable.TYPE, this.commands);
	}

}
