package io.omnipaxos.storage.internal.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.jdbc.KeptConnection.Session;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Announcements;
import io.omnipaxos.support.internal.shared.Attendance;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.Instance;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.Schema;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import org.jspecify.annotations.Nullable;

/**
 * The logs of a cluster in tables that all its instances share: in PostgreSQL, MySQL,
 * MariaDB or H2. It keeps one connection from its first use until it is closed.
 */
public final class JdbcSharedStorage implements SharedStorage {

	private static final int MAX_NAME = 255;

	/**
	 * Name of a row without data, which a cluster has from a restore or move until its
	 * first instance starts.
	 */
	private static final String UNCLAIMED = "omnipaxos.unclaimed";

	private static final String REGISTER = "insert into omnipaxos_shared_log (cluster_name, log_name, log_id,"
			+ " format_version, snapshot_id, snapshot_first, snapshot_position, snapshot_header) ";

	/** Inserts all rows or none, like the other one, but without an error. */
	private static final String REGISTER_IN_TURN = Schema.IN_TURN + """
			with fresh (cluster_name, log_name, log_id, version, id, first, last, header) as (values %s)
			""" + REGISTER
			+ """
					select cluster_name, log_name, log_id, version, id::bigint, first::bigint, last::bigint, header::bytea
					from fresh where not exists (select 1 from fresh join omnipaxos_shared_log using (cluster_name, log_name))""";

	private static final String PUBLISH = """
			update omnipaxos_shared_log
			set snapshot_id = ?, snapshot_first = ?, snapshot_position = ?, snapshot_header = ?
			where log_id = ? and coalesce(snapshot_position, -1) < ?
			and (select sum(mark) from omnipaxos_shared_batch where log_id = ? and batch_position between ? and ?) = ?
			and (select count(*) from omnipaxos_shared_snapshot where log_id = ? and snapshot_id = ?) = ?""";

	private static final Sweep.Rows BATCHES = new Sweep.Rows("omnipaxos_shared_batch", "log_id", "batch_position",
			"log_id = ? and batch_position < ?");

	private static final Sweep.Rows PIECES = new Sweep.Rows("omnipaxos_shared_snapshot", "log_id, snapshot_id",
			"byte_offset", "log_id = ? and snapshot_id = ?");

	private static final String HEAD = "select snapshot_first, snapshot_position, snapshot_id"
			+ " from omnipaxos_shared_log where log_id = ? and snapshot_first is not null";

	private static final String OLD_SNAPSHOT = "select snapshot_id from omnipaxos_shared_snapshot"
			+ " where log_id = ? and snapshot_id <> ? and batch_position <= ? fetch first 1 row only";

	private final KeptConnection connection;

	private final String cluster;

	/**
	 * Creates a storage, without connecting.
	 * @param dataSource provides separate connections to the primary server
	 * @param cluster name of the cluster, at most 255 characters
	 */
	public JdbcSharedStorage(DataSource dataSource, String cluster) {
		this.connection = new KeptConnection(dataSource);
		this.cluster = checked("cluster", cluster);
	}

	private static String checked(String kind, String name) {
		if (name.length() > MAX_NAME) {
			throw new StorageException("The name of a %s may have %s characters in a database, and '%s' has %s"
				.formatted(kind, MAX_NAME, name, name.length()), null);
		}
		return name;
	}

	/** Creates the tables that are missing. Several instances may do so at once. */
	public void createTables() {
		this.connection.write("The tables of the logs can't be created", SharedSchema::createMissing);
	}

	/**
	 * Checks that the database runs the statements of an instance, without changing it.
	 * @throws StorageException if it does not, or is unavailable
	 */
	public void tryOut() {
		this.connection.write("The database can't keep the logs", SharedSchema::tryOut);
	}

	/** Returns the schemas with these tables that the connection does not use. */
	public List<OtherSchema> otherSchemas() {
		return this.connection.read("The schemas can't be read", SharedSchema::others);
	}

	/** Returns those of the {@link #otherSchemas()} that have logs of this cluster. */
	public List<OtherSchema> otherSchemasWithLogs() {
		return this.connection.read("The schemas can't be read",
				(session) -> SharedSchema.withLogsOf(session, this.cluster));
	}

	/**
	 * Returns whether the connection may share its session with others, as behind
	 * PgBouncer. Only PostgreSQL's own driver can rule that out.
	 */
	public boolean isBehindPooler() {
		return this.connection.read("The database can't be used", (session) -> session.sql() == SharedSql.POSTGRESQL
				&& !PostgreSqlDriver.ownsSession(session.connection()));
	}

	/** Returns why commits are not durable in this database, or {@code null}. */
	public @Nullable String weakness() {
		return this.connection.read("The database can't be used", Session::dialect).weakness();
	}

	/**
	 * Returns whether a database has these tables. Unlike an instance of this class, does
	 * not make the commits of H2 durable, and so slower.
	 */
	public static boolean isIn(DataSource dataSource) throws SQLException {
		try (LentConnection lent = new LentConnection(dataSource.getConnection())) {
			lent.setAutoCommit(true);
			return Schema.of(lent.connection()).has("omnipaxos_shared_log");
		}
	}

	/** Returns the ID with which users give up the logs of a cluster. */
	public static String storageIdOf(String cluster) {
		return "database-" + cluster;
	}

	/** Returns the names of all clusters that have logs in these tables. */
	public List<String> clusters() {
		return this.connection.read("The logs can't be read",
				(session) -> session.rows(
						"select distinct cluster_name from omnipaxos_shared_log order by cluster_name",
						(row) -> row.getString(1)));
	}

	/**
	 * Returns the names of the clusters whose logs are restored or moved here, and were
	 * not {@linkplain #claim claimed} since.
	 */
	public List<String> unclaimedClusters() {
		return this.connection.read("The logs can't be read",
				(session) -> session.rows(
						"select distinct cluster_name from omnipaxos_shared_log"
								+ " where log_name in (?, ?) and moved is null order by cluster_name",
						(row) -> row.getString(1), UNCLAIMED, SharedLog.INCOMPLETE_COPY));
	}

	/** Records that an instance has found the logs under their name. */
	public void claim() {
		this.connection.write("The logs can't be marked", this::deleteUnclaimed);
	}

	private boolean deleteUnclaimed(Session session) throws SQLException {
		return session.change("delete from omnipaxos_shared_log where cluster_name = ? and log_name = ?", this.cluster,
				UNCLAIMED) > 0;
	}

	@Override
	public Map<String, SharedLog> logs() {
		return this.connection
			.read("The logs can't be read",
					(session) -> session.rows(
							"select log_name, log_id, format_version, snapshot_id, snapshot_header, moved"
									+ " from omnipaxos_shared_log where cluster_name = ?",
							JdbcSharedStorage::log, this.cluster))
			.stream()
			.filter((log) -> !log.name().equals(UNCLAIMED))
			.collect(Collectors.toMap(SharedLog::name, (log) -> log));
	}

	private static SharedLog log(ResultSet row) throws SQLException {
		int level = SharedFormat.levelOf(row.getString(1), row.getInt(3));
		byte[] header = row.getBytes(5);
		return new SharedLog(row.getString(1), row.getLong(2),
				(header != null) ? SharedFormat.snapshot(row.getLong(2), row.getLong(4), header) : null,
				row.getString(6), level);
	}

	@Override
	public void begin(long log) {
		this.connection.write("A log can't be created", (session) -> SharedBatches.begin(session, log));
	}

	@Override
	public boolean register(List<SharedLog> logs) {
		return this.connection.write("A log can't be created", (session) -> insert(session, logs));
	}

	/**
	 * Registers {@linkplain #unclaimedClusters unclaimed} logs instead of others, all or
	 * none. The caller then {@linkplain #delete deletes} the rows of the previous ones.
	 * @return {@code false} if a further log has one of the names
	 */
	public boolean replace(Collection<SharedLog> previous, List<SharedLog> logs) {
		List<SharedLog> rows = new ArrayList<>(logs);
		rows.add(new SharedLog(UNCLAIMED, ThreadLocalRandom.current().nextLong(Long.MIN_VALUE, 0), null, null));
		return this.connection.write("The logs can't be registered", (session) -> session.atomically((inside) -> {
			for (SharedLog log : previous) {
				inside.change("delete from omnipaxos_shared_log where log_id = ?", log.id());
			}
			deleteUnclaimed(inside);
			return insert(inside, rows);
		}));
	}

	private boolean insert(Session session, List<SharedLog> logs) throws SQLException {
		List<String> rows = new ArrayList<>();
		List<Object> values = new ArrayList<>();
		// Instances that insert their rows in the same order can't deadlock.
		for (SharedLog log : logs.stream().sorted(Comparator.comparing(SharedLog::name)).toList()) {
			SharedSnapshot snapshot = log.snapshot();
			rows.add((snapshot != null) ? "(?, ?, ?, ?, ?, ?, ?, ?)" : "(?, ?, ?, ?, null, null, null, null)");
			values.addAll(List.of(this.cluster, checked("log", log.name()), log.id(),
					SharedFormat.versionOf(log.formatLevel())));
			if (snapshot != null) {
				values.addAll(List.of(snapshot.id(), snapshot.anchor().first(), snapshot.anchor().position(),
						SharedFormat.header(snapshot)));
			}
		}
		String all = String.join(", ", rows);
		return logs.isEmpty() || session.insert(
				(session.sql() == SharedSql.POSTGRESQL) ? REGISTER_IN_TURN.formatted(all) : REGISTER + "values " + all,
				values.toArray());
	}

	@Override
	public void delete(long log) {
		String what = "A log can't be deleted";
		this.connection.write(what,
				(session) -> session.change("delete from omnipaxos_shared_log where log_id = ?", log));
		boolean more;
		do {
			more = this.connection.write(what, (session) -> sweep(session, log, Kept.NOTHING));
		}
		while (more);
	}

	@Override
	public void markMoved(@Nullable String destination) {
		this.connection.write("The logs can't be marked",
				(session) -> session.change(
						"update omnipaxos_shared_log set moved = nullif(?, '') where cluster_name = ?",
						cut(Objects.requireNonNullElse(destination, "")), this.cluster));
	}

	@Override
	public void raiseFormatLevel(int level) {
		int version = SharedFormat.versionOf(level);
		this.connection.write("The format level can't be stored", (session) -> session.change(
				"update omnipaxos_shared_log set format_version = ? where cluster_name = ? and format_version < ?",
				version, this.cluster, version));
	}

	private static String cut(String text) {
		return text.substring(0, Math.min(text.length(), MAX_NAME));
	}

	@Override
	public EntryLimit entryLimit() {
		return this.connection.read("The database can't be used", Session::packets).checked();
	}

	@Override
	public void append(List<Append> batches) {
		this.connection.write("Entries can't be written", (session) -> SharedBatches.append(session, batches));
	}

	@Override
	public List<Page> appendAndRead(List<Append> batches, List<Anchor> anchors) {
		if (this.connection.read("Entries can't be written", Session::sql) != SharedSql.POSTGRESQL) {
			return SharedStorage.super.appendAndRead(batches, anchors);
		}
		return this.connection.write("Entries can't be written",
				(session) -> SharedBatches.appendAndRead(session, batches, anchors));
	}

	@Override
	public List<Page> read(List<Anchor> anchors) {
		return anchors.isEmpty() ? List.of()
				: this.connection.read("Entries can't be read", (session) -> SharedBatches.read(session, anchors));
	}

	@Override
	public void writePiece(SharedSnapshot snapshot, long offset, Payload data) {
		this.connection.write("A snapshot can't be written",
				(session) -> session.insert(
						"insert into omnipaxos_shared_snapshot (log_id, snapshot_id, byte_offset, batch_position, data)"
								+ " values (?, ?, ?, ?, ?)",
						snapshot.anchor().log(), snapshot.id(), offset, snapshot.anchor().position(),
						SharedFormat.seal(snapshot.id(), offset, data)));
	}

	@Override
	public @Nullable Payload readPiece(SharedSnapshot snapshot, long offset) {
		List<byte[]> found = this.connection.read("A snapshot can't be read", (session) -> session.rows(
				"select data from omnipaxos_shared_snapshot where log_id = ? and snapshot_id = ? and byte_offset = ?",
				(row) -> row.getBytes(1), snapshot.anchor().log(), snapshot.id(), offset));
		return found.isEmpty() ? null : SharedFormat.open(snapshot.id(), offset, found.get(0),
				"omnipaxos_shared_snapshot with snapshot_id %s and byte_offset %s".formatted(snapshot.id(), offset));
	}

	@Override
	public void publish(SharedSnapshot snapshot) {
		Anchor anchor = snapshot.anchor();
		long last = anchor.position() + ((snapshot.nextMark() != 0) ? 1 : 0);
		this.connection.write("A snapshot can't be published",
				(session) -> session.change(PUBLISH, snapshot.id(), anchor.first(), anchor.position(),
						SharedFormat.header(snapshot), anchor.log(), anchor.position(), anchor.log(), anchor.first(),
						last, anchor.sum() + snapshot.nextMark(), anchor.log(), snapshot.id(), snapshot.pieces()));
	}

	@Override
	public boolean sweep(long log) {
		return this.connection.write("Old entries can't be deleted", (session) -> {
			List<Kept> head = session.rows(HEAD, (row) -> new Kept(row.getLong(1), row.getLong(2), row.getLong(3)),
					log);
			return !head.isEmpty() && sweep(session, log, head.get(0));
		});
	}

	private static boolean sweep(Session session, long log, Kept kept) throws SQLException {
		Sweep sweep = new Sweep(session.connection(), session.dialect());
		if (sweep.delete(BATCHES, log, kept.firstBatch())) {
			return true;
		}
		List<Long> old = session.rows(session.dialect().translate(OLD_SNAPSHOT), (row) -> row.getLong(1), log,
				kept.snapshotId(), kept.snapshotPosition());
		return !old.isEmpty() && sweep.delete(PIECES, log, old.get(0));
	}

	@Override
	public void renew(NodeId instance, String name, Map<String, String> facts) {
		byte[] stored = SharedFormat.facts(instance, facts);
		this.connection.write("This instance can't be recorded", (session) -> {
			String now = session.sql().now();
			return session.change(
					"update omnipaxos_shared_instance set renewed_at = " + now
							+ ", facts = ? where cluster_name = ? and node_id = ?",
					stored, this.cluster, instance.value()) > 0
					|| session.insert(
							"insert into omnipaxos_shared_instance (cluster_name, node_id, instance_name, started_at,"
									+ " renewed_at, facts) values (?, ?, ?, " + now + ", " + now + ", ?)",
							this.cluster, instance.value(), cut(name), stored);
		});
	}

	@Override
	public List<Instance> instances() {
		return this.connection.read("The instances can't be read",
				(session) -> session.rows(
						"select node_id, instance_name, started_at, renewed_at, " + session.sql().now() + ", facts"
								+ " from omnipaxos_shared_instance where cluster_name = ? order by started_at, node_id",
						JdbcSharedStorage::instance, this.cluster));
	}

	private static Instance instance(ResultSet row) throws SQLException {
		NodeId id = new NodeId(row.getLong(1));
		return new Instance(id, row.getString(2), row.getLong(3), row.getLong(4), row.getLong(5),
				SharedFormat.facts(id, row.getBytes(6)));
	}

	@Override
	public void remove(NodeId instance) {
		this.connection.write("An instance can't be removed",
				(session) -> session.change(
						"delete from omnipaxos_shared_instance where cluster_name = ? and node_id = ?", this.cluster,
						instance.value()));
	}

	@Override
	public Optional<WorkflowTable> workflows(long log) {
		return Optional.of(new JdbcWorkflowTable(this.connection, this.cluster, log));
	}

	/** Returns the table of a log's workflows if it exists, and this user may read it. */
	public Optional<WorkflowTable> readableWorkflows(long log) {
		return JdbcWorkflowTable.isReadable(this.connection) ? workflows(log) : Optional.empty();
	}

	/** Deletes the rows of a log's workflows, which {@link #delete} leaves. */
	public void deleteWorkflows(long log) {
		JdbcWorkflowTable.deleteAll(this.connection, "log_id = ?", log);
	}

	/**
	 * Deletes the cluster's rows of workflows whose log is not registered, also those
	 * that an interrupted command has left.
	 */
	public void deleteStrayWorkflows() {
		JdbcWorkflowTable.deleteAll(this.connection,
				"cluster_name = ? and log_id not in (select log_id from omnipaxos_shared_log)", this.cluster);
	}

	/**
	 * Makes all further reads show one moment, until this is closed or one of them fails.
	 * Others can write meanwhile, but the caller must not.
	 */
	public void holdMoment() {
		this.connection.read("The logs can't be read", Session::holdMoment);
	}

	@Override
	public Attendance attendance(NodeId self, Attendance.Line line) {
		return new SessionLocks(this.connection, this.cluster, self, line);
	}

	@Override
	public Announcements announcements(NodeId self) {
		return new Notifications(this.connection, this.cluster, self);
	}

	@Override
	public void close() {
		this.connection.close();
	}

	/**
	 * What a sweep keeps: the batches from a position on, one snapshot, and those after
	 * it.
	 */
	private record Kept(long firstBatch, long snapshotPosition, long snapshotId) {

		/** No snapshot has the ID 0. */
		static final Kept NOTHING = new Kept(Long.MAX_VALUE, Long.MAX_VALUE, 0);

	}

	/**
	 * A schema of PostgreSQL with the tables of shared logs.
	 *
	 * @param name its name, quoted as a statement needs it
	 * @param hidden whether it is in the search path, after another one with such tables
	 * @param readable whether the user has the rights to read the tables
	 */
	public record OtherSchema(String name, boolean hidden, boolean readable) {
	}

}
