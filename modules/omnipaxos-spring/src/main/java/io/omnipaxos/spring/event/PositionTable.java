package io.omnipaxos.spring.event;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import io.omnipaxos.spring.internal.jdbc.Tables;
import io.omnipaxos.spring.internal.jdbc.UnusableTablesException;
import io.omnipaxos.support.internal.h2.EmbeddedH2;
import io.omnipaxos.support.internal.shared.DatabaseKind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.DigestUtils;

/**
 * The table of positions, and that of skipped events. Creates them if they are missing.
 */
final class PositionTable {

	private static final String POSITIONS = "omnipaxos_projection";

	private static final String SKIPPED = "omnipaxos_skipped_event";

	private static final int MAX_PLACE = 500;

	private static final Logger logger = LoggerFactory.getLogger(PositionTable.class);

	private static final int MAX_KEY = 100;

	private static final String NO_HISTORY = "-";

	private final JdbcTemplate jdbc;

	private final GuardedTransactions transactions;

	private final String name;

	private final boolean skips;

	/** Where the logs of this node are, or {@code null} if that is not recorded. */
	private volatile @Nullable String place;

	/** Whether this object has recorded the place. */
	private volatile boolean placed;

	private boolean prepared;

	private volatile boolean withHistory = true;

	private volatile boolean committing;

	PositionTable(GuardedTransactions transactions, Projection settings, @Nullable String place) {
		this.place = (place != null) ? stored(place) : null;
		this.jdbc = transactions.jdbc();
		this.transactions = transactions;
		this.name = settings.name();
		this.skips = settings.skip();
	}

	/**
	 * Returns the position. Databases may treat names as equal that differ in case,
	 * accents or trailing spaces, and another application may have a projection of this
	 * name: then there are rows with two keys.
	 * @param owner owner of the position
	 */
	Position read(String owner) {
		prepare();
		return this.transactions.run((status) -> select(owner));
	}

	/** Returns the position, in the current transaction. */
	Position select(String owner) {
		String own = own(owner).key();
		List<Position> found = rows(" WHERE name = ? OR name = ?", this.name, own);
		return found.stream()
			.filter((row) -> row.key().equals(own))
			.findFirst()
			.or(() -> found.stream().filter((row) -> row.key().equals(this.name)).findFirst())
			.orElse(Position.none(found.isEmpty() ? this.name : own));
	}

	/** Returns a new position in a row that no other projection uses. */
	Position own(String owner) {
		String digest = "#" + DigestUtils.md5DigestAsHex((this.name + "\n" + owner).getBytes(StandardCharsets.UTF_8))
			.substring(0, 12);
		return Position.none(this.name.substring(0, Math.min(this.name.length(), MAX_KEY - digest.length())) + digest);
	}

	/** Returns the positions that projections of this name have, in all applications. */
	List<Position> namesakes() {
		return query("").stream()
			.filter((row) -> row.key().equals(this.name) || row.key().equals(own(row.owner()).key()))
			.toList();
	}

	Position row(String key) {
		prepare();
		return query(" WHERE name = ?", key).stream().findFirst().orElse(Position.none(key));
	}

	void requireHistory() {
		if (!this.withHistory) {
			throw new IllegalStateException("A projection that names its 'tables' needs the column 'history' in "
					+ POSITIONS + ". The statement that adds it was logged");
		}
	}

	/** Only the first time: if a table disappears later, it may be restored. */
	private synchronized void prepare() {
		if (this.prepared) {
			return;
		}
		if (this.transactions.run((status) -> keepTransactionsWhole()) == DatabaseKind.H2) {
			this.jdbc.execute(PositionTable::checkTableCopies);
		}
		Tables tables = new Tables(this.transactions);
		try {
			tables.require("projections",
					(this.skips || !tables.has(POSITIONS)) ? List.of(SKIPPED, POSITIONS) : List.of(POSITIONS));
		}
		catch (UnusableTablesException ex) {
			throw new PositionUnavailableException(String.valueOf(ex.getMessage()), ex.getCause());
		}
		addColumns(tables);
		this.prepared = true;
	}

	/**
	 * The application's own code may have altered a table, without a tool for migrations.
	 */
	private static boolean checkTableCopies(Connection connection) throws SQLException {
		try {
			EmbeddedH2.checkTableCopies(connection);
			return true;
		}
		catch (IllegalStateException ex) {
			throw new PositionUnavailableException("The tables don't match the position", ex);
		}
	}

	/** Earlier releases created the table without these columns, and still write rows. */
	private void addColumns(Tables tables) {
		String forHistory = tables.addColumn(POSITIONS, "history");
		if (forHistory != null) {
			this.withHistory = false;
			logger.warn("A projection can't detect that the log was restored from a backup. Run this statement, and"
					+ " restart the application: {}", forHistory);
		}
		// Without this column, an operator has to accept each start with empty storage.
		String forPlace = (this.place != null) ? tables.addColumn(POSITIONS, "written_by") : null;
		if (forPlace != null) {
			this.place = null;
			logger.info("Projections can't record which machine has written their positions. To allow that, run: {}",
					forPlace);
		}
	}

	/** Returns a place as the table has it. */
	static String stored(String place) {
		String plain = StoredText.plain(place);
		return plain.substring(0, Math.min(plain.length(), MAX_PLACE));
	}

	/** Returns where the log of a position is, or an empty text if that is not known. */
	String placeOf(Position position) {
		return (this.place != null) ? findPlace(position.key()) : "";
	}

	private String findPlace(String key) {
		List<String> places = this.transactions
			.run((status) -> this.jdbc.query("SELECT written_by FROM omnipaxos_projection WHERE name = ?",
					(row, number) -> Objects.requireNonNullElse(row.getString(1), ""), key));
		return places.isEmpty() ? "" : places.get(0);
	}

	/**
	 * H2 writes asynchronously, and what it has written is consistent for each table, but
	 * not for all together: after a crash, a position may be stored without the work that
	 * belongs to it. So each commit is written at once, and {@link EmbeddedH2} keeps
	 * concurrent commits from doing the same.
	 */
	private DatabaseKind keepTransactionsWhole() {
		ConnectionCallback<Boolean> commits = (connection) -> connection.getMetaData()
			.dataDefinitionCausesTransactionCommit();
		this.committing = Boolean.TRUE.equals(this.jdbc.execute(commits));
		DatabaseKind server = this.transactions.server();
		if (server == DatabaseKind.H2) {
			try {
				this.jdbc.execute("SET WRITE_DELAY 0");
				this.jdbc.execute((ConnectionCallback<Boolean>) EmbeddedH2::protect);
			}
			catch (DataAccessException ex) {
				logger.warn("If this process is killed, H2 may keep the position of a projection and lose what it has"
						+ " written. To prevent that, give the user of the data source admin rights", ex);
			}
		}
		return server;
	}

	private List<Position> query(String condition, Object... values) {
		return this.transactions.run((status) -> rows(condition, values));
	}

	private List<Position> rows(String condition, Object... values) {
		String history = this.withHistory ? "history" : "NULL";
		return this.jdbc.query("SELECT name, next_index, %s FROM omnipaxos_projection%s".formatted(history, condition),
				(row, number) -> new Position(row.getString(1), row.getLong(2), row.getString(3)), values);
	}

	/** Returns the same position, marked as being filled. */
	Position startingOver(Position wanted) {
		return wanted.movedTo(Position.STARTING_OVER, wanted.log(), UUID.randomUUID().toString(), wanted.owner());
	}

	/**
	 * Writes a position in the current transaction, if the row has not changed.
	 * @return whether it was written
	 */
	boolean write(Position from, Position to) {
		int rows = GuardedTransactions.claim(this::describe, () -> from.isNew() ? insert(to) : update(from, to));
		if (rows == 1 && this.place != null && (!this.placed || !from.log().equals(to.log()))) {
			this.jdbc.update("UPDATE omnipaxos_projection SET written_by = ? WHERE name = ?", this.place, to.key());
			this.placed = true;
		}
		return rows == 1;
	}

	private String describe() {
		return "The projection " + this.name;
	}

	/** All instances try this for the first event, and PostgreSQL would log conflicts. */
	private int insert(Position to) {
		String quietly = this.transactions.isPostgreSql() ? " ON CONFLICT DO NOTHING" : "";
		return this.withHistory
				? this.jdbc.update(
						"INSERT INTO omnipaxos_projection (name, next_index, history) VALUES (?, ?, ?)" + quietly,
						to.key(), to.next(), historyOf(to))
				: this.jdbc.update("INSERT INTO omnipaxos_projection (name, next_index) VALUES (?, ?)" + quietly,
						to.key(), to.next());
	}

	private int update(Position from, Position to) {
		return this.withHistory
				? this.jdbc.update(
						"UPDATE omnipaxos_projection SET next_index = ?, history = ? WHERE name = ? AND next_index = ?"
								+ " AND COALESCE(history, '-') = ?",
						to.next(), historyOf(to), to.key(), from.next(), historyOf(from))
				: this.jdbc.update("UPDATE omnipaxos_projection SET next_index = ? WHERE name = ? AND next_index = ?",
						to.next(), to.key(), from.next());
	}

	private static String historyOf(Position position) {
		return Objects.requireNonNullElse(position.history(), NO_HISTORY);
	}

	/**
	 * Deletes a position in the current transaction, if the row has not changed.
	 * @return whether it was deleted
	 */
	boolean delete(Position position) {
		return this.jdbc.update("DELETE FROM omnipaxos_projection WHERE name = ? AND next_index = ?", position.key(),
				position.next()) == 1;
	}

	/** Returns whether statements such as TRUNCATE commit a transaction. */
	boolean commitsAtTruncate() {
		return this.committing;
	}

	/** Inserts a row that is never committed, and waits for others that do so. */
	void lock(String key) {
		GuardedTransactions.claim(this::describe,
				() -> this.jdbc.update("INSERT INTO omnipaxos_projection (name, next_index) VALUES (?, 0)",
						"#" + DigestUtils.md5DigestAsHex(key.getBytes(StandardCharsets.UTF_8))));
	}

}
