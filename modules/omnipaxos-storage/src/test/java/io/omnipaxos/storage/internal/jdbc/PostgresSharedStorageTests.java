package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.postgresql.ds.PGSimpleDataSource;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** What shared logs do only on PostgreSQL, and with rows that others have changed. */
@Tag("full")
@Isolated("A new schema discards the plans of all sessions")
@Timeout(Patience.SECONDS)
class PostgresSharedStorageTests {

	private static final long LOG = 5;

	private static final Anchor ORIGIN = Anchor.origin(LOG);

	private static final List<Entry> ENTRIES = List
		.of(new Entry.Command(new ProposalId(new NodeId(2), 1, 1), Payload.ofText("a")));

	private final PGSimpleDataSource dataSource = SharedStorageTests.Kind.postgres();

	private final JdbcSharedStorage storage = new JdbcSharedStorage(this.dataSource, "shop");

	private Connection other;

	@BeforeEach
	void createLog() throws SQLException {
		this.storage.createTables();
		this.storage.begin(LOG);
		this.storage.register(List.of(new SharedLog("orders", LOG, null, null)));
		this.other = this.dataSource.getConnection();
	}

	@AfterEach
	void close() throws SQLException {
		this.storage.close();
		this.other.close();
	}

	@Test
	void failuresThatAPoolerCausesNameItsSettings() {
		try (KeptConnection kept = new KeptConnection(this.dataSource)) {
			assertThatThrownBy(() -> kept.read("Reading", (open) -> open.change("execute of_another_session")))
				.hasMessageContaining("prepareThreshold=0");
			assertThatThrownBy(() -> kept.read("Reading", (open) -> {
				open.change("prepare twice as select 1");
				return open.change("prepare twice as select 1");
			})).hasMessageContaining("prepareThreshold=0");
			assertThatThrownBy(() -> kept.read("Reading", (open) -> {
				open.connection().setNetworkTimeout(Runnable::run, 50);
				return open.rows("select pg_sleep(5)", (row) -> true);
			})).hasMessageContaining("its pool is smaller");
			assertThatThrownBy(() -> kept.read("Reading", (open) -> open.change("nonsense")))
				.hasMessageNotContaining("pooler");
		}
	}

	@Test
	void anAppendSkipsAPositionThatIsBeingWrittenAndTheNextOneFillsItsGap() throws SQLException {
		this.other.setAutoCommit(false);
		SharedBatches.append(KeptConnection.Session.of(new LentConnection(this.other)),
				List.of(new Append(ORIGIN, 11, ENTRIES)));

		this.storage.append(List.of(new Append(ORIGIN, 12, ENTRIES)));
		assertThat(batches()).extracting(Batch::position).containsExactly(0L, 2L);
		this.other.rollback();
		this.storage.append(List.of(new Append(ORIGIN, 13, List.of())));

		assertThat(batches()).extracting(Batch::mark).containsExactly(1L, 13L, 12L);
	}

	@Test
	void anAppendCommitsSynchronouslyWhateverTheSessionSays() throws SQLException {
		Sql.change(this.other, """
				create function refuse() returns trigger language plpgsql as
				$$ begin assert current_setting('synchronous_commit') = 'on'; return null; end $$;
				create constraint trigger at_commit after insert on omnipaxos_shared_batch
				initially deferred for each row execute function refuse()""");
		this.storage.close();
		this.dataSource.setOptions("-c synchronous_commit=off");

		this.storage.append(List.of(new Append(ORIGIN, 11, ENTRIES)));

		assertThat(batches()).hasSize(2);
		assertThatThrownBy(() -> this.storage.begin(LOG + 1)).hasMessageContaining("assertion failed");
	}

	/** The server commits only after it has sent the result. */
	@Test
	void aWriterThatFreezesBeforeItReadsALongPageHoldsNoPosition() throws SQLException {
		List<Entry> large = List
			.of(new Entry.Command(new ProposalId(new NodeId(3), 1, 1), Payload.of(new byte[16_000])));
		this.storage.append(List.of(new Append(ORIGIN, 11, large)));
		Sql.change(this.other, "insert into omnipaxos_shared_batch select 5, n, n - 1, 100 + n, data"
				+ " from omnipaxos_shared_batch, generate_series(2, 250) n where batch_position = 1");
		this.dataSource.setSocketFactory(FreezingSockets.class.getName());
		try (JdbcSharedStorage frozen = new JdbcSharedStorage(this.dataSource, "shop")) {
			frozen.logs();

			CompletableFuture<List<Page>> pages = FreezingSockets.whileFrozen(
					() -> frozen.appendAndRead(List.of(new Append(ORIGIN, 12, ENTRIES)), List.of(ORIGIN)), () -> await()
						.until(() -> Sql.isTrue(this.other, "select count(*) = 252 from omnipaxos_shared_batch")));

			assertThat(pages.join().get(0).batches()).isEqualTo(batches()).endsWith(new Batch(251, 250, 12, ENTRIES));
		}
	}

	/** A server keeps the plan of a statement that it has run a few times. */
	@Test
	void statementsDoNotScanALogThatHasGrownSinceTheirPlans() throws SQLException {
		KeptConnection.Session session = sessionInTransaction();
		Sql.change(this.other, "analyze omnipaxos_shared_batch");
		appendAfter(session, 0);
		growFrom(21);
		for (long last = 19_000; last < 20_000; last += 200) {
			SharedBatches.read(session, List.of(new Anchor(LOG, last, List.of(last))));
		}
		long before = rowsRead();

		appendAfter(session, 20_000);

		assertThat(rowsRead() - before).isLessThan(1000);
	}

	/** Planning a statement takes longer than running it. */
	@Test
	void statementsOnALongLogKeepTheirPlans() throws SQLException {
		KeptConnection.Session session = sessionInTransaction();
		growFrom(1);
		Sql.change(this.other, "analyze omnipaxos_shared_batch");
		long before = rowsRead();

		appendAfter(session, 20_000);

		assertThat(rowsRead() - before).isLessThan(1000);
		assertThat(Sql.rows(this.other, "select generic_plans from pg_prepared_statements where custom_plans >= 5",
				(row) -> row.getLong(1)))
			.hasSize(3)
			.allMatch((uses) -> uses > 5);
	}

	@Test
	void goodPlansAreKeptWhileALogGrows() throws SQLException {
		KeptConnection.Session session = sessionInTransaction();
		appendAfter(session, 0);
		growFrom(21);
		for (long last = 19_000; last < 20_000; last += 200) {
			SharedBatches.read(session, List.of(new Anchor(LOG, last, List.of(last))));
		}

		appendAfter(session, 20_000);

		long planned = Sql.row(this.other, "select max(custom_plans) from pg_prepared_statements",
				(row) -> row.getLong(1));
		assertThat(planned).as("executions with their own plan, which the first five have").isEqualTo(5);
	}

	private KeptConnection.Session sessionInTransaction() throws SQLException {
		this.other.setAutoCommit(false);
		return KeptConnection.Session.of(new LentConnection(this.other));
	}

	/** Adds batches up to position 20,000, whose marks are their positions. */
	private void growFrom(long position) throws SQLException {
		Sql.change(this.other,
				"insert into omnipaxos_shared_batch select 5, n, n - 1, n, '' from generate_series(?, 20000) n",
				position);
	}

	private static void appendAfter(KeptConnection.Session session, long position) throws SQLException {
		for (long last = position; last < position + 20; last++) {
			List<Anchor> anchors = List.of(new Anchor(LOG, last, List.of(Math.max(last, 1))));
			List<Page> pages = SharedBatches.appendAndRead(session,
					List.of(new Append(anchors.get(0), last + 1, ENTRIES)), anchors);
			assertThat(SharedBatches.read(session, anchors)).isEqualTo(pages);
			assertThat(pages.get(0).batches()).hasSize(2);
		}
	}

	private long rowsRead() throws SQLException {
		return Sql.row(this.other, "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables"
				+ " where relid = 'omnipaxos_shared_batch'::regclass", (row) -> row.getLong(1));
	}

	@Test
	void aDamagedBatchIsNamed() throws SQLException {
		this.storage.append(List.of(new Append(ORIGIN, 11, ENTRIES)));
		Sql.change(this.other, "update omnipaxos_shared_batch set data = data || 'x' where batch_position = 1");

		assertThatThrownBy(this::batches).hasMessageContaining("log_id 5 and batch_position 1 is damaged");
	}

	@Test
	void aLaterFormatIsRefused() throws SQLException {
		Sql.change(this.other, "update omnipaxos_shared_log set format_version = 2");

		assertThatThrownBy(this.storage::logs).hasMessageContaining("Log orders is stored in format 2");
	}

	private List<Batch> batches() {
		return this.storage.read(List.of(ORIGIN)).get(0).batches();
	}

}
