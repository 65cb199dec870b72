package io.omnipaxos.spring.event;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.DigestUtils;

/**
 * The table of positions, and that of skipped events. Creates them if they are missing.
 */
final class PositionTable {

	/** The table that is checked is created last. */
	private static final List<String> TABLES = List.of("""
			CREATE TABLE omnipaxos_skipped_event (
				name VARCHAR(100) NOT NULL, event VARCHAR(50) NOT NULL, content VARCHAR(4000) NOT NULL,
				reason VARCHAR(4000) NOT NULL, skipped_at TIMESTAMP NOT NULL, PRIMARY KEY (name, event))""", """
			CREATE TABLE omnipaxos_projection (
				name VARCHAR(100) NOT NULL PRIMARY KEY, next_index BIGINT NOT NULL, history VARCHAR(500),
				written_by VARCHAR(500))""");

	/** Earlier releases created the table without this column, and still write rows. */
	private static final String COLUMN = "ALTER TABLE omnipaxos_projection ADD history VARCHAR(500)";

	private static final String PLACE_COLUMN = "ALTER TABLE omnipaxos_projection ADD written_by VARCHAR(500)";

	private static final int MAX_PLACE = 500;

	private static final Logger logger = LoggerFactory.getLogger(PositionTable.class);

	private static final int MAX_KEY = 100;

	private static final String NO_HISTORY = "-";

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transactions;

	private final String name;

	/** Where the logs of this node are, or {@code null} if that is not recorded. */
	private volatile @Nullable String place;

	/** Whether this object has recorded the place. */
	private volatile boolean placed;

	private boolean prepared;

	private volatile boolean withHistory = true;

	private volatile boolean committing;

	PositionTable(JdbcTemplate jdbc, TransactionTemplate transactions, String name, @Nullable String place) {
		this.place = (place != null) ? stored(place) : null;
		this.jdbc = jdbc;
		this.transactions = transactions;
		this.name = name;
	}

	/**
	 * Returns the position. Databases may treat names as equal that differ in case,
	 * accents or trailing spaces, and another application may have a projection of this
	 * name: then there are rows with two keys.
	 * @param owner owner of the position
	 */
	Position read(String owner) {
		prepare();
		String own = own(owner).key();
		List<Position> found = find(own);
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

	/** Only the first time: if a table disappears later, it may be restored. */
	private synchronized void prepare() {
		if (this.prepared) {
			return;
		}
		keepTransactionsWhole();
		try {
			find(this.name);
		}
		catch (BadSqlGrammarException ex) {
			make();
		}
		if (this.place != null && !hasPlaces()) {
			addPlaces();
		}
		this.prepared = true;
	}

	private boolean hasPlaces() {
		try {
			findPlace(this.name);
			return true;
		}
		catch (BadSqlGrammarException ex) {
			return false;
		}
	}

	/** Without the column, an operator has to accept each start with empty storage. */
	private void addPlaces() {
		try {
			this.transactions.executeWithoutResult((status) -> this.jdbc.execute(PLACE_COLUMN));
		}
		catch (DataAccessException ex) {
			// Another node may have added it.
			if (!hasPlaces()) {
				this.place = null;
				logger.info(
						"Projections can't record which machine has written their positions. To allow that, run: {}. The database said: {}",
						PLACE_COLUMN, ex.getMostSpecificCause().getMessage());
			}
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
			.execute((status) -> this.jdbc.query("SELECT written_by FROM omnipaxos_projection WHERE name = ?",
					(row, number) -> Objects.requireNonNullElse(row.getString(1), ""), key));
		return (places == null || places.isEmpty()) ? "" : places.get(0);
	}

	/**
	 * H2 writes asynchronously, and what it has written is consistent for each table, but
	 * not for all together: after a crash, a position may be stored without the work that
	 * belongs to it. This does not happen if each commit is written at once.
	 */
	private void keepTransactionsWhole() {
		String product = this.jdbc.execute((ConnectionCallback<String>) (connection) -> {
			DatabaseMetaData database = connection.getMetaData();
			this.committing = database.dataDefinitionCausesTransactionCommit();
			return database.getDatabaseProductName();
		});
		if ("H2".equals(product)) {
			try {
				this.jdbc.execute("SET WRITE_DELAY 0");
			}
			catch (DataAccessException ex) {
				logger.warn("If this process is killed, H2 may keep the position of a projection and lose what it has"
						+ " written: add ;WRITE_DELAY=0 to the URL of the database", ex);
			}
		}
	}

	/**
	 * Each in a separate transaction, because another node may be creating them, or
	 * crashed after the first one.
	 */
	private void make() {
		DataAccessException refusal = null;
		for (String statement : List.of(TABLES.get(0), TABLES.get(1), COLUMN)) {
			try {
				this.transactions.executeWithoutResult((status) -> this.jdbc.execute(statement));
			}
			catch (DataAccessException ex) {
				refusal = ex;
			}
		}
		try {
			find(this.name);
		}
		catch (BadSqlGrammarException missing) {
			this.withHistory = false;
			goOnWithoutHistory(Objects.requireNonNullElse(refusal, missing));
		}
	}

	private void goOnWithoutHistory(DataAccessException refusal) {
		try {
			find(this.name);
		}
		catch (BadSqlGrammarException ex) {
			this.withHistory = true;
			throw new PositionUnavailableException(
					"The tables of projections are missing, and this application can't create them. Create them"
							+ " with:\n" + String.join(";\n", TABLES),
					refusal);
		}
		logger.warn("A projection can't detect that the log was restored from a backup. Run this statement, and"
				+ " restart the application: {}", COLUMN, refusal);
	}

	private List<Position> find(String own) {
		return query(" WHERE name = ? OR name = ?", this.name, own);
	}

	private List<Position> query(String condition, Object... values) {
		String history = this.withHistory ? "history" : "NULL";
		return Objects.requireNonNull(this.transactions.execute((status) -> this.jdbc.query(
				"SELECT name, next_index, %s FROM omnipaxos_projection%s".formatted(history, condition),
				(row, number) -> new Position(row.getString(1), row.getLong(2), row.getString(3)), values)));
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
		String written = Objects.requireNonNullElse(to.history(), NO_HISTORY);
		String known = Objects.requireNonNullElse(from.history(), NO_HISTORY);
		int rows;
		if (from.isNew()) {
			rows = this.withHistory
					? this.jdbc.update("INSERT INTO omnipaxos_projection (name, next_index, history) VALUES (?, ?, ?)",
							to.key(), to.next(), written)
					: this.jdbc.update("INSERT INTO omnipaxos_projection (name, next_index) VALUES (?, ?)", to.key(),
							to.next());
		}
		else {
			rows = this.withHistory ? this.jdbc
				.update("UPDATE omnipaxos_projection SET next_index = ?, history = ? WHERE name = ? AND next_index = ?"
						+ " AND COALESCE(history, '-') = ?", to.next(), written, to.key(), from.next(), known)
					: this.jdbc.update(
							"UPDATE omnipaxos_projection SET next_index = ? WHERE name = ? AND next_index = ?",
							to.next(), to.key(), from.next());
		}
		if (rows == 1 && this.place != null && (!this.placed || !from.log().equals(to.log()))) {
			this.jdbc.update("UPDATE omnipaxos_projection SET written_by = ? WHERE name = ?", this.place, to.key());
			this.placed = true;
		}
		return rows == 1;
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
	void lock(Connection connection, String key) throws SQLException {
		try (PreparedStatement insert = connection
			.prepareStatement("INSERT INTO omnipaxos_projection (name, next_index) VALUES (?, 0)")) {
			insert.setString(1, "#" + DigestUtils.md5DigestAsHex(key.getBytes(StandardCharsets.UTF_8)));
			insert.executeUpdate();
		}
	}

}
