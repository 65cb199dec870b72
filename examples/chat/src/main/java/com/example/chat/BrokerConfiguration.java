package com.example.chat;

import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** Spring's simple broker, as for one instance. */
@Configuration
@EnableWebSocketMessageBroker
class BrokerConfiguration implements WebSocketMessageBrokerConfigurer {

	@Override
	public void configureMessageBroker(MessageBrokerRegistry broker) {
		broker.setApplicationDestinationPrefixes("/app").setPreservePublishOrder(true).enableSimpleBroker("/topic");
	}

	@Override
	public void registerStompEndpoints(StompEndpointRegistry endpoints) {
		endpoints.setPreserveReceiveOrder(true).addEndpoint("/ws");
	}

	/** Browsers only subscribe. They post their messages, which have a rate limit. */
	@Override
	public void configureClientInboundChannel(ChannelRegistration channel) {
		channel.interceptors(new ChannelInterceptor() {

			@Override
			public Message<?> preSend(Message<?> message, MessageChannel inbound) {
				SimpMessageType type = SimpMessageHeaderAccessor.getMessageType(message.getHeaders());
				return (type != SimpMessageType.MESSAGE) ? message : null;
			}

		});
	}

}
