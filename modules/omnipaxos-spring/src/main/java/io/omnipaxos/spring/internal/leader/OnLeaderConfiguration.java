package io.omnipaxos.spring.internal.leader;

import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.OnLeader;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/**
 * Makes {@link OnLeader @OnLeader} work in an application that has a bean of type
 * {@link ClusterLocks}. It only affects its own context: in a child context without it,
 * the methods run on every node, and are named in a warning.
 */
@Configuration(proxyBeanMethods = false)
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
public class OnLeaderConfiguration {

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static LeaderScheduling.Registrar omniPaxosSchedulingRegistrar() {
		return new LeaderScheduling.Registrar();
	}

	/** Other post-processors may add the locks, as that of {@code @MockitoBean} does. */
	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static BeanFactoryPostProcessor omniPaxosLateSchedulingRegistrar() {
		return LeaderScheduling.Registrar::replaceIfNeeded;
	}

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static OnLeaderPostProcessor omniPaxosOnLeaderPostProcessor(ObjectProvider<LeaderRoles> roles,
			Environment environment) {
		OnLeaderPostProcessor processor = new OnLeaderPostProcessor(roles::getObject);
		// As for the proxies of Spring Boot.
		processor.setProxyTargetClass(environment.getProperty("spring.aop.proxy-target-class", Boolean.class, true));
		return processor;
	}

	@Bean
	@Lazy(false)
	LeaderRoles omniPaxosLeaderRoles(ConfigurableListableBeanFactory beans, ObjectProvider<ClusterLocks> locks,
			ApplicationEventPublisher publisher) {
		return new LeaderRoles(beans, locks, publisher);
	}

}
