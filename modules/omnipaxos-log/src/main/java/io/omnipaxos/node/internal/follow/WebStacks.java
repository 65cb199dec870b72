package io.omnipaxos.node.internal.follow;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Recognises a web server in a stack trace. Nothing else tells the listener of a browser
 * from one that a task has added, such as an export on the leader.
 */
final class WebStacks {

	private static final List<String> SERVERS = List.of("jakarta.servlet.", "org.apache.catalina.",
			"org.apache.tomcat.websocket.server.", "org.eclipse.jetty.server.", "org.springframework.web.servlet.",
			"reactor.netty.http.server.", "io.grpc.stub.ServerCalls", "sun.net.httpserver.");

	/** Causes may form a cycle. */
	private static final int MAX_CAUSES = 16;

	private WebStacks() {
	}

	static boolean includeCaller() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName).anyMatch(WebStacks::isOfServer));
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
