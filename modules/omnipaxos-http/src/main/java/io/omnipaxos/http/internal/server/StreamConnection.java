package io.omnipaxos.http.internal.server;

import jakarta.servlet.ServletRequest;

/**
 * Operations on the connection of a request that streams need, and the servlet API does
 * not have.
 */
public interface StreamConnection {

	/** Default for web servers without a special implementation. */
	StreamConnection OF_ANY_SERVER = new StreamConnection() {

		@Override
		public void keepSilent() {
			// The web server decides whether to add a page.
		}

		@Override
		public void leave() {
			// The web server decides whether to close the connection.
		}

	};

	/** Returns the connection of a request. */
	static StreamConnection of(ServletRequest request) {
		return (request.getAttribute(StreamConnection.class.getName()) instanceof StreamConnection connection)
				? connection : OF_ANY_SERVER;
	}

	/**
	 * Prevents the web server from adding an error page about an unread body to the
	 * answer. May be called by any thread.
	 */
	void keepSilent();

	/**
	 * Makes the web server close the connection after the request, without reading the
	 * rest of its body, which may never end. The answer must have been sent completely,
	 * or the connection must be lost. Only for threads of the web server, and not while
	 * another thread uses the request.
	 */
	void leave();

	/** Returns how to wait for the body. The caller has to close it. */
	default BodyWait bodyWait() {
		return BodyWait.IN_THE_SERVER;
	}

}
