package io.omnipaxos.earliest;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The modules are compiled against the latest Spring Boot, and run here on the first. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "server.address=127.0.0.1", "server.servlet.session.timeout=420" })
@Tag("full")
class EarliestBootTests {

	@Test
	void springBootIsTheEarliest() {
		assertThat(SpringBootVersion.getVersion()).isEqualTo("4.0.0");
	}

	@Test
	void commandWithSetsAndMapsIsApplied(@Autowired Replicated<Tags> tags) {
		assertThat(tags.submit(new Add(Map.of("book", Set.of("new", "red"))))).succeedsWithin(Duration.ofMinutes(1))
			.isEqualTo(1);
	}

	@Test
	void cacheKeepsAValueUntilItIsEvicted(@Autowired CacheManager caches) {
		Cache cache = caches.getCache("prices");
		await().until(() -> cache.get("book", UUID::randomUUID).equals(cache.get("book", UUID::randomUUID)));
		cache.evict("book");
		assertThat(cache.get("book")).isNull();
	}

	@Test
	<S extends Session> void sessionIsStoredWithTheServersTimeout(@Autowired SessionRepository<S> sessions) {
		S session = sessions.createSession();
		sessions.save(session);
		assertThat(sessions.findById(session.getId()).getMaxInactiveInterval()).hasMinutes(7);
	}

	@Test
	void bucketGrantsItsLimit(@Autowired ProxyManager<String> buckets) {
		Bucket bucket = buckets.getProxy("ada",
				() -> BucketConfiguration.builder()
					.addLimit((limit) -> limit.capacity(2).refillIntervally(2, Duration.ofDays(1)))
					.build());
		assertThat(bucket.tryConsumeAsMuchAsPossible()).isEqualTo(2);
	}

	/** Spring gives such a format a default mapper, which shows hidden fields. */
	@Test
	void noStarterAddsAFormatToControllers(@Autowired RequestMappingHandlerAdapter controllers) {
		assertThat(controllers.getMessageConverters()).flatMap((converter) -> converter.getSupportedMediaTypes())
			.map(Object::toString)
			.contains("application/json")
			.noneMatch((type) -> type.matches(".*(cbor|smile|yaml|protobuf).*"));
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@EnableCaching
	@EnableWebSocketMessageBroker
	static class Application implements WebSocketMessageBrokerConfigurer {

		@Override
		public void registerStompEndpoints(StompEndpointRegistry registry) {
			registry.addEndpoint("/stomp");
		}

		@Bean
		StateType<Tags> tags() {
			return StateType.of(Tags.class, Add.class);
		}

	}

	static class Tags {

		private final Map<String, Set<String>> ofProducts = new HashMap<>();

	}

	record Add(Map<String, Set<String>> added) implements Command<Tags, Integer> {

		@Override
		public Integer applyTo(Tags tags, Applied at) {
			this.added.forEach((product, names) -> tags.ofProducts.put(product, new HashSet<>(names)));
			return tags.ofProducts.size();
		}

	}

}
