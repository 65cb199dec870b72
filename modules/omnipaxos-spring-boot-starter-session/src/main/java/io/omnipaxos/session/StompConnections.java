package io.omnipaxos.session;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationListener;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.session.events.SessionDestroyedEvent;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketTransportRegistration;
import org.springframework.web.socket.handler.WebSocketHandlerDecorator;
import org.springframework.web.socket.server.HandshakeInterceptor;
import org.springframework.web.socket.server.support.WebSocketHandlerMapping;
import org.springframework.web.socket.server.support.WebSocketHttpRequestHandler;
import org.springframework.web.socket.sockjs.support.SockJsHttpRequestHandler;
import org.springframework.web.socket.sockjs.transport.TransportHandlingSockJsService;

/**
 * Closes the STOMP connections of a user when their HTTP session ends, as Tomcat does for
 * its own sessions. Connections without a login or a session stay open. Unlike Spring
 * Session's support, it needs no superclass in the application, and messages don't extend
 * the session. It misses an end that is published during the handshake. Thread-safe.
 */
final class StompConnections implements WebSocketMessageBrokerConfigurer, ApplicationListener<SessionDestroyedEvent> {

	private static final Logger logger = LoggerFactory.getLogger(StompConnections.class);

	/** The attribute of a connection that has the ID of its HTTP session. */
	private static final String SESSION_ID = "omnipaxos.session.id";

	private static final CloseStatus ENDED = CloseStatus.POLICY_VIOLATION.withReason("The HTTP session has ended");

	/** By the ID that the session had at the handshake. */
	private final Map<String, Set<WebSocketSession>> open = new ConcurrentHashMap<>();

	@Override
	public void configureWebSocketTransport(WebSocketTransportRegistration transport) {
		transport.addDecoratorFactory(Tracker::new);
	}

	@Override
	public void onApplicationEvent(SessionDestroyedEvent event) {
		Set<WebSocketSession> connections = this.open.remove(event.getSessionId());
		if (connections != null) {
			connections.forEach(StompConnections::close);
		}
	}

	private static void close(WebSocketSession connection) {
		try {
			connection.close(ENDED);
		}
		catch (IOException ex) {
			logger.debug("A connection was already broken when its session ended", ex);
		}
	}

	private final class Tracker extends WebSocketHandlerDecorator {

		Tracker(WebSocketHandler handler) {
			super(handler);
		}

		@Override
		public void afterConnectionEstablished(WebSocketSession connection) throws Exception {
			if (connection.getAttributes().get(SESSION_ID) instanceof String id) {
				StompConnections.this.open.compute(id, (same, others) -> {
					Set<WebSocketSession> all = (others != null) ? others : new HashSet<>();
					all.add(connection);
					return all;
				});
			}
			super.afterConnectionEstablished(connection);
		}

		@Override
		public void afterConnectionClosed(WebSocketSession connection, CloseStatus status) throws Exception {
			if (connection.getAttributes().get(SESSION_ID) instanceof String id) {
				StompConnections.this.open.computeIfPresent(id, (same, all) -> {
					all.remove(connection);
					return all.isEmpty() ? null : all;
				});
			}
			super.afterConnectionClosed(connection, status);
		}

	}

	/** Notes the session in the handshakes of all STOMP endpoints. */
	static final class Handshakes implements BeanPostProcessor, HandshakeInterceptor {

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (name.equals("stompWebSocketHandlerMapping") && bean instanceof WebSocketHandlerMapping mapping) {
				mapping.getUrlMap().values().stream().distinct().forEach(this::intercept);
			}
			return bean;
		}

		private void intercept(Object endpoint) {
			if (endpoint instanceof WebSocketHttpRequestHandler handler) {
				handler.setHandshakeInterceptors(after(handler.getHandshakeInterceptors()));
			}
			else if (endpoint instanceof SockJsHttpRequestHandler handler
					&& handler.getSockJsService() instanceof TransportHandlingSockJsService service) {
				service.setHandshakeInterceptors(after(service.getHandshakeInterceptors()));
			}
		}

		private List<HandshakeInterceptor> after(List<HandshakeInterceptor> others) {
			return Stream.concat(others.stream(), Stream.of(this)).toList();
		}

		@Override
		public boolean beforeHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
				Map<String, Object> attributes) {
			if (request.getPrincipal() != null && request instanceof ServletServerHttpRequest servlet) {
				HttpSession session = servlet.getServletRequest().getSession(false);
				if (session != null) {
					attributes.put(SESSION_ID, session.getId());
				}
			}
			return true;
		}

		@Override
		public void afterHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
				@Nullable Exception failure) {
		}

	}

}
