package io.omnipaxos.autoconfigure.work;

import io.omnipaxos.autoconfigure.internal.EndpointPath;
import io.omnipaxos.autoconfigure.internal.ReadOnlyFilter;
import io.omnipaxos.work.WorkRunner;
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

/** Explains why a read-only {@link DurableWorkEndpoint} refuses an operation. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass({ WorkRunner.class, DispatcherServletPath.class })
@ConditionalOnAvailableEndpoint(endpoint = DurableWorkEndpoint.class, exposure = EndpointExposure.WEB)
@ConditionalOnBean({ DurableWorkEndpoint.class, DispatcherServletPath.class })
class WorkManagementConfiguration {

	private static final EndpointId ENDPOINT = EndpointId.of("omnipaxoswork");

	/** Runs after Spring Security, so that only users of the endpoint get this answer. */
	@Bean
	FilterRegistrationBean<Filter> omniPaxosWorkReadOnlyFilter(WebEndpointProperties web,
			ObjectProvider<PathMapper> mappers, DispatcherServletPath mvc, EndpointAccessResolver access) {
		String path = mvc.getRelativePath(EndpointPath.of(ENDPOINT, web, mappers));
		FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(new ReadOnlyFilter(ENDPOINT));
		registration.addUrlPatterns(path);
		registration.setEnabled(access.accessFor(ENDPOINT, Access.READ_ONLY) != Access.UNRESTRICTED);
		return registration;
	}

}
