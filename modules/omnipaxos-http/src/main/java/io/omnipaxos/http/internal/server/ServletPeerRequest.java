package io.omnipaxos.http.internal.server;

import java.io.IOException;
import java.io.InputStream;
import java.security.cert.Certificate;
import java.util.Map;

import io.omnipaxos.http.internal.address.Loopback;
import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.receiving.StreamExchange;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

/**
 * A request in a servlet container.
 *
 * @param request request
 * @param response the answer
 */
public record ServletPeerRequest(HttpServletRequest request, HttpServletResponse response) implements PeerRequest {

	@Override
	public String method() {
		return this.request.getMethod();
	}

	@Override
	public @Nullable String header(String name) {
		return this.request.getHeader(name);
	}

	@Override
	public String remoteAddress() {
		return this.request.getRemoteAddr();
	}

	@Override
	public boolean isFromThisMachine() {
		return Loopback.carries(this.request);
	}

	@Override
	public Certificate @Nullable [] certificates() {
		return (Certificate[]) this.request.getAttribute("jakarta.servlet.request.X509Certificate");
	}

	@Override
	public void accept(Map<String, String> headers) {
		headers.forEach(this.response::setHeader);
		this.response.setStatus(HttpServletResponse.SC_NO_CONTENT);
	}

	@Override
	public void refuse(StreamRefusedException reason) throws IOException {
		write(reason, this.request, this.response);
		StreamConnection.of(this.request).leave();
	}

	static void write(StreamRefusedException reason, HttpServletRequest request, HttpServletResponse response)
			throws IOException {
		byte[] body = reason.body();
		response.setStatus(reason.status());
		reason.headers().forEach(response::setHeader);
		if (request.getProtocol().startsWith("HTTP/1")) {
			// The rest of the body is not read. HTTP/2 does not have this header, and
			// only
			// ends the stream.
			response.setHeader("Connection", "close");
		}
		response.setContentLength(body.length);
		response.getOutputStream().write(body);
		response.flushBuffer();
	}

	@Override
	public InputStream body() throws IOException {
		return this.request.getInputStream();
	}

	@Override
	public StreamExchange keepOpen() throws StreamRefusedException {
		if (!this.request.isAsyncSupported()) {
			throw new StreamRefusedException(501,
					"Peer streams are asynchronous requests, which a filter of this application does not support",
					"Declare it with 'setAsyncSupported(true)' or '<async-supported>'.");
		}
		return ServletExchange.of(this.request.startAsync());
	}

}
