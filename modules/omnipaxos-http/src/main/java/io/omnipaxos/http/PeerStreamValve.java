package io.omnipaxos.http;

import java.io.IOException;

import io.omnipaxos.http.internal.server.BodyWait;
import io.omnipaxos.http.internal.server.StreamConnection;
import io.omnipaxos.http.internal.server.TomcatSocket;
import jakarta.servlet.ServletException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

/**
 * Allows a {@link PeerStreamServlet} in Tomcat to close the connection of a refused
 * request. Otherwise, Tomcat blocks a request thread until the body ends, which may never
 * happen with an unknown client. It also lets messages arrive with fewer thread switches.
 * It has to be added to the engine or host.
 */
public final class PeerStreamValve extends ValveBase {

	public PeerStreamValve() {
		super(true);
	}

	@Override
	public void invoke(Request request, Response response) throws IOException, ServletException {
		request.setAttribute(StreamConnection.class.getName(), new TomcatConnection(request, response));
		getNext().invoke(request, response);
	}

	private record TomcatConnection(Request request, Response response) implements StreamConnection {

		/**
		 * Tomcat treats an unread body as an error, and would add an error page to the
		 * answer. If that fails as well, it never completes the request.
		 */
		@Override
		public void keepSilent() {
			this.response.setError();
			this.response.setErrorReported();
		}

		/**
		 * Tomcat closes a request with an error without completing it, if the request is
		 * still leaving its thread.
		 */
		@Override
		public void leave() {
			this.request.getCoyoteRequest().action(ActionCode.DISABLE_SWALLOW_INPUT, null);
			keepSilent();
		}

		@Override
		public BodyWait bodyWait() {
			return TomcatSocket.of(this.request.getCoyoteRequest());
		}

	}

}
