package io.omnipaxos.session;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.session.SessionTable.Changes;
import io.omnipaxos.session.SessionTable.Outcome;
import io.omnipaxos.session.SessionTable.Save;
import io.omnipaxos.session.SessionTable.Sweep;
import io.omnipaxos.session.SessionTable.Touch;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SessionTableTests {

	private static final long LIMIT = 100_000;

	private static final long TIMEOUT = 60_000;

	private final SessionTable table = new SessionTable();

	private long now;

	@Test
	void crawlerDisplacesOnlyAnonymousSessionsThatAreNotInUse() {
		save("user", null, "ann");
		save("visitor", null, "");
		for (int i = 0; i < 10_000; i++) {
			assertThat(save("crawler " + i, null, "")).isEqualTo(Outcome.SAVED);
			new Touch(Map.of("visitor", this.now)).applyTo(this.table, at());
		}
		assertThat(this.table.size()).isBetween(LIMIT * 9 / 10, LIMIT);
		assertThat(Stream.of("user", "visitor", "crawler 9999").map(this.table::get)).doesNotContainNull();
		assertThat(this.table.get("crawler 0")).isNull();
	}

	@Test
	void usersThatFillTheLimitKeepTheirSessionsAndNewOnesAreRefused() {
		int users = 0;
		while (save("user " + users, null, "ann") == Outcome.SAVED) {
			users++;
		}
		assertThat(this.table.of("ann")).hasSize(users);
		assertThat(this.table.size()).isBetween(LIMIT * 9 / 10, LIMIT);
		assertThat(save("user 0", "user 0", "ann")).isEqualTo(Outcome.SAVED);
	}

	@Test
	void expiredSessionIsNotRevivedAndItsRoomIsFreed() {
		save("id", null, "ann");
		this.now = TIMEOUT;
		new Touch(Map.of("id", this.now)).applyTo(this.table, at());
		assertThat(save("id", "id", "ann")).isEqualTo(Outcome.ENDED);
		new Sweep().applyTo(this.table, at());
		assertThat(this.table.size()).isZero();
	}

	@Test
	void sessionsThatExpireTogetherAreRemovedInSteps() {
		for (int i = 0; i < 2500; i++) {
			new Save("id " + i, null, new Changes(0, 0, TIMEOUT, "", Map.of(), List.of()), Long.MAX_VALUE)
				.applyTo(this.table, at());
		}
		this.now = TIMEOUT;
		Applied first = at();
		new Sweep().applyTo(this.table, first);
		assertThat(first.published()).hasSize(2000);
		new Sweep().applyTo(this.table, at());
		assertThat(this.table.size()).isZero();
	}

	@Test
	void slowRequestDoesNotMoveTheLastAccessBack() {
		save("id", null, "");
		new Touch(Map.of("id", 5000L)).applyTo(this.table, at());
		save("id", "id", "");
		assertThat(this.table.get("id").accessed()).isEqualTo(5000);
	}

	private Outcome save(String id, String storedId, String principal) {
		return new Save(id, storedId,
				new Changes(0, this.now, TIMEOUT, principal, Map.of("a", new byte[500]), List.of()), LIMIT)
			.applyTo(this.table, at());
	}

	private Applied at() {
		return new Applied(0, Instant.ofEpochMilli(this.now), 0);
	}

}
