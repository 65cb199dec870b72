package io.omnipaxos.messaging;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.omnipaxos.messaging.Presence.Connection;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.messaging.simp.user.SimpSubscription;
import org.springframework.messaging.simp.user.SimpSubscriptionMatcher;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;

/** Adds the users of the other instances to Spring's registry. Thread-safe. */
final class ClusterUserRegistry implements SimpUserRegistry, SmartApplicationListener {

	private final SimpUserRegistry local;

	private final SmartApplicationListener listener;

	private final RemoteConnections remote;

	private final Runnable changed;

	/**
	 * Creates the registry.
	 * @param listener the local registry, as the listener that it also is
	 * @param changed is called after each change of the local registry
	 */
	ClusterUserRegistry(SimpUserRegistry local, SmartApplicationListener listener, RemoteConnections remote,
			Runnable changed) {
		this.local = local;
		this.listener = listener;
		this.remote = remote;
		this.changed = changed;
	}

	SimpUserRegistry local() {
		return this.local;
	}

	@Override
	public @Nullable SimpUser getUser(String name) {
		SimpUser here = this.local.getUser(name);
		List<Connection> elsewhere = this.remote.of(name);
		return elsewhere.isEmpty() ? here : new ClusterUser(name, here, elsewhere);
	}

	@Override
	public Set<SimpUser> getUsers() {
		return names().stream().map(this::getUser).filter(Objects::nonNull).collect(Collectors.toSet());
	}

	@Override
	public int getUserCount() {
		return names().size();
	}

	private Set<String> names() {
		Set<String> names = new HashSet<>(this.remote.users());
		this.local.getUsers().forEach((user) -> names.add(user.getName()));
		return names;
	}

	@Override
	public Set<SimpSubscription> findSubscriptions(SimpSubscriptionMatcher matcher) {
		return getUsers().stream()
			.flatMap((user) -> user.getSessions().stream())
			.flatMap((session) -> session.getSubscriptions().stream())
			.filter(matcher::match)
			.collect(Collectors.toSet());
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		this.listener.onApplicationEvent(event);
		this.changed.run();
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return this.listener.supportsEventType(type);
	}

	@Override
	public boolean supportsSourceType(@Nullable Class<?> type) {
		return this.listener.supportsSourceType(type);
	}

	@Override
	public int getOrder() {
		return this.listener.getOrder();
	}

}
