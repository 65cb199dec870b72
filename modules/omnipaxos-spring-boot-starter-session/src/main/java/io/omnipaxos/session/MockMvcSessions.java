package io.omnipaxos.session;

import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.session.web.http.CookieSerializer;
import org.springframework.session.web.http.CookieSerializer.CookieValue;
import org.springframework.web.util.WebUtils;

/**
 * Lets tests with MockMvc prepare, inspect and pass on a {@link MockHttpSession}, which
 * Spring Session would ignore. Each mock stands for a shared session, so cookies,
 * listeners and {@code maximumSessions} work as in production. It leaves the requests of
 * a real server alone. Thread-safe.
 */
final class MockMvcSessions implements Filter {

	/** The shared session of each mock, as its last request left it. */
	private final Map<HttpSession, Link> links = Collections.synchronizedMap(new WeakHashMap<>());

	private final CookieSerializer cookies;

	MockMvcSessions(CookieSerializer cookies) {
		this.cookies = cookies;
	}

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		MockHttpServletRequest mock = WebUtils.getNativeRequest(request, MockHttpServletRequest.class);
		if (mock == null) {
			chain.doFilter(request, response);
			return;
		}
		HttpServletRequest shared = (HttpServletRequest) request;
		HttpSession passed = mock.getSession(false);
		Link link = this.links.get(passed);
		if (passed != null && link != null) {
			addCookie(mock, link.id());
			link.resume(passed, shared.getSession(false));
		}
		chain.doFilter(new Request(shared, mock), response);
		HttpSession left = mock.getSession(false);
		if (left != null && request.getAttribute(RequestFilter.CURRENT_SESSION) instanceof HttpSession session) {
			this.links.put(left, new Link(session.getId(), Collections.list(left.getAttributeNames())));
		}
	}

	private void addCookie(MockHttpServletRequest request, String id) {
		MockHttpServletResponse written = new MockHttpServletResponse();
		this.cookies.writeCookieValue(new CookieValue(request, written, id));
		request.setCookies(Stream.of(written.getCookies(), request.getCookies())
			.filter(Objects::nonNull)
			.flatMap(Stream::of)
			.toArray(Cookie[]::new));
	}

	private record Link(String id, List<String> attributes) {

		/**
		 * Between two requests, the session may have ended, or the test removed
		 * attributes.
		 */
		void resume(HttpSession mock, @Nullable HttpSession shared) {
			if (shared == null) {
				mock.invalidate();
			}
			else {
				this.attributes.stream()
					.filter((name) -> mock.getAttribute(name) == null)
					.forEach(shared::removeAttribute);
			}
		}

	}

	private static final class Request extends HttpServletRequestWrapper {

		private final MockHttpServletRequest mock;

		Request(HttpServletRequest shared, MockHttpServletRequest mock) {
			super(shared);
			this.mock = mock;
		}

		@Override
		public HttpSession getSession() {
			return new Both(Objects.requireNonNull(this.mock.getSession()), super.getSession());
		}

		@Override
		public @Nullable HttpSession getSession(boolean create) {
			return (create || this.mock.getSession(false) != null || super.getSession(false) != null) ? getSession()
					: null;
		}

		@Override
		public String changeSessionId() {
			if (getSession(false) != null) {
				this.mock.changeSessionId();
			}
			return super.changeSessionId();
		}

	}

	/**
	 * The application writes to both sessions. What the test has prepared stays in the
	 * mock, so it need not be serializable.
	 */
	private record Both(HttpSession mock, HttpSession shared) implements HttpSession {

		@Override
		public @Nullable Object getAttribute(String name) {
			Object prepared = this.mock.getAttribute(name);
			return (prepared != null) ? prepared : this.shared.getAttribute(name);
		}

		@Override
		public Enumeration<String> getAttributeNames() {
			Set<String> names = new LinkedHashSet<>(Collections.list(this.mock.getAttributeNames()));
			names.addAll(Collections.list(this.shared.getAttributeNames()));
			return Collections.enumeration(names);
		}

		@Override
		public void setAttribute(String name, @Nullable Object value) {
			this.mock.setAttribute(name, value);
			this.shared.setAttribute(name, value);
		}

		@Override
		public void removeAttribute(String name) {
			this.mock.removeAttribute(name);
			this.shared.removeAttribute(name);
		}

		@Override
		public void invalidate() {
			this.mock.invalidate();
			this.shared.invalidate();
		}

		@Override
		public void setMaxInactiveInterval(int seconds) {
			this.mock.setMaxInactiveInterval(seconds);
			this.shared.setMaxInactiveInterval(seconds);
		}

		@Override
		public int getMaxInactiveInterval() {
			return this.shared.getMaxInactiveInterval();
		}

		@Override
		public String getId() {
			return this.shared.getId();
		}

		@Override
		public long getCreationTime() {
			return this.shared.getCreationTime();
		}

		@Override
		public long getLastAccessedTime() {
			return this.shared.getLastAccessedTime();
		}

		@Override
		public boolean isNew() {
			return this.shared.isNew();
		}

		@Override
		public ServletContext getServletContext() {
			return this.shared.getServletContext();
		}

	}

}
