package io.omnipaxos.autoconfigure.stream;

import java.io.EOFException;
import java.io.IOException;

import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.connector.Response;
import org.apache.coyote.ActionCode;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.DirectFieldAccessor;

/** Does with Tomcat and Jetty what servlets have no API for. */
final class ServletContainers {

	private static final String TOMCAT = "org.apache.catalina.connector.ResponseFacade";

	private static final String JETTY = "org.eclipse.jetty.ee";

	/** Jetty takes this status as the order to abort. */
	private static final int ABORT = -1;

	private ServletContainers() {
	}

	static boolean isOfTomcat(HttpServletResponse response) {
		return response.getClass().getName().equals(TOMCAT);
	}

	/**
	 * Closes the socket of a response. To complete the response instead, a thread of the
	 * server would wait until the client reads.
	 * @return whether the container reports an error next, which ends the request
	 */
	static boolean closeSocket(HttpServletResponse response) throws IOException {
		if (response.getClass().getName().startsWith(JETTY)) {
			response.sendError(ABORT);
		}
		return isOfTomcat(response) && OfTomcat.close(response);
	}

	/**
	 * Waits until Tomcat's thread has returned from a callback for a response. If a write
	 * of another thread fails before that, Tomcat never completes the request, and its
	 * graceful shutdown waits for it.
	 */
	static void awaitCallback(HttpServletResponse response) {
		if (isOfTomcat(response)) {
			OfTomcat.takeLockOfSocket(response);
		}
	}

	private static final class OfTomcat {

		/** Spring takes this exception for a client that has left, and logs no error. */
		static boolean close(HttpServletResponse facade) {
			return act(facade, ActionCode.CLOSE_NOW, new EOFException("The client does not read"));
		}

		static void takeLockOfSocket(HttpServletResponse facade) {
			act(facade, ActionCode.DISPATCH_EXECUTE, null);
		}

		private static boolean act(HttpServletResponse facade, ActionCode action, @Nullable Object argument) {
			DirectFieldAccessor fields = new DirectFieldAccessor(facade);
			if (fields.isReadableProperty("response") && fields.getPropertyValue("response") instanceof Response own) {
				own.getCoyoteResponse().action(action, argument);
				return true;
			}
			return false;
		}

	}

}
