package io.omnipaxos.http.internal.receiving;

import java.io.IOException;
import java.io.InputStream;
import java.security.cert.Certificate;
import java.util.Map;

import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import org.jspecify.annotations.Nullable;

/**
 * A request to {@code omnipaxos.transport.path} of this node, independent of the web
 * server. For the web server's request thread.
 */
public interface PeerRequest {

	String method();

	/** Returns the value of a header, or {@code null}. The name is not case-sensitive. */
	@Nullable String header(String name);

	/** Returns the address of the client, for log messages. */
	String remoteAddress();

	/** Returns whether both ends of the connection are on this machine. */
	boolean isFromThisMachine();

	/** Returns the certificates of the client, with its own first. */
	Certificate @Nullable [] certificates();

	/** Answers successfully. */
	void accept(Map<String, String> headers) throws IOException;

	/**
	 * Answers with the reason of a refusal, and closes the connection without waiting for
	 * the rest of the body, which may never end.
	 */
	void refuse(StreamRefusedException reason) throws IOException;

	InputStream body() throws IOException;

	/**
	 * Keeps the request open after the web server's thread has returned, so that another
	 * thread can read its body.
	 * @throws StreamRefusedException if the web server's configuration does not allow
	 * that
	 */
	StreamExchange keepOpen() throws StreamRefusedException;

}
