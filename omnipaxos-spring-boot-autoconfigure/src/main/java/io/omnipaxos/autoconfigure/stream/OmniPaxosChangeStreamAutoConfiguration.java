package io.omnipaxos.autoconfigure.stream;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.reactive.HandlerResultHandler;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for controllers that return a
 * {@link ChangeStream}. It adds no route.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnWebApplication
@EnableConfigurationProperties(ChangeStreamProperties.class)
public final class OmniPaxosChangeStreamAutoConfiguration {

	private static final long CACHE_SIZE = Math.min(Runtime.getRuntime().maxMemory() / 32, 64 << 20);

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(WebMvcConfigurer.class)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	static class Servlets {

		@Bean
		StreamHub omniPaxosStreamHub(ChangeStreamProperties properties, BeanFactory beans) {
			return new StreamHub(properties,
					ServletStreams.format(SingletonSupplier
						.of(() -> beans.getBean("requestMappingHandlerAdapter", RequestMappingHandlerAdapter.class)
							.getMessageConverters())::obtain),
					CACHE_SIZE);
		}

		@Bean
		ServletStreams omniPaxosServletStreams(StreamHub hub) {
			return new ServletStreams(hub);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(HandlerResultHandler.class)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	static class Reactive {

		@Bean
		StreamHub omniPaxosStreamHub(ChangeStreamProperties properties, ObjectProvider<ServerCodecConfigurer> codecs) {
			return new StreamHub(properties, ReactiveStreams.format(SingletonSupplier.of(codecs::getObject)::obtain),
					CACHE_SIZE);
		}

		@Bean
		ReactiveStreams omniPaxosReactiveStreams(StreamHub hub) {
			return new ReactiveStreams(hub);
		}

	}

}
