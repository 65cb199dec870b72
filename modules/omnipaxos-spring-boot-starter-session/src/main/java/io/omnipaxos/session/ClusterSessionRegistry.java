package io.omnipaxos.session;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.session.Session;
import org.springframework.session.security.SpringSessionBackedSessionRegistry;

/**
 * Shows Spring Security the sessions of all instances, so that {@code maximumSessions}
 * counts them all. Unlike its superclass, it also lists the users.
 */
final class ClusterSessionRegistry extends SpringSessionBackedSessionRegistry<ClusterSession> {

	private final ClusterSessionRepository sessions;

	ClusterSessionRegistry(ClusterSessionRepository sessions) {
		super(sessions);
		this.sessions = sessions;
	}

	@Override
	public List<Object> getAllPrincipals() {
		List<Object> principals = new ArrayList<>();
		this.sessions.findOneOfEachUser().forEach((name, session) -> {
			Object principal = principalOf(session);
			principals.add((principal != null) ? principal : name);
		});
		return principals;
	}

	private static @Nullable Object principalOf(Session session) {
		Object context = session.getAttribute(Changes.SECURITY_CONTEXT);
		Authentication login = (context instanceof SecurityContext security) ? security.getAuthentication() : null;
		return (login != null) ? login.getPrincipal() : null;
	}

}
