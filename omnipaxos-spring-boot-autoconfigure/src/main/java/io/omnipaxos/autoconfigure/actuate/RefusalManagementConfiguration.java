package io.omnipaxos.autoconfigure.actuate;

import io.omnipaxos.autoconfigure.internal.EndpointPath;
import io.omnipaxos.autoconfigure.internal.ReadOnlyFilter;
import jakarta.servlet.Filter;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMapper;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletPath;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;

/**
 * Explains why requests to the endpoint are refused: by Spring Security, because the
 * endpoint is read-only, or because their body can't be read.
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(DispatcherServletPath.class)
@ConditionalOnAvailableEndpoint(endpoint = OmniPaxosEndpoint.class, exposure = EndpointExposure.WEB)
@ConditionalOnBean({ OmniPaxosEndpoint.class, DispatcherServletPath.class })
class RefusalManagementConfiguration {

	private static final EndpointId ENDPOINT = EndpointId.of("omnipaxos");

	/** Runs before Spring Security, whatever its order is. */
	@Bean
	@ConditionalOnClass(name = "org.springframework.security.web.csrf.CsrfToken")
	FilterRegistrationBean<Filter> omniPaxosRefusalFilter(WebEndpointProperties web, ObjectProvider<PathMapper> mappers,
			DispatcherServletPath mvc) {
		FilterRegistrationBean<Filter> registration = register(new RefusalFilter(), web, mappers, mvc);
		registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
		return registration;
	}

	/** Runs after Spring Security, so that only users of the endpoint get this answer. */
	@Bean
	FilterRegistrationBean<Filter> omniPaxosReadOnlyFilter(WebEndpointProperties web,
			ObjectProvider<PathMapper> mappers, DispatcherServletPath mvc, EndpointAccessResolver access) {
		FilterRegistrationBean<Filter> registration = register(new ReadOnlyFilter(ENDPOINT), web, mappers, mvc);
		registration.setEnabled(access.accessFor(ENDPOINT, Access.READ_ONLY) != Access.UNRESTRICTED);
		return registration;
	}

	@Bean
	FilterRegistrationBean<Filter> omniPaxosUnreadableBodyFilter(WebEndpointProperties web,
			ObjectProvider<PathMapper> mappers, DispatcherServletPath mvc) {
		return register(new UnreadableBodyFilter(), web, mappers, mvc);
	}

	/** A log has one more segment. The console below answers itself. */
	private static FilterRegistrationBean<Filter> register(Filter filter, WebEndpointProperties web,
			ObjectProvider<PathMapper> mappers, DispatcherServletPath mvc) {
		String path = mvc.getRelativePath(EndpointPath.of(web, mappers));
		FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(filter);
		registration.addUrlPatterns(path, path + "/*");
		return registration;
	}

}
