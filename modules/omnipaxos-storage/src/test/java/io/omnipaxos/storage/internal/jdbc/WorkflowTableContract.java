package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.support.internal.shared.WorkflowTable.Selection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.support.internal.shared.WorkflowRow.ENDED;
import static io.omnipaxos.support.internal.shared.WorkflowTable.IDS_AT_ONCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** What the table of workflows does on each database. */
abstract class WorkflowTableContract {

	static final long LOG = 1L << 62;

	static final long NEVER = Long.MAX_VALUE;

	/** An hour that the clocks of Berlin have shown twice. */
	static final long STARTED = Instant.parse("2025-10-26T00:30:00.123Z").toEpochMilli();

	private static final Selection ALL = new Selection(null, null, "", null);

	private static final Duration WEEK = Duration.ofDays(7);

	DataSource database;

	WorkflowTable table;

	private JdbcSharedStorage storage;

	/** Returns an empty database. */
	abstract DataSource newDatabase();

	/** Returns the same database for sessions that are not in UTC. */
	abstract DataSource inAnotherZone();

	/** Returns an expression for a column's time in UTC, as a text. */
	abstract String inUtc(String column);

	/** Returns the same database for a user who may only select from the table. */
	abstract DataSource ofReader();

	@BeforeEach
	void create() {
		this.database = newDatabase();
		this.storage = new JdbcSharedStorage(this.database, "shop");
		this.table = this.storage.workflows(LOG).orElseThrow();
		assertThat(this.table.prepare(true)).isNull();
	}

	@AfterEach
	void close() {
		if (this.storage != null) {
			this.storage.close();
		}
	}

	@Test
	void onlyAHigherRevisionReplacesARow() {
		WorkflowRow done = new WorkflowRow(new Head("a", "ship", "DONE", 7, 6, ENDED, 9, 3), null, null, "2", null,
				"{ }");
		write(waiting("a", 5), waiting("b", 7), waiting("c", 6));

		write(done, ended("b", 6, 9), ended("c", 6, 9), waiting("d", 0));

		assertThat(this.table.rows(List.of("a", "b", "c", "d", "e"))).containsExactlyInAnyOrder(done, waiting("b", 7),
				waiting("c", 6), waiting("d", 0));
		assertThat(texts("select id from omnipaxos_workflow where ended_at is not null")).containsExactly("a");
	}

	@Test
	void nothingIsWrittenAfterTheDeadline() {
		long now = System.currentTimeMillis();
		this.table.write(List.of(waiting("a", 1)), now + 600_000);

		for (List<WorkflowRow> late : List.of(List.of(waiting("a", 2)), List.of(waiting("b", 2)),
				List.of(waiting("b", 2), waiting("c", 2)))) {
			assertThatExceptionOfType(StorageException.class).isThrownBy(() -> this.table.write(late, now - 600_000));
		}

		assertThat(this.table.page(ALL, "", 10)).containsExactly(waiting("a", 1).head());
	}

	@Test
	void theErrorOfALateWriteQuotesNoValue() {
		WorkflowRow row = new WorkflowRow(waiting("a", 1).head(), "pay", "\"token-4711\"", null, "[]", "{}");

		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> this.table.write(List.of(row), 0))
			.withMessageNotContaining("token-4711");
	}

	@Test
	void similarIdsHaveTheirOwnRows() {
		List<String> ids = List.of("a", "a ", "A", "ä", "a\0", "a\uffff", "a\uffff\u0800", "a😀", "a😁", "a\ud83d",
				"a?", "a%", "a_", "a!", "a\\", "a'", "😀".repeat(100), "\0".repeat(200));
		List<WorkflowRow> rows = ids.stream()
			.map((id) -> new WorkflowRow(new Head(id, id, "WAITING", STARTED, 1, "line", 1, 1), id, "\"😀\"", null,
					null, "{}"))
			.toList();

		this.table.write(rows, NEVER);

		assertThat(rows).allSatisfy((row) -> {
			String id = row.head().id();
			assertThat(this.table.rows(List.of(id))).containsExactly(row);
			assertThat(this.table.page(new Selection(null, id, "", id), "", 10)).containsExactly(row.head());
		});
		assertThat(List.of("a ", "A", "a%", "a_", "a!", "a\\", "a\0", "a😀"))
			.allSatisfy((prefix) -> assertThat(ids(this.table.page(new Selection(null, null, prefix, null), "", 10)))
				.containsExactly(prefix));
	}

	@Test
	void halfOfAPairInAValueStaysTheSameJson() {
		write(new WorkflowRow(waiting("a", 1).head(), null, "\"😀\ud83d\"", null, null, "{}"));

		assertThat(this.table.rows(List.of("a")).get(0).argument()).isEqualTo("\"😀\\ud83d\"");
	}

	@Test
	void timesDoNotDependOnTheZoneOfASession() {
		try (WorkflowTable abroad = tableIn(inAnotherZone())) {
			abroad.write(List.of(ended("a", 1, STARTED + 3_600_000)), System.currentTimeMillis() + 600_000);

			assertThat(abroad.heads(List.of("a"))).isEqualTo(this.table.heads(List.of("a")))
				.containsExactly(ended("a", 1, STARTED + 3_600_000).head());
		}
		assertThat(texts("select %s from omnipaxos_workflow".formatted(inUtc("started_at"))).get(0))
			.startsWith("2025-10-26 00:30:00.123");
		assertThat(texts("select %s from omnipaxos_workflow".formatted(inUtc("ended_at"))).get(0))
			.startsWith("2025-10-26 01:30:00.123");
	}

	@Test
	void aLineIsInTheOrderOfPlacesAndIds() {
		write(ended("e", 1, 1), ended("b", 1, 2), ended("a", 1, 2), ended("C", 1, 2), ended("d", 1, 3),
				ended("f", 1, 4), waiting("g", 1));

		assertThat(ids(this.table.line(ENDED, Long.MIN_VALUE, "", 3, 10))).containsExactly("e", "C", "a", "b", "d");
		assertThat(ids(this.table.line(ENDED, 2, "a", NEVER, 2))).containsExactly("b", "d");
		assertThat(ids(this.table.line("resting", Long.MIN_VALUE, "", NEVER, 10))).containsExactly("g");
		assertThat(this.table.line(ENDED, 4, "f", NEVER, 10)).isEmpty();
	}

	@Test
	void pagesAreInTheOrderOfIds() {
		write(waiting("b-2", 1), ended("b-10", 1, 1), waiting("B", 1), waiting("a", 1), waiting("c", 1));

		assertThat(ids(this.table.page(ALL, "", 3))).containsExactly("B", "a", "b-10");
		assertThat(ids(this.table.page(ALL, "b-10", 3))).containsExactly("b-2", "c");
		assertThat(ids(this.table.page(new Selection("WAITING", "order", "b", "pay"), "", 3))).containsExactly("b-2");
		assertThat(this.table.count(new Selection("WAITING", null, "", null), 10)).isEqualTo(4);
		assertThat(this.table.count(ALL, 2)).isEqualTo(2);
	}

	@Test
	void theLatestStartsComeFirst() {
		this.table.write(Stream.of(2, 4, 1, 3)
			.map((n) -> row(new Head("w" + (9 - n), "order", (n < 4) ? "DONE" : "CANCELLED", n, 1, ENDED, 9, 1)))
			.toList(), NEVER);

		assertThat(ids(this.table.latest(new Selection("DONE", null, "", null), 2))).containsExactly("w6", "w7");
		assertThat(ids(this.table.started(new Selection("DONE", null, "", null), 2, 3, Integer.MAX_VALUE)))
			.containsExactly("w7", "w6");
		assertThat(ids(this.table.started(new Selection("DONE", null, "", null), 2, 1, 5))).containsExactly("w7", "w8");
	}

	@Test
	void rowsAreReadyIfTheyAreDueOrAtNoStep() {
		write(row(new Head("due", "order", "WAITING", 1, 1, "resting", 5, 1)),
				row(new Head("sleeping", "order", "WAITING", 1, 1, "resting", 6, 1)), new WorkflowRow(
						new Head("new", "order", "WAITING", 1, 1, "resting", NEVER, 1), null, "1", null, "[]", "{}"));
		assertThat(ids(this.table.page(ALL.with(new WorkflowTable.Readiness(true, 5)), "", 5))).containsExactly("due",
				"new");
		assertThat(ids(this.table.page(ALL.with(new WorkflowTable.Readiness(false, 5)), "", 5)))
			.containsExactly("sleeping");
	}

	@Test
	void rowsThatEndedLongAgoAreDeletedInPortions() {
		long now = System.currentTimeMillis();
		this.table.write(IntStream.range(0, IDS_AT_ONCE).mapToObj((n) -> ended("old" + n, 1, n)).toList(), NEVER);
		write(ended("old", 1, now - 2 * WEEK.toMillis()), ended("recent", 1, now), waiting("waits", 1));

		assertThat(this.table.deleteEnded(WEEK, 0)).as("by a clock that is behind").isFalse();
		assertThat(this.table.deleteEnded(WEEK, now)).isTrue();
		assertThat(ids(this.table.page(ALL, "", 10))).containsExactly("old", "recent", "waits");
		assertThat(this.table.deleteEnded(WEEK, now + 9 * WEEK.toMillis())).as("by a clock that is ahead").isFalse();
		assertThat(ids(this.table.page(ALL, "", 10))).containsExactly("recent", "waits");
	}

	@Test
	void eachLogHasItsOwnRows() {
		WorkflowTable other = this.storage.workflows(LOG - 1).orElseThrow();
		write(ended("a", 5, 1));
		other.write(List.of(ended("a", 1, 2), ended("b", 1, 2)), NEVER);

		assertThat(List.of(this.table.heads(List.of("a", "b")), this.table.page(ALL, "", 10),
				this.table.line(ENDED, 0, "", NEVER, 10), this.table.latest(new Selection("DONE", null, "", null), 10)))
			.containsOnly(List.of(ended("a", 5, 1).head()));
		this.table.deleteEnded(WEEK, System.currentTimeMillis());

		assertThat(this.table.count(ALL, 10)).isZero();
		assertThat(other.rows(List.of("a", "b"))).containsExactlyInAnyOrder(ended("a", 1, 2), ended("b", 1, 2));
	}

	@Test
	void aMissingTableIsOnlyCreatedOnRequest() {
		LogRows.execute(this.database, "drop table omnipaxos_workflow");

		assertThat(this.table.prepare(false)).contains("omnipaxos_workflow is missing");
		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> this.table.heads(List.of("a")))
			.withMessageContaining("a table is missing");
		assertThat(this.table.prepare(true)).isNull();
		assertThat(this.table.heads(List.of("a"))).isEmpty();
	}

	@Test
	void missingRightsAreNamed() {
		try (WorkflowTable ofReader = tableIn(ofReader())) {
			assertThat(ofReader.prepare(true)).contains("grant SELECT, INSERT, UPDATE and DELETE", "schema-shared-");

			LogRows.execute(this.database, "drop table omnipaxos_workflow");

			assertThat(ofReader.prepare(true)).contains("can't create or use the table");
		}
	}

	static WorkflowTable tableIn(DataSource database) {
		return new JdbcSharedStorage(database, "shop").workflows(LOG).orElseThrow();
	}

	static WorkflowRow waiting(String id, long revision) {
		return row(new Head(id, "order", "WAITING", STARTED, revision, "resting", NEVER, 10));
	}

	private static WorkflowRow ended(String id, long revision, long time) {
		return row(new Head(id, "order", "DONE", STARTED, revision, ENDED, time, 10));
	}

	private static WorkflowRow row(Head head) {
		return new WorkflowRow(head, "pay", "1", null, "[]", "{}");
	}

	private void write(WorkflowRow... rows) {
		this.table.write(List.of(rows), NEVER);
	}

	private static List<String> ids(List<Head> heads) {
		return heads.stream().map(Head::id).toList();
	}

	List<String> texts(String query) {
		try (Connection connection = this.database.getConnection()) {
			return Sql.rows(connection, query, (row) -> row.getString(1));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
