package io.omnipaxos.storage.internal.jdbc;

import java.sql.SQLException;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.omnipaxos.storage.internal.jdbc.KeptConnection.Session;
import io.omnipaxos.storage.internal.jdbc.KeptConnection.Work;

/**
 * Something that is set up for each session of a {@link KeptConnection}, and that the
 * logs can do without. If the database refuses it, it is off until the next session.
 *
 * @param <S> type of its state in one session
 */
final class SessionFeature<S> {

	private static final Logger logger = LoggerFactory.getLogger(SessionFeature.class);

	private final KeptConnection connection;

	private final String failure;

	private final Work<Optional<S>> setUp;

	private @Nullable Session session;

	private @Nullable S state;

	/**
	 * Creates a feature.
	 * @param failure says what is not possible without it
	 * @param setUp returns its state in a new session, unless that does not support it
	 */
	SessionFeature(KeptConnection connection, String failure, Work<Optional<S>> setUp) {
		this.connection = connection;
		this.failure = failure;
		this.setUp = setUp;
	}

	/** Returns the result of an action, or nothing if the feature is off. */
	<T> Optional<T> use(Action<S, T> action) {
		return this.connection.read("The database can't be used", (open) -> {
			try {
				if (!open.equals(this.session)) {
					this.session = open;
					this.state = this.setUp.on(open).orElse(null);
				}
				return (this.state != null) ? Optional.of(action.on(open, this.state)) : Optional.empty();
			}
			catch (SQLException ex) {
				this.state = null;
				if (SqlFailures.isTableMissing(ex) || SqlFailures.isPassing(ex, open.connection())) {
					throw ex;
				}
				logger.warn("{}. The database said: {}", this.failure, SqlFailures.reasonOf(ex));
				return Optional.empty();
			}
		});
	}

	/**
	 * Statements that use the feature.
	 *
	 * @param <S> type of its state
	 * @param <T> type of the result
	 */
	@FunctionalInterface
	interface Action<S, T> {

		T on(Session session, S state) throws SQLException;

	}

}
