package io.omnipaxos.autoconfigure.console;

import java.time.Duration;

import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint;
import io.omnipaxos.autoconfigure.console.ConsoleServlet.Works;
import io.omnipaxos.autoconfigure.internal.EndpointPath;
import io.omnipaxos.autoconfigure.internal.OmniPaxosConsoleProperties;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.PathMapper;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletPath;
import org.springframework.context.annotation.Bean;
import org.springframework.util.StringUtils;

/**
 * Serves the console next to the endpoint: on the same port, below its path, and to the
 * same users.
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(DispatcherServletPath.class)
@ConditionalOnAvailableEndpoint(endpoint = OmniPaxosEndpoint.class, exposure = EndpointExposure.WEB)
@ConditionalOnBean({ ClusterReports.class, DispatcherServletPath.class })
class ConsoleManagementConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(ConsoleManagementConfiguration.class);

	/** A search takes at most a second. */
	private static final Duration PATIENCE = Duration.ofSeconds(2);

	private static final EndpointId ENDPOINT = EndpointId.of("omnipaxos");

	private static final EndpointId WORKS = EndpointId.of("omnipaxoswork");

	@Bean
	ServletRegistrationBean<LazyServlet> omniPaxosConsole(BeanFactory beans, WebEndpointProperties web,
			ObjectProvider<PathMapper> mappers, ObjectProvider<EntryType<?>> types, DispatcherServletPath mvc) {
		// Below the path of Spring MVC, like the endpoint. Otherwise, security rules for
		// the endpoint would not apply.
		String path = mvc.getRelativePath(EndpointPath.of(web, mappers) + "/console");
		ServletRegistrationBean<LazyServlet> registration = new ServletRegistrationBean<>(
				new LazyServlet(() -> servlet(beans, types, path, mvc)), path + "/*");
		registration.setName("omniPaxosConsole");
		logger.info("The console of the cluster is at {}", path);
		return registration;
	}

	private static ConsoleServlet servlet(BeanFactory beans, ObjectProvider<EntryType<?>> types, String path,
			DispatcherServletPath mvc) {
		EndpointAccessResolver access = beans.getBean(EndpointAccessResolver.class);
		EntryPages entries = beans.getBean(OmniPaxosConsoleProperties.class).showEntries()
				? new EntryPages(types.stream().toList(), PATIENCE) : null;
		return new ConsoleServlet(beans.getBean(OmniPaxosNode.class), beans.getBean(ClusterReports.class),
				beans.getBean(Inventory.class), beans.getBean(OmniPaxosEndpoint.class), entries,
				access.accessFor(ENDPOINT, Access.READ_ONLY) == Access.UNRESTRICTED,
				works(path, beans.getBean(PathMappedEndpoints.class), mvc, access));
	}

	private static @Nullable Works works(String console, PathMappedEndpoints endpoints, DispatcherServletPath mvc,
			EndpointAccessResolver access) {
		String path = endpoints.getPath(WORKS);
		if (path == null) {
			return null;
		}
		String up = "../".repeat(StringUtils.countOccurrencesOf(console, "/"));
		return new Works(up + mvc.getRelativePath(path).substring(1),
				access.accessFor(WORKS, Access.READ_ONLY) == Access.UNRESTRICTED);
	}

}
