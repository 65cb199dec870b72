package io.omnipaxos.storage.internal.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.storage.internal.jdbc.KeptConnection.Session;
import io.omnipaxos.support.internal.shared.Announcements;

/** Announcements as notifications of PostgreSQL, whose payload is the sender's ID. */
final class Notifications implements Announcements {

	/**
	 * Has the server drop a frozen listener once its socket is full. It would otherwise
	 * keep all later notifications for it, and its snapshot would block the vacuum.
	 */
	private static final String DROP_IF_FROZEN = "set tcp_user_timeout = '30s'";

	private static final Pattern SENDER = Pattern.compile("[1-9][0-9]{0,17}");

	private final String cluster;

	private final NodeId self;

	private final SessionFeature<String> sending;

	private final SessionFeature<String> receiving;

	Notifications(KeptConnection connection, String cluster, NodeId self) {
		this.cluster = cluster;
		this.self = self;
		this.sending = new SessionFeature<>(connection,
				"This instance can't notify the others, so they find its writes later",
				(session) -> (session.sql() == SharedSql.POSTGRESQL) ? Optional.of(channel(session))
						: Optional.empty());
		this.receiving = new SessionFeature<>(connection, "This instance can't listen for notifications, so it polls",
				this::subscribe);
	}

	private String channel(Session session) throws SQLException {
		return "omnipaxos_" + Long.toHexString(SharedSchema.scope(session, this.cluster));
	}

	private Optional<String> subscribe(Session session) throws SQLException {
		if (session.sql() != SharedSql.POSTGRESQL || !PostgreSqlDriver.ownsSession(session.connection())) {
			return Optional.empty();
		}
		String channel = channel(session);
		session.lent().changeSession((connection) -> {
			Sql.lastChange(connection, DROP_IF_FROZEN + "; listen " + channel);
			return List.of("unlisten " + channel + "; reset tcp_user_timeout");
		});
		return Optional.of(channel);
	}

	/**
	 * This is a separate transaction, which waits for no disk. All commits that notify
	 * take turns, so appends that did so could not share a flush.
	 */
	@Override
	public void announce() {
		this.sending.use((session, channel) -> session.rows("select pg_notify(?, ?)", (row) -> true, channel,
				Long.toString(this.self.value())));
	}

	@Override
	public boolean listen() {
		return this.receiving.use((session, channel) -> channel).isPresent();
	}

	/** Any user of the database may send any payload. */
	@Override
	public Set<NodeId> receive(int millis) {
		return this.receiving
			.use((session, channel) -> PostgreSqlDriver.notifications(session.connection(), channel, millis))
			.orElse(List.of())
			.stream()
			.filter(SENDER.asMatchPredicate())
			.map((payload) -> new NodeId(Long.parseLong(payload)))
			.filter((sender) -> !sender.equals(this.self))
			.collect(Collectors.toSet());
	}

}
