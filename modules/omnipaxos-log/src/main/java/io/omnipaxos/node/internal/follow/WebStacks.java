package io.omnipaxos.node.internal.follow;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Recognises a web server in the stack trace of a failure. Nothing else tells the
 * listener of a browser from an export, because a request may have added either.
 */
final class WebStacks {

	private static final List<String> SERVERS = List.of("jakarta.servlet.", "org.apache.catalina.",
			"org.apache.tomcat.websocket.server.", "org.eclipse.jetty.server.", "org.springframework.web.servlet.",
			"reactor.netty.http.server.", "io.grpc.stub.ServerCalls", "sun.net.httpserver.");

	/** Causes may form a cycle. */
	private static final int MAX_CAUSES = 16;

	private WebStacks() {
	}

	/** Returns whether a server has thrown a failure, or one of its causes. */
	static boolean include(Throwable failure) {
		return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.limit(MAX_CAUSES)
			.flatMap((cause) -> Stream.of(cause.getStackTrace()))
			.map(StackTraceElement::getClassName)
			.anyMatch(WebStacks::isOfServer);
	}

	private static boolean isOfServer(String type) {
		return SERVERS.stream().anyMatch(type::startsWith);
	}

}
