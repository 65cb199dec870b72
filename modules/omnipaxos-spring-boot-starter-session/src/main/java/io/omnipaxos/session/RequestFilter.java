package io.omnipaxos.session;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Runs before the filter of Spring Session. It answers 503 if sessions are not available,
 * and remembers what a request has found: Spring Session asks again after each save,
 * which would cost another exchange between nodes.
 */
final class RequestFilter extends OncePerRequestFilter {

	private static final ThreadLocal<Known> KNOWN = new ThreadLocal<>();

	/** The attribute in which Spring Session keeps the session for later dispatches. */
	static final String CURRENT_SESSION = SessionRepositoryFilter.SESSION_REPOSITORY_ATTR + ".CURRENT_SESSION";

	/** Returns the sessions that the current request knows. Empty outside of requests. */
	static Map<String, Optional<ClusterSession>> found() {
		return known().sessions();
	}

	/** Returns whether the current request has waited for the cluster in vain. */
	static AtomicBoolean timedOut() {
		return known().timedOut();
	}

	/** Returns whether the current request has been answered with a static file. */
	static AtomicBoolean servedFile() {
		return known().servedFile();
	}

	private static Known known() {
		return Objects.requireNonNullElseGet(KNOWN.get(), Known::new);
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		KNOWN.set(knownTo(request));
		try {
			chain.doFilter(request, new NoEmptyWrites(response));
		}
		catch (ServletException | RuntimeException ex) {
			if (isCausedBy(UnserializableAttributeException.class, ex)) {
				// The error page gets the stored session. With this copy, it would fail,
				// too.
				request.removeAttribute(CURRENT_SESSION);
			}
			if (response.isCommitted() || !isCausedBy(SessionsUnavailableException.class, ex)) {
				throw ex;
			}
			this.logger.debug("A request needs a session, and gets a 503", ex);
			// An error page might need the session, too.
			response.reset();
			response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
			response.setHeader("Retry-After", "2");
			response.setContentType("text/plain");
			response.getWriter().write("Sessions are not available. Try again shortly.\n");
		}
		finally {
			KNOWN.remove();
		}
	}

	/**
	 * An asynchronous answer or an error page continues with the request's session. If
	 * Spring Session did not find it after a login, it would send the old ID again.
	 */
	private static Known knownTo(HttpServletRequest request) {
		Known known = new Known();
		if (request.getAttribute(CURRENT_SESSION) != null
				&& request.getAttribute(Known.class.getName()) instanceof Known earlier) {
			known.sessions().putAll(earlier.sessions());
		}
		request.setAttribute(Known.class.getName(), known);
		return known;
	}

	private static boolean isCausedBy(Class<? extends Throwable> type, Throwable failure) {
		return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(20).anyMatch(type::isInstance);
	}

	@Override
	protected boolean shouldNotFilterAsyncDispatch() {
		return false;
	}

	@Override
	protected boolean shouldNotFilterErrorDispatch() {
		return false;
	}

	private record Known(Map<String, Optional<ClusterSession>> sessions, AtomicBoolean timedOut,
			AtomicBoolean servedFile) {

		Known() {
			this(new HashMap<>(), new AtomicBoolean(), new AtomicBoolean());
		}

	}

}
