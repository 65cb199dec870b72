package io.omnipaxos.http;

import java.io.IOException;

import io.omnipaxos.http.internal.server.ServletExchange;
import io.omnipaxos.http.internal.server.ServletPeerRequest;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Receives the streams of the peers in a servlet container. It has to be registered at
 * {@link StreamSettings#path()}, with support for asynchronous requests.
 * <p>
 * Each stream is read by a separate thread. So it does not use up the container's
 * threads, and keeps running while all of them are busy.
 */
public final class PeerStreamServlet extends HttpServlet {

	private static final long serialVersionUID = 1L;

	private final transient PeerStreams streams;

	public PeerStreamServlet(PeerStreams streams) {
		this.streams = streams;
	}

	@Override
	public void init() {
		this.streams.servedBelow(getServletContext().getContextPath());
	}

	@Override
	protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
		if (!ServletExchange.answerRefusal(request, response)) {
			this.streams.receive(new ServletPeerRequest(request, response));
		}
	}

}
