package io.omnipaxos.benchmarks.database;

import java.util.UUID;
import java.util.stream.IntStream;

import io.github.bucket4j.distributed.proxy.ProxyManager;
import net.javacrumbs.shedlock.core.LockProvider;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.session.SessionRepository;

/** An application in the mode {@code database}, with default settings. */
@EnableCaching
@EnableAutoConfiguration
@Import(OurInstances.Jobs.class)
class OurInstances {

	static Instance start(String url) {
		return run(OurInstances.class, url).getBean(Instance.class);
	}

	static ConfigurableApplicationContext run(Class<?> application, String url) {
		return new SpringApplicationBuilder(application)
			.properties("spring.application.name=benchmark", "spring.main.banner-mode=off", "logging.level.root=warn",
					"server.address=127.0.0.1", "server.port=0", "spring.datasource.url=" + url,
					"spring.cache.caffeine.spec=maximumSize=10000,expireAfterWrite=10m",
					"omnipaxos.cluster.discovery=database", "omnipaxos.storage.jdbc.initialize-schema=always")
			.run();
	}

	@Bean
	Instance instance(DurableWork work, LockProvider locks, SessionRepository<?> sessions, ProxyManager<String> buckets,
			ConfigurableApplicationContext context) {
		return new Instance(() -> {
			String id = UUID.randomUUID().toString();
			work.start(id, Jobs::run, Instance.STEPS).join();
			work.result(id, Integer.class).join();
		}, locks, sessions, buckets, context::close);
	}

	static class Jobs {

		@Durable
		Integer run(Integer count, Steps steps) {
			IntStream.range(0, count).forEach((step) -> steps.run("step " + step, Integer.class, (key) -> 1));
			return count;
		}

	}

}
