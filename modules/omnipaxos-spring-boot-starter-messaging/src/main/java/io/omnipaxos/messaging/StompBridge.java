package io.omnipaxos.messaging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Objects;

import io.omnipaxos.messaging.Messages.Stomp;
import org.jspecify.annotations.Nullable;

import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.UserDestinationMessageHandler;
import org.springframework.messaging.simp.user.UserDestinationResult;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.messaging.support.InterceptableChannel;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.MimeType;

/**
 * Passes what reaches the simple broker of this instance, or its handler of user
 * destinations, to those of the other instances. There it enters no channel, so that no
 * {@code @MessageMapping} and no interceptor of the application runs twice.
 */
final class StompBridge implements ExecutorChannelInterceptor {

	private final Broadcast broadcast;

	private final InterceptableChannel brokerChannel;

	private final SimpleBrokerMessageHandler broker;

	private final UserDestinationMessageHandler users;

	private final String userPrefix;

	StompBridge(Broadcast broadcast, InterceptableChannel brokerChannel, SimpleBrokerMessageHandler broker,
			UserDestinationMessageHandler users, String userPrefix) {
		this.broadcast = broadcast;
		this.brokerChannel = brokerChannel;
		this.broker = broker;
		this.users = users;
		this.userPrefix = userPrefix;
	}

	/** Is the last interceptor, so it only sees what all others have allowed. */
	void connect(InterceptableChannel clientChannel) {
		this.broadcast.receive(Stomp.class, this::deliver);
		this.brokerChannel.addInterceptor(this);
		clientChannel.addInterceptor(this);
	}

	@Override
	@SuppressWarnings("ReferenceEquality")
	public Message<?> beforeHandle(Message<?> message, MessageChannel channel, MessageHandler handler) {
		String destination = SimpMessageHeaderAccessor.getDestination(message.getHeaders());
		if (destination == null || !isOriginal(message, channel)) {
			return message;
		}
		if (destination.startsWith(this.userPrefix)) {
			if (handler == this.users) {
				sendToUser(message, destination);
			}
		}
		else if (handler == this.broker && isOfBroker(destination)) {
			send(message, destination, null);
		}
		return message;
	}

	/** Each instance makes its own copies for the sessions of a user. */
	@SuppressWarnings("ReferenceEquality")
	private boolean isOriginal(Message<?> message, MessageChannel channel) {
		return SimpMessageHeaderAccessor.getMessageType(message.getHeaders()) == SimpMessageType.MESSAGE
				&& (channel != this.brokerChannel || SimpMessageHeaderAccessor.getFirstNativeHeader(
						SimpMessageHeaderAccessor.ORIGINAL_DESTINATION, message.getHeaders()) == null);
	}

	private boolean isOfBroker(String destination) {
		Collection<String> prefixes = this.broker.getDestinationPrefixes();
		return prefixes.isEmpty() || prefixes.stream().anyMatch(destination::startsWith);
	}

	private void sendToUser(Message<?> message, String destination) {
		String session = SimpMessageHeaderAccessor.getSessionId(message.getHeaders());
		UserDestinationResult resolved = (session != null)
				? this.users.getUserDestinationResolver().resolveDestination(message) : null;
		// A session that is not the addressee's is that of the sender.
		if (resolved == null || !resolved.getSessionIds().contains(session)) {
			send(message, destination, null);
		}
		// A reply to one session of a user stays here: elsewhere it would reach all.
		else if (resolved.getUser() == null
				&& resolved.getTargetDestinations().stream().noneMatch(this::isSubscribed)) {
			send(message, destination, session);
		}
	}

	private boolean isSubscribed(String destination) {
		Message<?> empty = MessageBuilder.createMessage("", headers(destination).getMessageHeaders());
		return !this.broker.getSubscriptionRegistry().findSubscriptions(empty).isEmpty();
	}

	private void send(Message<?> message, String destination, @Nullable String session) {
		if (message.getPayload() instanceof byte[] payload) {
			SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.wrap(message);
			this.broadcast.send(new Stomp(destination, session, Objects.toString(headers.getContentType(), null),
					headers.toNativeHeaderMap(), payload));
		}
	}

	private void deliver(Stomp received) {
		SimpMessageHeaderAccessor headers = headers(received.destination());
		received.headers().forEach((name, values) -> headers.setNativeHeaderValues(name, new ArrayList<>(values)));
		headers.setSessionId(received.session());
		if (received.contentType() != null) {
			headers.setContentType(MimeType.valueOf(received.contentType()));
		}
		Message<byte[]> message = MessageBuilder.createMessage(received.payload(), headers.getMessageHeaders());
		// The broker's prefixes may include that of user destinations.
		this.broker.handleMessage(message);
		this.users.handleMessage(message);
	}

	private static SimpMessageHeaderAccessor headers(String destination) {
		SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
		headers.setDestination(destination);
		return headers;
	}

}
