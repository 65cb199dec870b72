package io.omnipaxos.messaging;

import java.util.List;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.omnipaxos.messaging.Messages.JsonEvent;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.broker.AbstractBrokerMessageHandler;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.UserDestinationMessageHandler;
import org.springframework.messaging.support.AbstractSubscribableChannel;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that passes the messages of the
 * simple STOMP broker, its users, and each {@link ClusterEvent}, to the other instances.
 * An application with a broker relay keeps that.
 * <p>
 * An instance that has just started with a slow clock may pass on messages from before
 * its start, so a browser that has reconnected to it may get them again.
 * <p>
 * A message is dropped if it is older than 30 seconds, or if its receiver is behind by
 * 100,000 messages, 16 MiB or 1/32 of its heap. A reply with {@code broadcast = false}
 * stays at its instance. To reach one tab from another instance, use its session ID as
 * both user name and header. For a user who is connected elsewhere, the registry has only
 * the name of the {@code Principal}, and at most 16,000 characters of the subscriptions
 * of a connection.
 *
 * @since 0.1.0
 */
@AutoConfiguration
public final class OmniPaxosMessagingAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(OmniPaxosMessagingAutoConfiguration.class);

	private static final String ENABLED = "omnipaxos.messaging.enabled";

	@Bean
	StateType<Messages> omniPaxosMessagesStateType() {
		return Messages.type();
	}

	@Bean
	@ConditionalOnBooleanProperty(name = ENABLED, matchIfMissing = true)
	Broadcast omniPaxosBroadcast(Replicated<Messages> messages) {
		return new Broadcast(messages, System::currentTimeMillis);
	}

	@Bean
	@Lazy(false)
	@ConditionalOnBooleanProperty(name = ENABLED, matchIfMissing = true)
	EventBridge omniPaxosEventBridge(Broadcast broadcast, ApplicationContext context) {
		EventBridge bridge = new EventBridge(broadcast, context,
				AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context) : List.of());
		if (bridge.hasEvents()) {
			broadcast.receive(JsonEvent.class, bridge::deliver);
		}
		return bridge;
	}

	@Bean
	@ConditionalOnBooleanProperty(name = ENABLED, matchIfMissing = true)
	@SuppressWarnings("ReferenceEquality")
	ApplicationListener<ContextRefreshedEvent> omniPaxosMessagingSetupCheck(ApplicationContext context) {
		return (event) -> {
			if (event.getApplicationContext() == context && !context.getBean(Broadcast.class).hasReceivers()) {
				logger.warn("The messaging starter does nothing, because the application has neither a simple STOMP"
						+ " broker nor a @ClusterEvent. To reach a WebSocketHandler or an SseEmitter at all instances,"
						+ " publish a @ClusterEvent. Otherwise remove the starter, or set '{}=false'", ENABLED);
			}
		};
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(SimpMessagingTemplate.class)
	@ConditionalOnBean(name = "brokerChannel")
	@ConditionalOnBooleanProperty(name = ENABLED, matchIfMissing = true)
	static class SimpleBroker {

		@Bean
		static UserRegistrySharing omniPaxosUserRegistrySharing() {
			return new UserRegistrySharing();
		}

		@Bean
		@Lazy(false)
		SmartInitializingSingleton omniPaxosStompBridge(Broadcast broadcast, UserRegistrySharing registry,
				@Qualifier("brokerChannel") AbstractSubscribableChannel brokerChannel,
				@Qualifier("clientInboundChannel") AbstractSubscribableChannel clientChannel,
				@Qualifier("brokerMessagingTemplate") SimpMessagingTemplate template,
				@Qualifier("userDestinationMessageHandler") UserDestinationMessageHandler users,
				@Qualifier("simpleBrokerMessageHandler") @Nullable AbstractBrokerMessageHandler simple,
				@Qualifier("stompBrokerRelayMessageHandler") @Nullable AbstractBrokerMessageHandler relay) {
			return () -> {
				if (simple instanceof SimpleBrokerMessageHandler broker && relay == null) {
					new StompBridge(broadcast, brokerChannel, broker, users, template.getUserDestinationPrefix())
						.connect(clientChannel);
					registry.connect(broadcast);
				}
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	@ConditionalOnBooleanProperty(name = ENABLED, matchIfMissing = true)
	static class Meters {

		@Bean
		MessagingMetrics omniPaxosMessagingMetrics(Broadcast broadcast) {
			return new MessagingMetrics(broadcast);
		}

	}

}
