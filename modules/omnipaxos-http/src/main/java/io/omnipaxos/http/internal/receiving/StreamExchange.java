package io.omnipaxos.http.internal.receiving;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

import io.omnipaxos.http.internal.recognising.StreamRefusedException;

/**
 * An open request of a stream, and its answer. One thread reads the body, and then ends
 * the request with one of three methods, after which it must not use it any more.
 */
public interface StreamExchange {

	/**
	 * How long a peer has to end its stream after it was refused. Its client only reads
	 * the answer after that.
	 */
	long REFUSAL_SECONDS = 2;

	InputStream body() throws IOException;

	/** Answers a request whose body has ended. */
	void complete(Map<String, String> headers);

	/** Ends a request whose connection is lost. */
	void lose();

	/**
	 * Ends a request without reading the rest of the body. The peer has
	 * {@value #REFUSAL_SECONDS} seconds to receive the reason.
	 */
	void refuse(StreamRefusedException reason);

	/**
	 * Closes the connection, so that the reader reaches its end, if the web server
	 * supports that. May be called by any thread.
	 */
	void cut();

}
