package io.omnipaxos.autoconfigure.work;

import io.micrometer.core.instrument.MeterRegistry;
import io.omnipaxos.autoconfigure.internal.OmniPaxosConsoleProperties;
import io.omnipaxos.spring.internal.work.DurableMethods;
import io.omnipaxos.work.WorkRunner;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the endpoint, the health and the
 * meters of durable methods.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosWorkAutoConfiguration.class,
		afterName = "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnClass(WorkRunner.class)
@ConditionalOnBean(DurableMethods.class)
public final class OmniPaxosWorkActuatorAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
	static class WithEndpoint {

		@Bean
		@ConditionalOnMissingBean
		@ConditionalOnAvailableEndpoint
		DurableWorkEndpoint omniPaxosWorkEndpoint(DurableMethods methods,
				ObjectProvider<OmniPaxosConsoleProperties> console) {
			return new DurableWorkEndpoint(methods, console.stream().anyMatch(OmniPaxosConsoleProperties::showEntries));
		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass(RequestBodyAdviceAdapter.class)
		@ConditionalOnAvailableEndpoint(DurableWorkEndpoint.class)
		static class WithWebMvc {

			@Bean
			RecordAnswers omniPaxosRecordAnswers() {
				return new RecordAnswers();
			}

		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
	@ConditionalOnEnabledHealthIndicator("omnipaxos-work")
	@ConditionalOnBooleanProperty(name = "omnipaxos.work.run", havingValue = false)
	static class WithHealth {

		@Bean
		@ConditionalOnMissingBean(name = "omniPaxosWorkHealthContributor")
		WorkHealthIndicator omniPaxosWorkHealthContributor(DurableMethods methods) {
			return new WorkHealthIndicator(methods);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterRegistry.class)
	@ConditionalOnBean(MeterRegistry.class)
	static class WithMeters {

		@Bean
		@ConditionalOnMissingBean
		WorkMetrics omniPaxosWorkMetrics(DurableMethods methods, MeterRegistry registry) {
			return new WorkMetrics(methods, registry);
		}

	}

}
