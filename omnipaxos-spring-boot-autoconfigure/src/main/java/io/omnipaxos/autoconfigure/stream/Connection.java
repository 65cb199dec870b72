package io.omnipaxos.autoconfigure.stream;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/** The response to a client. One thread at a time calls its methods. */
interface Connection {

	/** Returns the headers of a stream. One of them keeps nginx from holding events. */
	static HttpHeaders headers() {
		HttpHeaders headers = new HttpHeaders();
		headers.setContentType(MediaType.TEXT_EVENT_STREAM);
		headers.setCacheControl("no-store");
		headers.set("X-Accel-Buffering", "no");
		return headers;
	}

	/** Returns the headers that replace these in a refusal. */
	static HttpHeaders headersOf(HttpStatus refusal) {
		HttpHeaders headers = new HttpHeaders();
		headers.setContentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8));
		if (refusal == HttpStatus.SERVICE_UNAVAILABLE) {
			headers.set(HttpHeaders.RETRY_AFTER, "5");
		}
		return headers;
	}

	/**
	 * Returns whether the system has taken all earlier writes. Otherwise, the
	 * {@link Listener} is told when it has.
	 */
	boolean isReady() throws IOException;

	/**
	 * Returns whether a call may wait for the client. With HTTP/2, Tomcat only avoids
	 * that for flow control, and not for a full socket.
	 */
	default boolean mayBlock() {
		return false;
	}

	/**
	 * Returns whether it is ready again as soon as the client has read a little. By
	 * default, Linux first lets a third of the socket's buffer drain, which can be more
	 * than a megabyte.
	 */
	default boolean showsProgress() {
		return false;
	}

	/** Writes and flushes, if the connection is ready. The array must not change. */
	void write(byte[] bytes) throws IOException;

	/** Ends the response, if the connection is ready. */
	void close();

	/** Answers with a text, instead of the first write. */
	void refuse(HttpStatus status, String reason);

	/** Closes the socket, without waiting for what has not been sent. */
	void abort();

	/** Any thread may call it. */
	interface Listener {

		void onReady();

		/** The response has ended, for any reason. */
		void onEnd();

	}

}
