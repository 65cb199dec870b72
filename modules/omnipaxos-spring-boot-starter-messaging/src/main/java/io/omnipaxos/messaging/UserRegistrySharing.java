package io.omnipaxos.messaging;

import java.util.Optional;
import java.util.function.Consumer;

import io.omnipaxos.messaging.Messages.JsonEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.messaging.simp.user.DefaultUserDestinationResolver;
import org.springframework.messaging.simp.user.MultiServerUserRegistry;
import org.springframework.messaging.simp.user.SimpUserRegistry;

/**
 * Puts a {@link ClusterUserRegistry} around Spring's registry. It has only the local
 * users until it is connected, which does not happen with a broker relay. Its phase is
 * above the node's, so its first and last message can be sent.
 */
final class UserRegistrySharing implements BeanPostProcessor, SmartLifecycle {

	private final RemoteConnections remote = new RemoteConnections(System::nanoTime);

	private volatile @Nullable SimpUserRegistry local;

	private volatile @Nullable PresenceExchange exchange;

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (name.equals("userRegistry") && !(bean instanceof MultiServerUserRegistry)
				&& bean instanceof SimpUserRegistry users && bean instanceof SmartApplicationListener listener) {
			this.local = users;
			return new ClusterUserRegistry(users, listener, this.remote, () -> ifConnected(PresenceExchange::changed));
		}
		if (bean.getClass() == DefaultUserDestinationResolver.class) {
			return withLocalUsers((DefaultUserDestinationResolver) bean);
		}
		return bean;
	}

	/** Each instance delivers a user's message only to its own connections. */
	private static DefaultUserDestinationResolver withLocalUsers(DefaultUserDestinationResolver resolver) {
		if (!(resolver.getSimpUserRegistry() instanceof ClusterUserRegistry users)) {
			return resolver;
		}
		DefaultUserDestinationResolver replacement = new DefaultUserDestinationResolver(users.local());
		replacement.setUserDestinationPrefix(resolver.getDestinationPrefix());
		replacement.setRemoveLeadingSlash(resolver.isRemoveLeadingSlash());
		return replacement;
	}

	void connect(Broadcast broadcast) {
		SimpUserRegistry users = this.local;
		if (users != null) {
			PresenceExchange connected = new PresenceExchange(users, this.remote, broadcast::send);
			broadcast.receive(JsonEvent.class, connected::receive);
			this.exchange = connected;
		}
	}

	private void ifConnected(Consumer<PresenceExchange> action) {
		Optional.ofNullable(this.exchange).ifPresent(action);
	}

	@Override
	public void start() {
		ifConnected(PresenceExchange::start);
	}

	@Override
	public void stop() {
		ifConnected(PresenceExchange::stop);
	}

	@Override
	public boolean isRunning() {
		return Optional.ofNullable(this.exchange).filter(PresenceExchange::isRunning).isPresent();
	}

}
