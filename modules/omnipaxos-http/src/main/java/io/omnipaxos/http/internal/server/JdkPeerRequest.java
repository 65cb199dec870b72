package io.omnipaxos.http.internal.server;

import java.io.IOException;
import java.io.InputStream;
import java.security.cert.Certificate;
import java.util.Map;
import javax.net.ssl.SSLPeerUnverifiedException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.receiving.StreamExchange;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import org.jspecify.annotations.Nullable;

/**
 * A request to the JDK's own web server.
 *
 * @param exchange request and answer
 */
public record JdkPeerRequest(HttpExchange exchange) implements PeerRequest {

	private static final int NO_BODY = -1;

	@Override
	public String method() {
		return this.exchange.getRequestMethod();
	}

	@Override
	public @Nullable String header(String name) {
		return this.exchange.getRequestHeaders().getFirst(name);
	}

	@Override
	public String remoteAddress() {
		return this.exchange.getRemoteAddress().getAddress().getHostAddress();
	}

	@Override
	public boolean isFromThisMachine() {
		return this.exchange.getLocalAddress().getAddress().isLoopbackAddress()
				&& this.exchange.getRemoteAddress().getAddress().isLoopbackAddress();
	}

	@Override
	public Certificate @Nullable [] certificates() {
		try {
			return (this.exchange instanceof HttpsExchange https) ? https.getSSLSession().getPeerCertificates() : null;
		}
		catch (SSLPeerUnverifiedException ex) {
			return null;
		}
	}

	@Override
	public void accept(Map<String, String> headers) throws IOException {
		headers.forEach(this.exchange.getResponseHeaders()::set);
		this.exchange.sendResponseHeaders(204, NO_BODY);
		this.exchange.close();
	}

	@Override
	public void refuse(StreamRefusedException reason) throws IOException {
		byte[] body = reason.body();
		reason.headers().forEach(this.exchange.getResponseHeaders()::set);
		// The rest of the body is not read.
		this.exchange.getResponseHeaders().set("Connection", "close");
		this.exchange.sendResponseHeaders(reason.status(), body.length);
		this.exchange.getResponseBody().write(body);
		this.exchange.getResponseBody().flush();
		JdkExchange.closeInTime(this.exchange);
	}

	@Override
	public InputStream body() {
		return this.exchange.getRequestBody();
	}

	@Override
	public StreamExchange keepOpen() {
		return new JdkExchange(this);
	}

}
