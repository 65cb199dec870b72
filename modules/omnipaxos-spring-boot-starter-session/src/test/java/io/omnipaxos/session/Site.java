package io.omnipaxos.session;

import java.io.Serializable;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

import jakarta.annotation.PreDestroy;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.session.events.SessionDestroyedEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;

/** An application with nothing but the starter. */
@EnableAutoConfiguration
@RestController
class Site {

	final List<SessionDestroyedEvent> ended = new CopyOnWriteArrayList<>();

	/** Sessions at whose end the listener fails. */
	final List<String> failing = new CopyOnWriteArrayList<>();

	final Semaphore mayEnd = new Semaphore(0);

	final Semaphore cartsRead = new Semaphore(0);

	final Semaphore requestsEnded = new Semaphore(0);

	@Autowired
	private ObjectProvider<Cart> carts;

	/** Returns the repository, which then outlasts a stall of the machine. */
	static ClusterSessionRepository patientSessions(ApplicationContext node) {
		ClusterSessionRepository sessions = node.getBean(ClusterSessionRepository.class);
		sessions.calls().setPatience(Duration.ofMinutes(1));
		return sessions;
	}

	@Bean
	@Scope(WebApplicationContext.SCOPE_SESSION)
	static Cart sessionCart() {
		return new Cart();
	}

	@Bean
	@FilterRegistration(order = Ordered.HIGHEST_PRECEDENCE, urlPatterns = "/cart/add")
	Filter endOfRequests() {
		return (request, response, chain) -> {
			chain.doFilter(request, response);
			this.requestsEnded.release();
		};
	}

	@EventListener
	void ended(SessionDestroyedEvent event) {
		this.ended.add(event);
		if (this.failing.remove(event.getSessionId())) {
			throw new NoClassDefFoundError("while " + event.getSessionId() + " ended");
		}
	}

	@GetMapping("/visits")
	String visits(HttpSession session) {
		int visits = (session.getAttribute("visits") instanceof Integer before) ? before + 1 : 1;
		session.setAttribute("visits", visits);
		return Integer.toString(visits);
	}

	@GetMapping("/attribute")
	String attribute(String name, HttpSession session) {
		return String.valueOf(session.getAttribute(name));
	}

	@GetMapping("/rename-and-end")
	void renameAndEnd(HttpServletRequest request) {
		request.changeSessionId();
		request.getSession().invalidate();
	}

	/** Continues after it has answered. */
	@GetMapping("/cart/add")
	void add(HttpServletResponse response) throws Exception {
		String items = Integer.toString(++this.carts.getObject().items);
		response.setContentLength(items.length());
		response.getWriter().write(items);
		response.flushBuffer();
		this.mayEnd.acquire();
	}

	@GetMapping("/cart/slowly")
	void readSlowly() throws InterruptedException {
		this.carts.getObject();
		this.cartsRead.release();
		this.mayEnd.acquire();
	}

	@GetMapping("/cart")
	String cart() {
		return Integer.toString(this.carts.getObject().items);
	}

	@GetMapping("/public")
	String withoutSession() {
		return "public";
	}

	static class Cart implements Serializable {

		private int items;

		/** Its bytes include its capacity, which is lower once it has been read. */
		final Set<String> vouchers = new HashSet<>();

		/** Spring keeps this callback in the session, too. */
		@PreDestroy
		void empty() {
			this.items = 0;
		}

	}

}
