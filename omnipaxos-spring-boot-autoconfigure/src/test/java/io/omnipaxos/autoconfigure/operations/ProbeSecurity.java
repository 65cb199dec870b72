package io.omnipaxos.autoconfigure.operations;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

@Configuration(proxyBeanMethods = false)
class ProbeSecurity {

	@Bean
	@Order(1)
	SecurityFilterChain probes(HttpSecurity http) {
		return http.securityMatcher("/livez", "/readyz")
			.authorizeHttpRequests((requests) -> requests.anyRequest().permitAll())
			.build();
	}

}
