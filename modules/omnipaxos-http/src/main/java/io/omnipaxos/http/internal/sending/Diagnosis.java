package io.omnipaxos.http.internal.sending;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import javax.net.ssl.SSLException;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.internal.recognising.Causes;
import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * Explains why this node can't reach a peer, and which side has to be fixed, as far as
 * this is known.
 */
final class Diagnosis {

	/** Messages of Java's HTTP client if the server has closed the connection. */
	private static final Pattern CLOSED = Pattern
		.compile("(?i)received no bytes|EOF reached|connection reset|connection closed|broken pipe|closed channel");

	private static final Pattern NO_TLS = Pattern.compile("(?i)unrecognized SSL message|plaintext connection");

	/** Answers of Tomcat and nginx to clients that do not use TLS. */
	private static final Pattern ONLY_TLS = Pattern.compile("(?i)requires TLS|to HTTPS port");

	private final NodeId peer;

	private final boolean configured;

	private final Supplier<String> contextPath;

	/**
	 * Creates an instance for a peer.
	 * @param peer peer
	 * @param configured whether its address is in the settings of this node
	 * @param contextPath returns the context path of this node's application, or an empty
	 * text
	 */
	Diagnosis(NodeId peer, boolean configured, Supplier<String> contextPath) {
		this.peer = peer;
		this.configured = configured;
		this.contextPath = contextPath;
	}

	/** Returns why a stream was lost. */
	String ofStream(@Nullable Throwable failure) {
		if (Causes.find(HttpTimeoutException.class, failure) != null) {
			return "it does not answer in time";
		}
		return isClosed(failure) ? "it has closed the connection" : ForeignText.of(describe(failure));
	}

	/** Returns why the server at an address did not answer a question. */
	String ofQuestion(@Nullable Throwable failure, URI address) {
		// This exception has no message.
		if (Causes.find(UnresolvedAddressException.class, failure) != null) {
			return "the name '%s' has no address. Check %s".formatted(address.getHost(), address());
		}
		if (Causes.find(ConnectException.class, failure) != null) {
			return "no server takes connections there. Start it, or check %s".formatted(address());
		}
		SSLException ofTls = Causes.find(SSLException.class, failure);
		if (ofTls != null && NO_TLS.matcher(String.valueOf(ofTls.getMessage())).find()) {
			return "the server does not use TLS. Set 'server.ssl.bundle' on node %s, or use http in %s on this node"
				.formatted(this.peer.value(), address());
		}
		boolean mayWantTls = ofTls == null && isClosed(failure) && "http".equals(address.getScheme());
		return mayWantTls
				? "%s. If the server uses TLS, use https in %s on this node".formatted(ofStream(failure), address())
				: ofStream(failure);
	}

	private static boolean isClosed(@Nullable Throwable failure) {
		IOException lost = Causes.find(IOException.class, failure);
		return lost instanceof EOFException || lost instanceof ClosedChannelException
				|| (lost != null && CLOSED.matcher(String.valueOf(lost.getMessage())).find());
	}

	private static String describe(@Nullable Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : null;
		return String.valueOf((cause != null) ? cause : failure);
	}

	/**
	 * Explains an answer that is not from a node. Other answers are returned unchanged.
	 */
	String ofAnswer(int status, String text, URI address) {
		if (status == 400 && ONLY_TLS.matcher(text).find()) {
			return "the server requires TLS. Use https in %s on this node".formatted(address());
		}
		return (status == 404) ? ofNothing(address) : text;
	}

	private String ofNothing(URI address) {
		String own = this.contextPath.get();
		boolean lacking = !own.isEmpty() && !address.getPath().startsWith(own + "/");
		return "there is no %s. ".formatted(address.getPath()) + (lacking
				? "If the application of node %3$s has the same context path as this one, add %1$s to %2$s"
					.formatted(own, address(), this.peer.value())
				: "If the application of node %s has a context path, add it to %s".formatted(this.peer.value(),
						address()));
	}

	/** Returns where a user can correct the address of the peer. */
	String address() {
		return this.configured ? "'omnipaxos.peers.%s'".formatted(this.peer.value()) : "its address";
	}

}
