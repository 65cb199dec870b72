package io.omnipaxos.autoconfigure.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.actuate.endpoint.EndpointId;

/** Answers a write to a read-only endpoint with the setting that permits it. */
public final class ReadOnlyFilter extends HttpFilter {

	private static final long serialVersionUID = 1L;

	private final String json;

	public ReadOnlyFilter(EndpointId endpoint) {
		this.json = """
				{"reason":"This endpoint is read-only. To permit its operations, start the node with \
				'management.endpoint.%s.access=unrestricted'"}""".formatted(endpoint);
	}

	@Override
	protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		boolean writes = request.getMethod().equals("POST") || request.getMethod().equals("DELETE");
		if (!writes || "omniPaxosConsole".equals(request.getHttpServletMapping().getServletName())) {
			chain.doFilter(request, response);
			return;
		}
		response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
		response.setHeader("Allow", "GET");
		response.setContentType("application/json");
		response.getOutputStream().write(this.json.getBytes(StandardCharsets.UTF_8));
	}

}
