package io.omnipaxos.autoconfigure.actuate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import io.omnipaxos.autoconfigure.internal.EndpointPath;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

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
 * Explains why requests to the endpoint are refused: by Spring Security, or because the
 * endpoint is read-only.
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
		FilterRegistrationBean<Filter> registration = register(new ReadOnlyFilter(), web, mappers, mvc);
		registration.setEnabled(access.accessFor(ENDPOINT, Access.READ_ONLY) != Access.UNRESTRICTED);
		return registration;
	}

	/** A log has one more segment. The console below answers itself. */
	private static FilterRegistrationBean<Filter> register(Filter filter, WebEndpointProperties web,
			ObjectProvider<PathMapper> mappers, DispatcherServletPath mvc) {
		String path = mvc.getRelativePath(EndpointPath.of(web, mappers));
		FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(filter);
		registration.addUrlPatterns(path, path + "/*");
		return registration;
	}

	/** Names the setting that permits the operations. */
	private static final class ReadOnlyFilter extends HttpFilter {

		private static final long serialVersionUID = 1L;

		private static final String REASON = """
				{"reason":"This node only shows the cluster. To operate it, start it with \
				'management.endpoint.omnipaxos.access=unrestricted'"}""";

		@Override
		protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
				throws IOException, ServletException {
			boolean writes = request.getMethod().equals("POST") || request.getMethod().equals("DELETE");
			if (!writes || "omniPaxosConsole".equals(request.getHttpServletMapping().getServletName())) {
				chain.doFilter(request, response);
				return;
			}
			response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
			response.setHeader("Allow", "GET");
			response.setContentType("application/json");
			response.getOutputStream().write(REASON.getBytes(StandardCharsets.UTF_8));
		}

	}

}
