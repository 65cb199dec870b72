package io.omnipaxos.http.internal.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;

import com.sun.net.httpserver.HttpExchange;
import io.omnipaxos.http.internal.receiving.StreamExchange;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The request of a stream in the JDK's own web server. */
final class JdkExchange implements StreamExchange {

	private static final Logger logger = LoggerFactory.getLogger(JdkExchange.class);

	private static final Duration REFUSAL = Duration.ofSeconds(REFUSAL_SECONDS);

	private final JdkPeerRequest request;

	JdkExchange(JdkPeerRequest request) {
		this.request = request;
	}

	@Override
	public InputStream body() {
		return this.request.body();
	}

	@Override
	public void complete(Map<String, String> headers) {
		try {
			this.request.accept(headers);
		}
		catch (IOException ex) {
			logger.debug("Can't confirm the end of a stream to its sender", ex);
			cut();
		}
	}

	/** Without an answer, the server closes the connection at once. */
	@Override
	public void lose() {
		this.request.exchange().close();
	}

	/** The peer's client reads the answer after its own stream has ended. */
	@Override
	public void refuse(StreamRefusedException reason) {
		try {
			TimeLimit.run(REFUSAL, () -> body().transferTo(OutputStream.nullOutputStream()));
			this.request.refuse(reason);
		}
		catch (IOException ex) {
			logger.debug("Can't send the reason of a refusal to the sender of a stream", ex);
			lose();
		}
	}

	@Override
	public void cut() {
		this.request.exchange().close();
	}

	/**
	 * Closes an answered request. The server first reads the rest of its body for a
	 * while, which may never end.
	 */
	static void closeInTime(HttpExchange exchange) throws IOException {
		TimeLimit.run(REFUSAL, exchange::close);
	}

}
