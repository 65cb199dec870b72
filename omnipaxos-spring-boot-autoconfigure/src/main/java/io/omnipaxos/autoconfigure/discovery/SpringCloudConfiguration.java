package io.omnipaxos.autoconfigure.discovery;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.http.Discovery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Discovery for {@code omnipaxos.cluster.discovery=service:NAME}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(DiscoveryClient.class)
@Conditional(SpringCloudConfiguration.OnServiceCondition.class)
class SpringCloudConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(SpringCloudConfiguration.class);

	@Bean
	@ConditionalOnMissingBean
	Discovery omniPaxosDiscovery(DiscoveryClient client, ObjectProvider<Registration> registration,
			Environment environment) {
		warnOfHiddenInstances(environment);
		String service = ClusterMode.discovery(environment).substring(ServiceInstances.PREFIX.length());
		return new ServiceInstances(client, service, StreamPlace.of(environment),
				environment.getProperty("omnipaxos.transport.port", Integer.class, 0), registration::getIfUnique);
	}

	private static void warnOfHiddenInstances(Environment environment) {
		Binder binder = Binder.get(environment);
		if (binder.bind("eureka.client.healthcheck.enabled", Boolean.class).orElse(false)
				&& binder.bind("eureka.client.filter-only-up-instances", Boolean.class).orElse(true)) {
			logger.warn("With 'eureka.client.healthcheck.enabled', Eureka hides instances that wait for each other, so"
					+ " the cluster can't start, or resume after it has lost its majority. Remove that setting, or find the"
					+ " instances with 'omnipaxos.cluster.discovery=dns:NAME'");
		}
	}

	static class OnServiceCondition extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			String discovery = ClusterMode.discovery(context.getEnvironment());
			return new ConditionOutcome(discovery.startsWith(ServiceInstances.PREFIX),
					ConditionMessage.forCondition("Spring Cloud Discovery").because("discovery is " + discovery));
		}

	}

}
