package io.omnipaxos.messaging;

import java.security.Principal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.omnipaxos.messaging.Presence.Connection;
import org.jspecify.annotations.Nullable;

import org.springframework.messaging.simp.user.SimpSession;
import org.springframework.messaging.simp.user.SimpSubscription;
import org.springframework.messaging.simp.user.SimpUser;

/**
 * A user with connections to other instances. As in Spring's own registries, users are
 * equal by their names, and sessions by their IDs.
 *
 * @param here the same user at this instance, if connected to it
 */
record ClusterUser(String name, @Nullable SimpUser here, List<Connection> elsewhere) implements SimpUser {

	@Override
	public String getName() {
		return this.name;
	}

	/** Only the name of a principal reaches other instances. */
	@Override
	public @Nullable Principal getPrincipal() {
		return (this.here != null) ? this.here.getPrincipal() : this::getName;
	}

	@Override
	public boolean hasSessions() {
		return true;
	}

	@Override
	public @Nullable SimpSession getSession(String id) {
		return getSessions().stream().filter((session) -> session.getId().equals(id)).findFirst().orElse(null);
	}

	@Override
	public Set<SimpSession> getSessions() {
		Set<SimpSession> sessions = new HashSet<>((this.here != null) ? this.here.getSessions() : Set.of());
		this.elsewhere.forEach((connection) -> sessions.add(new RemoteSession(this, connection)));
		return sessions;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof SimpUser user && this.name.equals(user.getName());
	}

	@Override
	public int hashCode() {
		return this.name.hashCode();
	}

	private record RemoteSession(SimpUser user, Connection connection) implements SimpSession {

		@Override
		public String getId() {
			return this.connection.id();
		}

		@Override
		public SimpUser getUser() {
			return this.user;
		}

		@Override
		public Set<SimpSubscription> getSubscriptions() {
			return this.connection.subscriptions()
				.entrySet()
				.stream()
				.map((subscription) -> new RemoteSubscription(this, subscription.getKey(), subscription.getValue()))
				.collect(Collectors.toSet());
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof SimpSession session && getId().equals(session.getId());
		}

		@Override
		public int hashCode() {
			return getId().hashCode();
		}

	}

	private record RemoteSubscription(SimpSession session, String id, String destination) implements SimpSubscription {

		@Override
		public String getId() {
			return this.id;
		}

		@Override
		public SimpSession getSession() {
			return this.session;
		}

		@Override
		public String getDestination() {
			return this.destination;
		}

	}

}
