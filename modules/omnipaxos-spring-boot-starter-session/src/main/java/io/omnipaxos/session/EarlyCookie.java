package io.omnipaxos.session;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;

import org.springframework.session.web.http.HttpSessionIdResolver;

/**
 * Sets the cookie of a new session as soon as the body of the response has begun. Spring
 * Session sets it when it expects the response to be committed, and that estimate can be
 * early or late. For example, the CSRF token of a form in a long page creates its session
 * after that moment.
 */
record EarlyCookie(HttpSessionIdResolver cookies) implements Filter {

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		Response page = new Response((HttpServletRequest) request, (HttpServletResponse) response, this.cookies);
		chain.doFilter(new HttpServletRequestWrapper((HttpServletRequest) request) {

			@Override
			public HttpSession getSession() {
				return Objects.requireNonNull(getSession(true));
			}

			@Override
			public @Nullable HttpSession getSession(boolean create) {
				HttpSession session = super.getSession(create);
				page.setCookieIfDue();
				return session;
			}

		}, page);
	}

	private static final class Response extends HttpServletResponseWrapper {

		private final HttpServletRequest request;

		private final HttpSessionIdResolver cookies;

		private volatile boolean begun;

		Response(HttpServletRequest request, HttpServletResponse response, HttpSessionIdResolver cookies) {
			super(response);
			this.request = request;
			this.cookies = cookies;
		}

		@Override
		public PrintWriter getWriter() throws IOException {
			this.begun = true;
			setCookieIfDue();
			return super.getWriter();
		}

		@Override
		public ServletOutputStream getOutputStream() throws IOException {
			// Spring Session counts bytes exactly, so only a later session needs help.
			this.begun = true;
			return super.getOutputStream();
		}

		@Override
		public void sendRedirect(String location, int status) throws IOException {
			sendRedirect(location, status, true);
		}

		@Override
		public void sendRedirect(String location, boolean clearBuffer) throws IOException {
			sendRedirect(location, SC_FOUND, clearBuffer);
		}

		/** Spring Session overlooks these variants, but saves before a flush. */
		@Override
		public void sendRedirect(String location, int status, boolean clearBuffer) throws IOException {
			if (isCommitted()) {
				throw new IllegalStateException("A redirect can't be sent after the response was committed");
			}
			setStatus(status);
			setHeader("Location", location);
			if (clearBuffer) {
				resetBuffer();
				setContentLength(0);
			}
			flushBuffer();
		}

		/**
		 * The resolver writes each ID once, and a container ignores the headers of an
		 * include.
		 */
		void setCookieIfDue() {
			if (this.begun && this.request.getAttribute(RequestFilter.CURRENT_SESSION) instanceof HttpSession session
					&& session.isNew() && this.request.getDispatcherType() != DispatcherType.INCLUDE) {
				this.cookies.setSessionId(this.request, this, session.getId());
			}
		}

	}

}
