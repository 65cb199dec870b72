package io.omnipaxos.autoconfigure.http;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;
import io.omnipaxos.autoconfigure.internal.HttpTransport;
import io.omnipaxos.autoconfigure.internal.NodeEnd;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.OtherClusterCheck;
import io.omnipaxos.http.PeerStreamServer;
import io.omnipaxos.http.PeerStreamValve;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;
import jakarta.servlet.http.HttpServlet;
import org.apache.catalina.Valve;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.tomcat.ConfigurableTomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for peer streams over HTTP, on the
 * application's own servlet container.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = OmniPaxosAutoConfiguration.class)
@ConditionalOnClass(HttpServlet.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnNamedNode
@EnableConfigurationProperties({ OmniPaxosProperties.class, OmniPaxosTransportProperties.class })
public final class OmniPaxosHttpTransportAutoConfiguration {

	private static final String STREAMS_LIFECYCLE = "omniPaxosStreamsLifecycle";

	/** Name of the Spring Boot bean that drains the web server. */
	private static final String GRACEFUL_SHUTDOWN = "webServerGracefulShutdown";

	@Bean
	@ConditionalOnMissingBean(value = { StreamSecurity.class, Transport.class }, ignored = HttpTransport.class)
	StreamSecurity omniPaxosTransportSecurity(OmniPaxosConfig config, OmniPaxosProperties properties,
			OmniPaxosTransportProperties transport, ObjectProvider<SslBundles> bundles, Environment environment,
			ObjectProvider<ClusterFormation> formation) {
		StreamSecurity security = new TransportSecurityFactory(transport, bundles.getIfAvailable()).create(
				StreamsOfProperties.peers(config, properties),
				formation.stream().anyMatch(ClusterFormation::looksBeyondThisMachine));
		if (transport.port() == null) {
			TransportSecurityFactory.warnIfNotAsked(security, environment);
		}
		return security;
	}

	@Bean
	@ConditionalOnMissingBean(Transport.class)
	HttpTransport omniPaxosTransport(OmniPaxosConfig config, OmniPaxosProperties properties,
			OmniPaxosTransportProperties transport, StreamSecurity security, ObjectProvider<SslBundles> bundles,
			BeanFactory beans) {
		StreamsOfProperties streams = new StreamsOfProperties(config, properties, transport);
		HttpTransport created = new HttpTransport(streams.settings(), security, streams.addresses());
		if (beans.containsBean(OmniPaxosHttpSecurityAutoConfiguration.FILTER_CHAIN)) {
			TransportSecurityFactory.warnIfShutOut(security, streams.peers(), transport.path());
		}
		String bundle = transport.ssl().bundle();
		if (bundle != null) {
			bundles.ifAvailable((all) -> all.addBundleUpdateHandler(bundle,
					(renewed) -> created.renew(TransportSecurityFactory.tls(renewed))));
		}
		return created;
	}

	@Bean
	@ConditionalOnBean(HttpTransport.class)
	@ConditionalOnMissingBean(name = "omniPaxosStreamServletRegistration")
	ServletRegistrationBean<HttpServlet> omniPaxosStreamServletRegistration(HttpTransport transport,
			OmniPaxosTransportProperties properties) {
		ServletRegistrationBean<HttpServlet> registration = new ServletRegistrationBean<>(transport.servlet(),
				properties.path());
		registration.setName("omniPaxosStream");
		// The context path is known from then on. Peers may never send a request that
		// would reveal it.
		registration.setLoadOnStartup(1);
		return registration;
	}

	@Bean
	@ConditionalOnBean(HttpTransport.class)
	@ConditionalOnMissingBean(name = "omniPaxosRunningRequests")
	FilterRegistrationBean<RunningRequests> omniPaxosRunningRequests(OmniPaxosTransportProperties properties) {
		FilterRegistrationBean<RunningRequests> registration = new FilterRegistrationBean<>(
				new RunningRequests(properties.path()));
		registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
		return registration;
	}

	@Bean
	@ConditionalOnBean(HttpTransport.class)
	OtherClusterCheck omniPaxosOtherClusterCheck(HttpTransport transport) {
		return transport.streams()::awaitNoOtherCluster;
	}

	@Bean(STREAMS_LIFECYCLE)
	@Lazy(false)
	@ConditionalOnBean(HttpTransport.class)
	StreamsLifecycle omniPaxosStreamsLifecycle(HttpTransport transport, NodeEnd nodeEnd,
			@Qualifier("omniPaxosRunningRequests") FilterRegistrationBean<RunningRequests> requests,
			ConfigurableApplicationContext context) {
		ConfigurableListableBeanFactory beans = context.getBeanFactory();
		RunningRequests running = Objects.requireNonNull(requests.getFilter());
		// After this phase, the web server accepts no more requests, so that the running
		// ones can be counted.
		beans.registerDependentBean(STREAMS_LIFECYCLE, GRACEFUL_SHUTDOWN);
		boolean immediate = "immediate".equalsIgnoreCase(context.getEnvironment().getProperty("server.shutdown"));
		return new StreamsLifecycle(transport, () -> {
			// Tests with mocks have no web server that reports the end of a request.
			CompletableFuture<Void> idle = (immediate || !beans.containsSingleton(GRACEFUL_SHUTDOWN))
					? CompletableFuture.completedFuture(null) : running.whenIdle();
			if (!context.isClosed()) {
				return idle.thenRunAsync(transport::pause, NodeEnd::apart);
			}
			return running.haveBroughtStreams() ? nodeEnd.after(idle) : CompletableFuture.completedFuture(null);
		});
	}

	@Bean
	@Lazy(false)
	@ConditionalOnBean(HttpTransport.class)
	@ConditionalOnProperty("omnipaxos.transport.port")
	PeerStreamServer omniPaxosStreamServer(HttpTransport transport, OmniPaxosTransportProperties properties,
			ObjectProvider<SslBundles> bundles, ConfigurableApplicationContext context) {
		return StreamPort.listen(transport.streams(), properties, bundles, context);
	}

	/** Makes Tomcat close refused connections. Its connectors do not change. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ Valve.class, ConfigurableTomcatWebServerFactory.class })
	static class TomcatConfiguration {

		@Bean
		WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> omniPaxosTomcatCustomizer() {
			return (factory) -> factory.addEngineValves(new PeerStreamValve());
		}

	}

}
