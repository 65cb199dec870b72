package io.omnipaxos.node.internal.heap;

import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What lowers the limit in a heap of 1000 MB, and what does not. */
class RoomTests {

	private static final long MB = 1 << 20;

	private final Room room = new Room(1000 * MB);

	@Test
	void aLimitThatIsSetLeavesNoRoomForALargeCopy() {
		this.room.measured("orders", 100 * MB);
		this.room.measured("locks", MB);
		assertThat(this.room.fitsCopyOf("orders")).isTrue();

		this.room.limit(50 * MB);
		assertThat(this.room.fitsCopyOf("orders")).isFalse();
		assertThat(this.room.fitsCopyOf("locks")).isTrue();
	}

	@Test
	void aSmallInstanceOnlyLimitsTheStatesThatItHas() {
		this.room.limit(500 * MB);
		this.room.measured("orders", 100 * MB);
		this.room.measured("locks", MB);
		this.room.others(Map.of("tool", RoomReport.of(new RoomReport(20 * MB, Set.of("locks")).text())));
		assertThat(this.room.limit()).isEqualTo(500 * MB);

		this.room.others(Map.of("worker", RoomReport.of(new RoomReport(120 * MB, Set.of("orders")).text())));
		assertThat(this.room.limit()).isEqualTo(121 * MB);
		assertThat(this.room.report().limit()).isEqualTo(500 * MB);
	}

}
