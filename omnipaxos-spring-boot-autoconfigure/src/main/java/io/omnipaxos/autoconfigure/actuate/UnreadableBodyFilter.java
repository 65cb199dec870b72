package io.omnipaxos.autoconfigure.actuate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;

/**
 * Explains which bodies the endpoint takes. Spring Boot passes no list to an endpoint,
 * and refuses {@code {"add": [4]}} without a message.
 */
final class UnreadableBodyFilter extends HttpFilter {

	private static final long serialVersionUID = 1L;

	private static final String JSON = """
			{"reason":"The body must be a JSON object without lists or nested objects. \
			Name nodes in one string, such as \\"4\\" or \\"4,5\\""}""";

	@Override
	protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		chain.doFilter(request, request.getMethod().equals("POST") ? new Explained(response) : response);
	}

	private static final class Explained extends HttpServletResponseWrapper {

		Explained(HttpServletResponse response) {
			super(response);
		}

		@Override
		public void sendError(int status) throws IOException {
			if (status != SC_BAD_REQUEST) {
				super.sendError(status);
				return;
			}
			setStatus(status);
			setContentType("application/json");
			getOutputStream().write(JSON.getBytes(StandardCharsets.UTF_8));
		}

	}

}
