package io.omnipaxos.autoconfigure.actuate;

import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint.ConfigurationEnding;
import io.omnipaxos.autoconfigure.actuate.Operations.ForCluster;
import io.omnipaxos.autoconfigure.actuate.Operations.ForLog;
import io.omnipaxos.autoconfigure.internal.EndpointPath;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.spring.internal.EmptyStartGuard;
import io.omnipaxos.spring.internal.tables.NodeTables;
import jakarta.servlet.Filter;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.ObjectProvider;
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
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletPath;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.web.server.adapter.ForwardedHeaderTransformer;

/**
 * Offers the {@link Remedies} at the path of the endpoint, wherever health is served, and
 * whether the endpoint is exposed or not, unless its own setting forbids all access.
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication
@ConditionalOnBean({ ProgressWatch.class, WebEndpointProperties.class })
@Conditional(RemedyManagementConfiguration.NotForbidden.class)
@RegisterReflectionForBinding({ ForCluster.class, ForLog.class, OperationAnswer.class, ConfigurationEnding.class })
class RemedyManagementConfiguration {

	private static final EndpointId ENDPOINT = EndpointId.of("omnipaxos");

	private static final int SHORTEST_SECRET = 32;

	@Bean
	Remedies omniPaxosRemedies(OmniPaxosNode node, ProgressWatch watch, ObjectProvider<EmptyStartGuard> guard,
			ObjectProvider<NodeTables> tables, ObjectProvider<SelfRepair> repair, Environment environment,
			PathMappedEndpoints exposed, EndpointAccessResolver access) {
		return new Remedies(watch.health(),
				new Operations(node, Stream::empty, guard.getIfAvailable(), Backups.asConfigured(node, environment),
						tables.getIfAvailable(NodeTables::new), repair.getIfAvailable()),
				secretsOf(environment), exposed.getPath(ENDPOINT) != null
						&& access.accessFor(ENDPOINT, Access.READ_ONLY) == Access.UNRESTRICTED);
	}

	/** With another transport than HTTP, nothing else has checked them. */
	private static List<String> secretsOf(Environment environment) {
		return Stream.of("omnipaxos.transport.secret", "omnipaxos.transport.second-secret")
			.map((name) -> Binder.get(environment).bind(name, String.class).orElseGet(() -> ""))
			.filter((secret) -> secret.length() >= SHORTEST_SECRET && !secret.contains("${"))
			.toList();
	}

	static class NotForbidden implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return Backups.ownAccess(context.getEnvironment()) != Access.NONE;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnClass(DispatcherServletPath.class)
	@ConditionalOnBean(DispatcherServletPath.class)
	static class OnServlets {

		/** Runs before Spring Security, whatever its order is. */
		@Bean
		FilterRegistrationBean<Filter> omniPaxosRemedyFilter(ObjectProvider<Remedies> remedies,
				WebEndpointProperties web, ObjectProvider<PathMapper> mappers, DispatcherServletPath mvc) {
			String path = mvc.getRelativePath(EndpointPath.of(web, mappers));
			FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(
					new RemedyFilter(remedies::getObject, path));
			registration.addUrlPatterns(path, path + "/*");
			registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
			return registration;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	static class OnWebFlux {

		@Bean
		RemedyWebFilter omniPaxosRemedyWebFilter(Remedies remedies, WebEndpointProperties web,
				ObjectProvider<PathMapper> mappers, ObjectProvider<ForwardedHeaderTransformer> forwarding) {
			return new RemedyWebFilter(remedies, EndpointPath.of(web, mappers),
					forwarding.stream().findAny().isPresent());
		}

	}

}
