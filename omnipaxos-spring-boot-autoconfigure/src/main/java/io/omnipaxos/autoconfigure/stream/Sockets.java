package io.omnipaxos.autoconfigure.stream;

import java.io.EOFException;
import java.io.IOException;

import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.connector.Response;
import org.apache.coyote.ActionCode;

import org.springframework.beans.DirectFieldAccessor;

/**
 * Closes the socket of a response, for which servlets have no API. To complete the
 * response instead, a thread of the server would wait until the client reads.
 */
final class Sockets {

	private static final String TOMCAT = "org.apache.catalina.connector.ResponseFacade";

	private static final String JETTY = "org.eclipse.jetty.ee";

	/** Jetty takes this status as the order to abort. */
	private static final int ABORT = -1;

	private Sockets() {
	}

	/** Returns whether the container reports an error next, which ends the request. */
	static boolean closeOfServlet(HttpServletResponse response) throws IOException {
		if (response.getClass().getName().startsWith(JETTY)) {
			response.sendError(ABORT);
		}
		return response.getClass().getName().equals(TOMCAT) && OfTomcat.close(response);
	}

	private static final class OfTomcat {

		static boolean close(HttpServletResponse facade) {
			DirectFieldAccessor fields = new DirectFieldAccessor(facade);
			if (fields.isReadableProperty("response") && fields.getPropertyValue("response") instanceof Response own) {
				// Spring takes this type for a client that has left, and logs no error.
				own.getCoyoteResponse().action(ActionCode.CLOSE_NOW, new EOFException("The client does not read"));
				return true;
			}
			return false;
		}

	}

}
