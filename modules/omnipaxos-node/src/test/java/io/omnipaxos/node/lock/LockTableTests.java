package io.omnipaxos.node.lock;

import java.time.Duration;
import java.time.Instant;

import io.omnipaxos.node.lock.LockTable.Release;
import io.omnipaxos.node.lock.LockTable.Take;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Schedule;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Locks while the time of the cluster does not pass evenly. */
class LockTableTests {

	/** Like an operator after a clock was ahead. */
	@Test
	void aLockIsKeptNoLongerThanAskedForWhereTheTimeIsSetBack() {
		LockTable table = new LockTable();
		Instant wrong = Instant.parse("2040-01-01T00:00:00Z");
		new Take("report", 1, 1, 10_000, 60_000, 90_000).applyTo(table, new Applied(0, wrong, 0));

		Applied at = new Applied(1, Instant.parse("2026-01-01T00:00:00Z"), 0);
		new Release("report", 1, 1).applyTo(table, at);
		assertThat(at.schedule().commands()).extracting(Schedule.Later::delay).containsExactly(Duration.ofMinutes(1));
	}

}
