package io.omnipaxos.session;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.security.authentication.ott.GenerateOneTimeTokenRequest;
import org.springframework.security.authentication.ott.InMemoryOneTimeTokenService;
import org.springframework.security.authentication.ott.OneTimeToken;
import org.springframework.security.authentication.ott.OneTimeTokenAuthenticationToken;
import org.springframework.security.authentication.ott.OneTimeTokenService;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.ott.RedirectOneTimeTokenGenerationSuccessHandler;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class LoginCheckTests {

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withUserConfiguration(Site.class, Logins.class);

	@Test
	void defaultsGetWarnings(CapturedOutput output) {
		this.runner.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("key of rememberMe", "oneTimeTokenLogin keeps");
	}

	@Test
	void fixedKeyAndOwnTokenServiceGetNone(CapturedOutput output) {
		this.runner.withPropertyValues("logins.key=fixed")
			.withBean(OwnTokens.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("key of rememberMe", "oneTimeTokenLogin keeps");
	}

	@EnableWebSecurity
	static class Logins {

		@Bean
		UserDetailsService users() {
			return new InMemoryUserDetailsManager();
		}

		@Bean
		SecurityFilterChain chain(HttpSecurity http, Environment settings) {
			return http.rememberMe((cookies) -> cookies.key(settings.getProperty("logins.key")))
				.oneTimeTokenLogin((tokens) -> tokens
					.tokenGenerationSuccessHandler(new RedirectOneTimeTokenGenerationSuccessHandler("/sent")))
				.build();
		}

	}

	static class OwnTokens implements OneTimeTokenService {

		private final OneTimeTokenService store = new InMemoryOneTimeTokenService();

		@Override
		public OneTimeToken generate(GenerateOneTimeTokenRequest request) {
			return this.store.generate(request);
		}

		@Override
		public OneTimeToken consume(OneTimeTokenAuthenticationToken token) {
			return this.store.consume(token);
		}

	}

}
