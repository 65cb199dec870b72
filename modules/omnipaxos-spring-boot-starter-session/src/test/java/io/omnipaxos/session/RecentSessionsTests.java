package io.omnipaxos.session;

import java.time.Instant;
import java.util.Map;
import java.util.stream.IntStream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.session.RecentSessions.Kind;
import io.omnipaxos.session.RecentSessions.Transition;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RecentSessionsTests {

	private final StoredSession session = new StoredSession(SessionIds.of("id"), 0, 0, -1, "", Map.of());

	private final RecentSessions recent = new RecentSessions(3 * this.session.size());

	@Test
	void oldestAreDroppedBeyondTheSize() {
		IntStream.range(0, 5).forEach((index) -> add(index, 0));
		assertThat(this.recent.from(0)).map(Transition::index).containsExactly(2L, 3L, 4L);
		assertThat(this.recent.from(4)).map(Transition::index).containsExactly(4L);
	}

	@Test
	void sessionsAreKeptForAMinute() {
		add(0, 0);
		add(1, 30);
		add(2, 61);
		assertThat(this.recent.from(0)).map(Transition::index).containsExactly(1L, 2L);
	}

	private void add(long index, long second) {
		this.recent.add(Kind.ENDED, this.session, new Applied(index, Instant.ofEpochSecond(second), 0));
	}

}
