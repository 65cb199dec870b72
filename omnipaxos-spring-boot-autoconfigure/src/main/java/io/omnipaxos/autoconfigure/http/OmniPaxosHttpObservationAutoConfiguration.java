package io.omnipaxos.autoconfigure.http;

import io.micrometer.observation.ObservationPredicate;
import io.omnipaxos.autoconfigure.internal.HttpTransport;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.http.server.observation.ServerRequestObservationContext;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that excludes peer streams from the
 * observation of requests. A stream is a single request, which would be reported as one
 * that took hours.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosHttpTransportAutoConfiguration.class)
@ConditionalOnClass({ ObservationPredicate.class, ServerRequestObservationContext.class })
@ConditionalOnBean(HttpTransport.class)
public final class OmniPaxosHttpObservationAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = "omniPaxosStreamObservationPredicate")
	ObservationPredicate omniPaxosStreamObservationPredicate(OmniPaxosTransportProperties transport) {
		String path = transport.path();
		return (name, context) -> {
			HttpServletRequest request = (context instanceof ServerRequestObservationContext observed)
					? observed.getCarrier() : null;
			return request == null || !path.equals(request.getServletPath());
		};
	}

}
