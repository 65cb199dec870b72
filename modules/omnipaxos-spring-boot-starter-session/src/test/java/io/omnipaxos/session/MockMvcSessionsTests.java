package io.omnipaxos.session;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

import jakarta.servlet.http.Cookie;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.web.servlet.AbstractFilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletContextInitializerBeans;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.MvcResult;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.request;

@Tag("full")
@SpringBootTest(classes = Site.class)
class MockMvcSessionsTests {

	private final MockMvc mvc;

	private final ClusterSessionRepository sessions;

	private final MockHttpSession session = new MockHttpSession();

	/** Adds the filters as Spring Boot's {@code @AutoConfigureMockMvc} does. */
	MockMvcSessionsTests(WebApplicationContext context) {
		var builder = MockMvcBuilders.webAppContextSetup(context);
		for (Object initializer : new ServletContextInitializerBeans(context)) {
			if (initializer instanceof AbstractFilterRegistrationBean<?> registration) {
				builder.addFilter(registration.getFilter(), registration.getUrlPatterns().toArray(String[]::new));
			}
		}
		this.mvc = builder.build();
		this.sessions = Site.patientSessions(context);
	}

	@Test
	void testPreparesAndInspectsAttributes() throws Exception {
		this.mvc.perform(get("/visits").sessionAttr("visits", 6).sessionAttr("not serializable", new Object()))
			.andExpect(content().string("7"))
			.andExpect(request().sessionAttribute("visits", 7));
	}

	@Test
	void mockAndCookieNameTheSameSession() throws Exception {
		Cookie cookie = visit("1").getResponse().getCookie("SESSION");
		visit("2");
		this.mvc.perform(get("/visits").cookie(cookie)).andExpect(content().string("3"));
	}

	@Test
	void attributeThatTheTestRemovesIsGone() throws Exception {
		visit("1");
		this.session.clearAttributes();
		visit("1");
	}

	@Test
	void logoutEndsTheMock() throws Exception {
		this.mvc.perform(get("/rename-and-end").session(this.session));
		assertThat(this.session.isInvalid()).isTrue();
	}

	@Test
	void mockEndsWithItsSharedSession() throws Exception {
		String cookie = visit("1").getResponse().getCookie("SESSION").getValue();
		this.sessions.deleteById(new String(Base64.getDecoder().decode(cookie), StandardCharsets.UTF_8));
		visit("1");
	}

	private MvcResult visit(String expected) throws Exception {
		return this.mvc.perform(get("/visits").session(this.session)).andExpect(content().string(expected)).andReturn();
	}

}
