package io.omnipaxos.session;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.session.SessionTable.Delete;
import io.omnipaxos.session.SessionTable.Ended;
import io.omnipaxos.session.SessionTable.Outcome;
import io.omnipaxos.session.SessionTable.Save;
import io.omnipaxos.session.SessionTable.Sweep;
import io.omnipaxos.session.SessionTable.Touch;
import org.junit.jupiter.api.Test;

import org.springframework.session.FindByIndexNameSessionRepository;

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
			new Save("id " + i, null, new Changes(0, 0, TIMEOUT, "", Map.of(), Map.of(), List.of()), Long.MAX_VALUE)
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
	void sessionsWithManyIdsAreRemovedInSmallerSteps() {
		for (int i = 0; i < 2500; i++) {
			String storedId = (i % 50 != 0) ? "id " + (i - 1) : null;
			new Save("id " + i, storedId, new Changes(0, 0, TIMEOUT, "", Map.of(), Map.of(), List.of()), Long.MAX_VALUE)
				.applyTo(this.table, at());
		}
		this.now = TIMEOUT;
		Applied first = at();
		new Sweep().applyTo(this.table, first);
		assertThat(first.published()).hasSize(2000);
	}

	@Test
	void slowRequestDoesNotMoveTheLastAccessBack() {
		save("id", null, "");
		new Touch(Map.of("id", 5000L)).applyTo(this.table, at());
		save("id", "id", "");
		assertThat(this.table.get("id").accessed()).isEqualTo(5000);
	}

	@Test
	void oldIdFindsNothingButStillSavesAndExtends() {
		save("old", null, "");
		save("middle", "old", "ann");
		save("new", "middle", "ann");
		assertThat(save("middle", "middle", "ann")).isEqualTo(Outcome.SAVED);
		new Touch(Map.of("middle", 5000L)).applyTo(this.table, at());
		assertThat(Stream.of("old", "middle").map(this.table::get)).containsOnlyNulls();
		assertThat(this.table.get("new").accessed()).isEqualTo(5000);
	}

	@Test
	void onlyTheSameUserGetsASecondIdUntilTheNextLogin() {
		save("old", null, "");
		save("anonymous", "old", "");
		assertThat(save("unknown", "old", "")).isEqualTo(Outcome.ENDED);
		save("first", "anonymous", "ann");
		assertThat(save("unknown", "anonymous", "")).isEqualTo(Outcome.ENDED);
		assertThat(save("bob's", "anonymous", "bob")).isEqualTo(Outcome.ENDED);
		save("second", "anonymous", "ann");
		assertThat(this.table.get("first").ids().current()).containsExactly("first", "second");
		save("next", "first", "bob");
		assertThat(this.table.get("next").ids().current()).containsExactly("next");
	}

	@Test
	void logoutWithAnOldIdEndsAllIdsAndNoLoginRevivesThem() {
		save("old", null, "");
		save("first", "old", "ann");
		save("second", "old", "ann");
		Applied logout = at();
		new Delete("old").applyTo(this.table, logout);
		assertThat(logout.published()).map((event) -> ((Ended) event).id()).containsExactly("old", "first", "second");
		assertThat(save("third", "old", "ann")).isEqualTo(Outcome.ENDED);
		assertThat(this.table).usingRecursiveComparison()
			.ignoringFields("nextSweep", "recent")
			.isEqualTo(new SessionTable());
	}

	@Test
	void sessionWhoseIdChangesAllTheTimeStaysSmall() {
		save("0", null, "ann");
		for (int i = 1; i <= 2000; i++) {
			assertThat(save("" + i, "" + (i - 1), "ann")).isEqualTo(Outcome.SAVED);
		}
		save("0", "0", "ann");
		assertThat(this.table.get("2000").ids().current()).containsExactly("2000");
		assertThat(this.table.get("0")).isNull();
		assertThat(this.table.size()).isLessThan(15_000);
	}

	private Outcome save(String id, String storedId, String principal) {
		return new Save(id, storedId,
				new Changes(
						0, this.now, TIMEOUT, principal, Map.of("a", new byte[500],
								FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, new byte[0]),
						Map.of(), List.of()),
				LIMIT)
			.applyTo(this.table, at());
	}

	private Applied at() {
		return new Applied(0, Instant.ofEpochMilli(this.now), 0);
	}

}
