package io.omnipaxos.autoconfigure.actuate;

import java.io.IOException;
import java.util.Map;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.security.web.csrf.CsrfToken;

/**
 * Explains refusals of Spring Security to users of the endpoint. Otherwise, a user with
 * the right password, but without a CSRF token, is told that the password is wrong.
 */
final class RefusalFilter extends HttpFilter {

	private static final long serialVersionUID = 1L;

	private static final JsonMapper JSON = JsonMapper.shared();

	private static final String SEE = ". See 'Spring Security' in docs/deploy/security.md";

	@Override
	protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		chain.doFilter(request, new Explained(request, response));
	}

	private static @Nullable String reason(int status, HttpServletRequest request) {
		if (status == HttpServletResponse.SC_UNAUTHORIZED) {
			return "This requires a user whom the application allows it, as with 'curl -u NAME'" + SEE;
		}
		if (status != HttpServletResponse.SC_FORBIDDEN) {
			return null;
		}
		boolean token = request.getAttribute("_csrf") instanceof CsrfToken csrf
				&& request.getHeader(csrf.getHeaderName()) == null && !request.getMethod().equals("GET");
		return (token ? "Spring Security requires a CSRF token for this, unless CSRF protection is disabled for"
				+ " this endpoint" : "The application does not allow this user to do this") + SEE;
	}

	private static final class Explained extends HttpServletResponseWrapper {

		private final HttpServletRequest request;

		Explained(HttpServletRequest request, HttpServletResponse response) {
			super(response);
			this.request = request;
		}

		@Override
		public void sendError(int status) throws IOException {
			if (!explain(status)) {
				super.sendError(status);
			}
		}

		@Override
		public void sendError(int status, String message) throws IOException {
			if (!explain(status)) {
				super.sendError(status, message);
			}
		}

		private boolean explain(int status) throws IOException {
			String reason = reason(status, this.request);
			if (reason == null || isCommitted()) {
				return false;
			}
			resetBuffer();
			setStatus(status);
			setContentType("application/json");
			getOutputStream().write(JSON.writeValueAsBytes(Map.of("reason", reason)));
			flushBuffer();
			return true;
		}

	}

}
