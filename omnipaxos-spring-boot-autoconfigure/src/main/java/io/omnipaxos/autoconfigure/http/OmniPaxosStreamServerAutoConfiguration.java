package io.omnipaxos.autoconfigure.http;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ConditionalOnNamedNode;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.http.PeerStreamServer;
import io.omnipaxos.http.PeerStreams;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for peer streams at a separate port
 * where the application has no servlet container: on WebFlux, or without a web server.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosHttpTransportAutoConfiguration.class, before = OmniPaxosAutoConfiguration.class)
@ConditionalOnNamedNode
@ConditionalOnProperty("omnipaxos.transport.port")
@ConditionalOnMissingBean(Transport.class)
@EnableConfigurationProperties({ OmniPaxosProperties.class, OmniPaxosTransportProperties.class })
public final class OmniPaxosStreamServerAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	StreamSecurity omniPaxosTransportSecurity(OmniPaxosConfig config, OmniPaxosProperties properties,
			OmniPaxosTransportProperties transport, ObjectProvider<SslBundles> bundles) {
		return new TransportSecurityFactory(transport, bundles.getIfAvailable())
			.create(StreamsOfProperties.peers(config, properties), false);
	}

	@Bean
	PeerStreams omniPaxosTransport(OmniPaxosConfig config, OmniPaxosProperties properties,
			OmniPaxosTransportProperties transport, StreamSecurity security, ObjectProvider<SslBundles> bundles) {
		StreamsOfProperties streams = new StreamsOfProperties(config, properties, transport);
		PeerStreams created = new PeerStreams(streams.settings(), security, streams.addresses());
		String bundle = transport.ssl().bundle();
		if (bundle != null) {
			bundles.ifAvailable((all) -> all.addBundleUpdateHandler(bundle,
					(renewed) -> created.renew(TransportSecurityFactory.tls(renewed))));
		}
		return created;
	}

	@Bean
	@Lazy(false)
	PeerStreamServer omniPaxosStreamServer(PeerStreams streams, OmniPaxosTransportProperties properties,
			ObjectProvider<SslBundles> bundles, ConfigurableApplicationContext context) {
		return StreamPort.listen(streams, properties, bundles, context);
	}

}
