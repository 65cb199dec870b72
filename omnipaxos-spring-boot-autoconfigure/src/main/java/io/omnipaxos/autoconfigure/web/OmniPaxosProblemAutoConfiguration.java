package io.omnipaxos.autoconfigure.web;

import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for answers to requests that fail
 * with an exception of OmniPaxos, in Spring MVC and WebFlux.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnClass(RestControllerAdvice.class)
@ConditionalOnWebApplication
@ConditionalOnNamedNode
@ConditionalOnBooleanProperty(name = "omnipaxos.requests.problem-details", matchIfMissing = true)
public final class OmniPaxosProblemAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	OmniPaxosProblemAdvice omniPaxosProblemAdvice() {
		return new OmniPaxosProblemAdvice();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(WebMvcConfigurer.class)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	static class Servlets {

		@Bean
		TimedOutWrites omniPaxosTimedOutWrites(OmniPaxosProblemAdvice advice) {
			return new TimedOutWrites(advice);
		}

	}

}
