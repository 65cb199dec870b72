package io.omnipaxos.autoconfigure.actuate;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import io.omnipaxos.autoconfigure.actuate.Remedies.Answer;
import io.omnipaxos.autoconfigure.actuate.Remedies.Caller;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.web.util.UrlPathHelper;

/**
 * Offers the {@link Remedies} in a servlet container.
 *
 * @param remedies answers; filters are created before most other beans can be
 * @param path path of the endpoint in the application
 */
record RemedyFilter(Supplier<Remedies> remedies, String path) implements Filter {

	private static final Pattern LOOPBACK = Pattern
		.compile("127(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}|\\[?(0:0:0:0:0:0:0:1|::1)]?");

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		HttpServletRequest http = (HttpServletRequest) request;
		String log = Remedies.logIn(UrlPathHelper.defaultInstance.getPathWithinApplication(http), this.path);
		if (log == null || !Remedies.mayBe(http.getMethod(), http.getContentType(), http.getContentLengthLong())) {
			chain.doFilter(request, response);
			return;
		}
		byte[] body = http.getInputStream().readNBytes(Remedies.MAX_BYTES);
		Optional<Answer> answer = this.remedies.get().answer(log, body, callerOf(http));
		if (answer.isEmpty()) {
			chain.doFilter(new Replayed(http, body), response);
			return;
		}
		((HttpServletResponse) response).setStatus(answer.get().status());
		response.setContentType("application/json");
		response.getOutputStream().write(answer.get().json().getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Other filters hide the headers of a proxy, and report the addresses in them. The
	 * container may do that, too, but not with its own end of the connection.
	 */
	private static Caller callerOf(HttpServletRequest request) {
		HttpServletRequest received = request;
		while (received instanceof HttpServletRequestWrapper wrapper) {
			received = (HttpServletRequest) wrapper.getRequest();
		}
		return new Caller(received::getHeader, address(received.getRemoteAddr(), received.getRemotePort()),
				address(received.getLocalAddr(), received.getLocalPort()));
	}

	/** The text may come from a header, and must not be looked up as a name. */
	private static @Nullable InetSocketAddress address(@Nullable String text, int port) {
		return (text != null && LOOPBACK.matcher(text).matches() && port > 0) ? new InetSocketAddress(text, port)
				: null;
	}

	/** A request whose body was read. */
	private static final class Replayed extends HttpServletRequestWrapper {

		private final Body body;

		Replayed(HttpServletRequest request, byte[] body) {
			super(request);
			this.body = new Body(body);
		}

		@Override
		public ServletInputStream getInputStream() {
			return this.body;
		}

		@Override
		public BufferedReader getReader() {
			return new BufferedReader(new InputStreamReader(this.body, StandardCharsets.UTF_8));
		}

	}

	private static final class Body extends ServletInputStream {

		private final ByteArrayInputStream bytes;

		Body(byte[] bytes) {
			this.bytes = new ByteArrayInputStream(bytes);
		}

		@Override
		public int read() {
			return this.bytes.read();
		}

		@Override
		public int read(byte[] target, int offset, int length) {
			return this.bytes.read(target, offset, length);
		}

		@Override
		public boolean isFinished() {
			return this.bytes.available() == 0;
		}

		@Override
		public boolean isReady() {
			return true;
		}

		@Override
		public void setReadListener(ReadListener listener) {
			throw new IllegalStateException("The body of a request to the endpoint is not read asynchronously");
		}

	}

}
