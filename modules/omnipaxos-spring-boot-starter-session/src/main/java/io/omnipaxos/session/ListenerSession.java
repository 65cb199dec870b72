package io.omnipaxos.session;

import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Objects;
import java.util.function.Consumer;

import jakarta.servlet.ServletContext;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionBindingEvent;
import jakarta.servlet.http.HttpSessionBindingListener;
import org.jspecify.annotations.Nullable;

import org.springframework.session.MapSession;
import org.springframework.session.Session;

/**
 * The session that listeners get. They may keep a new one, to find its user and end it
 * later. Each call then reads or writes the session in the cluster. Before its first save
 * and after its end, calls use the copy of the event. The objects for the start and the
 * end are equal, unless the ID has changed before the first save. Thread-safe.
 */
final class ListenerSession implements HttpSession {

	private final Session copy;

	private final String firstId;

	private final ClusterSessionRepository sessions;

	private final ServletContext context;

	private volatile boolean kept;

	ListenerSession(Session copy, ClusterSessionRepository sessions, ServletContext context) {
		this.copy = copy;
		this.firstId = (copy instanceof MapSession stored) ? stored.getOriginalId() : copy.getId();
		this.sessions = sessions;
		this.context = context;
	}

	/** Makes later calls use the session in the cluster. */
	void keep() {
		this.kept = true;
	}

	private @Nullable ClusterSession stored() {
		return this.kept ? this.sessions.findByAnyId(this.copy.getId()) : null;
	}

	private Session current() {
		return Objects.requireNonNullElse(stored(), this.copy);
	}

	private void change(Consumer<Session> change) {
		ClusterSession stored = stored();
		change.accept((stored != null) ? stored : this.copy);
		if (stored != null) {
			this.sessions.save(stored);
		}
	}

	@Override
	public void invalidate() {
		this.sessions.end(this.copy);
	}

	@Override
	public @Nullable Object getAttribute(String name) {
		return current().getAttribute(name);
	}

	@Override
	public Enumeration<String> getAttributeNames() {
		return Collections.enumeration(current().getAttributeNames());
	}

	@Override
	@SuppressWarnings("ReferenceEquality")
	public void setAttribute(String name, @Nullable Object value) {
		change((session) -> {
			Object old = session.getAttribute(name);
			if (value != null) {
				session.setAttribute(name, value);
			}
			else {
				session.removeAttribute(name);
			}
			if (value != old && old instanceof HttpSessionBindingListener unbound) {
				unbound.valueUnbound(new HttpSessionBindingEvent(this, name, old));
			}
			if (value != old && value instanceof HttpSessionBindingListener bound) {
				bound.valueBound(new HttpSessionBindingEvent(this, name, value));
			}
		});
	}

	@Override
	public void removeAttribute(String name) {
		setAttribute(name, null);
	}

	@Override
	public int getMaxInactiveInterval() {
		return (int) current().getMaxInactiveInterval().toSeconds();
	}

	@Override
	public void setMaxInactiveInterval(int seconds) {
		change((session) -> session.setMaxInactiveInterval(Duration.ofSeconds(seconds)));
	}

	@Override
	public String getId() {
		return current().getId();
	}

	@Override
	public long getCreationTime() {
		return this.copy.getCreationTime().toEpochMilli();
	}

	@Override
	public long getLastAccessedTime() {
		return current().getLastAccessedTime().toEpochMilli();
	}

	@Override
	public boolean isNew() {
		return !this.kept;
	}

	@Override
	public ServletContext getServletContext() {
		return this.context;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ListenerSession session && this.firstId.equals(session.firstId);
	}

	@Override
	public int hashCode() {
		return this.firstId.hashCode();
	}

}
