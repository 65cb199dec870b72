package io.omnipaxos.autoconfigure.lock;

import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.internal.integration.LeaderEvents;
import io.omnipaxos.spring.internal.leader.OnLeaderConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link OnLeader @OnLeader}
 * methods. Also active if the application does not define which node it is: then it must
 * not start with such a method, which would run on every instance.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = OmniPaxosLockAutoConfiguration.class)
@Import(OnLeaderConfiguration.class)
public final class OmniPaxosLeaderAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "org.springframework.integration.leader.event.OnGrantedEvent")
	static class SpringIntegration {

		@Bean
		@Lazy(false)
		@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
		LeaderEvents omniPaxosLeaderEvents(ApplicationEventPublisher publisher) {
			return new LeaderEvents(publisher);
		}

	}

}
