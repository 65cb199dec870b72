package io.omnipaxos.messaging;

import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Map;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.simp.annotation.SendToUser;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.stereotype.Controller;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

/** An application with the simple broker. The query of its address names the user. */
@EnableWebSocketMessageBroker
@Import(News.class)
@Configuration(proxyBeanMethods = false)
class Chat implements WebSocketMessageBrokerConfigurer {

	@Override
	public void configureMessageBroker(MessageBrokerRegistry broker) {
		broker.setApplicationDestinationPrefixes("/app")
			.setPreservePublishOrder(true)
			.enableSimpleBroker("/topic", "/queue");
		broker.configureBrokerChannel().interceptors(new ChannelInterceptor() {

			@Override
			public Message<?> preSend(Message<?> message, MessageChannel channel) {
				String text = text(message);
				return text.startsWith("sign") ? MessageBuilder.createMessage(
						(text + ", signed").getBytes(StandardCharsets.UTF_8), message.getHeaders()) : message;
			}

		});
	}

	@Override
	public void configureClientInboundChannel(ChannelRegistration channel) {
		channel.interceptors(new ExecutorChannelInterceptor() {

			@Override
			public Message<?> beforeHandle(Message<?> message, MessageChannel inbound, MessageHandler handler) {
				return text(message).equals("forbidden") ? null : message;
			}

		});
	}

	private static String text(Message<?> message) {
		return new String((byte[]) message.getPayload(), StandardCharsets.UTF_8);
	}

	@Override
	public void registerStompEndpoints(StompEndpointRegistry endpoints) {
		endpoints.setPreserveReceiveOrder(true).addEndpoint("/ws").setHandshakeHandler(new DefaultHandshakeHandler() {

			@Override
			protected Principal determineUser(ServerHttpRequest request, WebSocketHandler handler,
					Map<String, Object> attributes) {
				return request.getURI()::getQuery;
			}

		});
	}

	@Controller
	static class Answers {

		@MessageMapping("/shout")
		@SendTo("/topic/news")
		String shout(String text) {
			return text + "!";
		}

		@MessageMapping("/tell/{user}")
		@SendTo("/user/{user}/queue/own")
		String tell(String text) {
			return text;
		}

		@MessageMapping("/ask")
		@SendToUser(destinations = "/queue/own", broadcast = false)
		String ask(String text) {
			return text + "?";
		}

	}

}
