package io.omnipaxos.session;

import java.util.List;
import java.util.regex.Pattern;

import jakarta.servlet.Filter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.security.authentication.ott.InMemoryOneTimeTokenService;
import org.springframework.security.authentication.ott.OneTimeTokenService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.ott.GenerateOneTimeTokenFilter;
import org.springframework.security.web.authentication.rememberme.RememberMeAuthenticationFilter;
import org.springframework.security.web.authentication.rememberme.TokenBasedRememberMeServices;

/** Warns of Spring Security's ways to log in whose defaults work at only one instance. */
final class LoginCheck {

	private static final Logger logger = LoggerFactory.getLogger(LoginCheck.class);

	/** Only its form shows that Spring Security may have generated a key. */
	private static final Pattern GENERATED_KEY = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

	private LoginCheck() {
	}

	static void run(BeanFactory beans) {
		List<Filter> filters = beans.getBeanProvider(SecurityFilterChain.class)
			.stream()
			.flatMap((chain) -> chain.getFilters().stream())
			.toList();
		if (filters.stream().anyMatch(LoginCheck::signsWithGeneratedKey)) {
			logger.warn("The key of rememberMe looks like the random default, so other instances would reject its"
					+ " cookies. Set the same secret key at all instances. If you have set this UUID, all is well");
		}
		if (filters.stream().anyMatch(GenerateOneTimeTokenFilter.class::isInstance)
				&& beans.getBeanProvider(OneTimeTokenService.class)
					.stream()
					.allMatch(InMemoryOneTimeTokenService.class::isInstance)) {
			logger.warn("oneTimeTokenLogin keeps its tokens in memory by default, so other instances would reject them."
					+ " Define a JdbcOneTimeTokenService bean, or make your own token service a bean");
		}
	}

	private static boolean signsWithGeneratedKey(Filter filter) {
		return filter instanceof RememberMeAuthenticationFilter rememberMe
				&& rememberMe.getRememberMeServices() instanceof TokenBasedRememberMeServices cookies
				&& GENERATED_KEY.matcher(cookies.getKey()).matches();
	}

}
