package io.omnipaxos.session;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Serializable;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.ServletListenerRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.annotation.SessionScope;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.support.ServletRequestHandledEvent;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.servlet.view.RedirectView;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** What an application does with the sessions of its container also works with ours. */
@Tag("full")
@TestMethodOrder(OrderAnnotation.class)
@OmniPaxosTest(classes = ServletApplicationTests.Shop.class, web = true,
		properties = { "server.address=127.0.0.1", "spring.web.resources.static-locations=classpath:/files/" })
class ServletApplicationTests {

	private final HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

	private final TestCluster cluster;

	ServletApplicationTests(TestCluster cluster) {
		this.cluster = cluster;
	}

	@BeforeEach
	void awaitAllInstances() {
		this.cluster.running().forEach((node) -> Site.patientSessions(this.cluster.context(node)).findById("none"));
	}

	@Test
	void emptyAnswerHasTheCookieOfItsSession() throws Exception {
		assertThat(get(1, "/login?user=ann").headers().firstValue("Content-Length")).hasValue("0");
		assertThat(get(2, "/user").body()).isEqualTo("ann");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/late-form", "/formatted" })
	void longPageHasTheCookieOfItsSession(String page) throws Exception {
		assertThat(get(1, page).headers().allValues("Set-Cookie")).hasSize(1);
		assertThat(get(2, "/user").body()).isEqualTo("reader");
	}

	@Test
	void redirectWithAStatusHasTheCookieOfItsSession() throws Exception {
		HttpResponse<String> redirect = get(1, "/see-other");
		assertThat(redirect.statusCode()).isEqualTo(303);
		assertThat(get(2, redirect.headers().firstValue("Location").orElseThrow()).body()).isEqualTo("guest");
	}

	@Test
	void sessionScopedBeanKeepsItsReferencesToOtherBeans() throws Exception {
		assertThat(get(1, "/checkout").body()).isEqualTo("1 at " + port(1));
		assertThat(get(2, "/checkout").body()).isEqualTo("2 at " + port(2));
		assertThat(get(3, "/items").body()).isEqualTo("2");
	}

	@Test
	void listenersSeeOneStartAndOneEndWithTheAttributesAtEachInstance() throws Exception {
		get(1, "/login?user=bob");
		String ticket = get(2, "/ticket").body();
		awaitAudits(ticket, "created");
		get(2, "/login?user=bea");
		get(3, "/logout");
		awaitAudits(ticket, "created", "destroyed bea");
	}

	@Test
	void listenerSeesTheEndOfASessionThatWasNeverSaved() throws Exception {
		String ticket = get(1, "/logout").body();
		assertThat(this.cluster.bean(1, Shop.class).audit.of(ticket)).containsExactly("created", "destroyed null");
	}

	@Test
	void flashAttributeReachesAControllerWhosePathLooksLikeAFile() throws Exception {
		get(1, "/order");
		assertThat(get(2, "/style.css").statusCode()).isEqualTo(200);
		assertThat(get(2, "/receipt.txt").body()).isEqualTo("thanks");
	}

	/** Is the last, because a call that it leaves behind may still time out. */
	@Test
	@Order(Integer.MAX_VALUE)
	void staticFileNeedsNoOtherInstanceUnlessItIsProtected() throws Exception {
		get(3, "/login?user=cy");
		assertThat(get(3, "/members.txt").statusCode()).isEqualTo(200);
		this.cluster.isolate(3);
		List<String> users = this.cluster.bean(3, Shop.class).usersOfStyles;
		users.clear();
		assertThat(get(3, "/style.css").body()).contains("color");
		await().untilAsserted(() -> assertThat(users).containsExactly("cy"));
		Site.patientSessions(this.cluster.context(3)).calls().setPatience(Duration.ofMillis(100));
		assertThat(get(3, "/members.txt").statusCode()).isEqualTo(503);
		this.cluster.heal();
	}

	private void awaitAudits(String ticket, String... lines) {
		this.cluster.running()
			.forEach((node) -> await().untilAsserted(
					() -> assertThat(this.cluster.bean(node, Shop.class).audit.of(ticket)).containsExactly(lines)));
	}

	private String port(long node) {
		return this.cluster.context(node).getEnvironment().getProperty("local.server.port");
	}

	private HttpResponse<String> get(long node, String path) throws Exception {
		return this.browser.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(node) + path)).build(),
				HttpResponse.BodyHandlers.ofString());
	}

	@EnableAutoConfiguration
	@Import({ Basket.class, Checkout.class, Till.class, Pages.class })
	static class Shop implements WebMvcConfigurer {

		final Audit audit = new Audit();

		final List<String> usersOfStyles = new CopyOnWriteArrayList<>();

		@Bean
		ServletListenerRegistrationBean<Audit> auditRegistration() {
			return new ServletListenerRegistrationBean<>(this.audit);
		}

		@EventListener(condition = "#event.requestUrl == '/style.css'")
		void served(ServletRequestHandledEvent event) {
			RequestAttributes request = RequestContextHolder.currentRequestAttributes();
			this.usersOfStyles.add(String.valueOf(request.getAttribute("user", RequestAttributes.SCOPE_SESSION)));
		}

		@Override
		public void addInterceptors(InterceptorRegistry registry) {
			registry.addInterceptor(new HandlerInterceptor() {

				@Override
				public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
					return request.getSession().getAttribute("user") != null;
				}

			}).addPathPatterns("/members.txt");
		}

	}

	/** Gives each new session a ticket. */
	static class Audit implements HttpSessionListener {

		private final Map<Object, List<String>> lines = new ConcurrentHashMap<>();

		List<String> of(Object ticket) {
			return this.lines.computeIfAbsent(ticket, (same) -> new CopyOnWriteArrayList<>());
		}

		@Override
		public void sessionCreated(HttpSessionEvent event) {
			HttpSession session = event.getSession();
			if (session.getAttribute("ticket") == null) {
				session.setAttribute("ticket", session.getId());
			}
			of(session.getAttribute("ticket")).add("created");
		}

		/** The first ID is also the ticket, so an end without attributes is noticed. */
		@Override
		public void sessionDestroyed(HttpSessionEvent event) {
			HttpSession session = event.getSession();
			of(Objects.requireNonNullElse(session.getAttribute("ticket"), session.getId()))
				.add("destroyed " + session.getAttribute("user"));
		}

	}

	@RestController
	record Pages(Checkout checkout, Basket basket) {

		@GetMapping("/login")
		String login(@RequestParam String user, HttpServletRequest request) {
			request.getSession().setAttribute("user", user);
			request.changeSessionId();
			return "";
		}

		/** Tomcat buffers twice as many characters as it reports. */
		@GetMapping("/late-form")
		void lateForm(HttpServletRequest request, HttpServletResponse response) throws IOException {
			PrintWriter page = response.getWriter();
			page.write("a".repeat(response.getBufferSize() + 1000));
			request.getSession().setAttribute("user", "reader");
			page.write("z".repeat(50_000));
		}

		@GetMapping("/formatted")
		void formatted(HttpSession session, HttpServletResponse response) throws IOException {
			session.setAttribute("user", "reader");
			response.getWriter().printf(Locale.ROOT, "%50000s", "end");
		}

		@GetMapping("/see-other")
		void seeOther(HttpSession session, HttpServletResponse response) throws IOException {
			session.setAttribute("user", "guest");
			response.sendRedirect("/user", HttpServletResponse.SC_SEE_OTHER);
		}

		@GetMapping("/user")
		Object user(HttpSession session) {
			return session.getAttribute("user");
		}

		@GetMapping("/ticket")
		Object ticket(HttpSession session) {
			return session.getAttribute("ticket");
		}

		@GetMapping("/logout")
		Object logout(HttpSession session) {
			Object ticket = ticket(session);
			session.invalidate();
			return ticket;
		}

		@GetMapping("/checkout")
		String add() {
			return this.checkout.add();
		}

		@GetMapping("/items")
		int items() {
			return this.basket.add(0);
		}

		@GetMapping("/order")
		RedirectView order(RedirectAttributes attributes) {
			attributes.addFlashAttribute("note", "thanks");
			return new RedirectView("/receipt.txt");
		}

		@GetMapping("/receipt.txt")
		Object receipt(Model model) {
			return model.getAttribute("note");
		}

	}

	@SessionScope
	static class Basket implements Serializable {

		private int items;

		int add(int more) {
			this.items += more;
			return this.items;
		}

	}

	@SessionScope
	static class Checkout implements Serializable {

		private final Basket basket;

		private final Till till;

		Checkout(Basket basket, Till till) {
			this.basket = basket;
			this.till = till;
		}

		String add() {
			return this.basket.add(1) + " at " + this.till.environment().getProperty("local.server.port");
		}

	}

	/** A service that is not serializable. */
	record Till(Environment environment) {
	}

}
