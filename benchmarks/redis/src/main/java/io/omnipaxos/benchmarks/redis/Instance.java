package io.omnipaxos.benchmarks.redis;

import java.time.Duration;
import java.util.concurrent.Executors;

import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.RedisClient;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import io.omnipaxos.messaging.ClusterEvent;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.stereotype.Service;

/** The application. Its class path decides where its sessions and caches are. */
@SpringBootApplication
@EnableCaching
class Instance {

	public static void main(String[] arguments) {
		SpringApplication.run(Instance.class, arguments);
	}

	@Service
	static class Prices {

		@Cacheable("prices")
		public String of(int item) {
			return "price of " + item;
		}

		@CacheEvict("prices")
		public void evict(int item) {
		}

	}

	/** Goes from the instance that measures to another one, and back. */
	@ClusterEvent
	record Ping(boolean answer) {
	}

	/** Sends a message to all instances. */
	interface Sender {

		void send(Ping ping);

	}

	@Bean
	@Profile("!redis")
	Sender eventSender(ApplicationEventPublisher events) {
		return events::publishEvent;
	}

	/** The simplest write, as a measure for the others. */
	interface Counter {

		void increment();

	}

	@Profile("redis")
	@Configuration(proxyBeanMethods = false)
	static class Redis {

		private static final String CHANNEL = "pings";

		/** By default, an eviction returns before Redis has received it. */
		@Bean
		RedisCacheManagerBuilderCustomizer blockingEvictions(RedisConnectionFactory connections) {
			return (caches) -> caches
				.cacheWriter(RedisCacheWriter.create(connections, (writer) -> writer.immediateWrites()));
		}

		@Bean
		Counter redisCounter(StringRedisTemplate redis) {
			return () -> redis.opsForValue().increment("count");
		}

		@Bean
		Sender redisSender(StringRedisTemplate redis) {
			return (ping) -> redis.convertAndSend(CHANNEL, Boolean.toString(ping.answer()));
		}

		@Bean
		RedisMessageListenerContainer pings(RedisConnectionFactory connections, ApplicationEventPublisher events) {
			RedisMessageListenerContainer container = new RedisMessageListenerContainer();
			container.setConnectionFactory(connections);
			// By default, it starts a thread for each message.
			container.setTaskExecutor(Executors.newSingleThreadExecutor());
			container.addMessageListener(
					(message, pattern) -> events.publishEvent(new Ping(message.getBody()[0] == 't')),
					new ChannelTopic(CHANNEL));
			return container;
		}

		@Bean
		ProxyManager<String> buckets(@Value("${spring.data.redis.url}") String url) {
			return Bucket4jLettuce
				.casBasedBuilder(
						RedisClient.create(url).connect(RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE)))
				.expirationAfterWrite(
						ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(Duration.ofSeconds(10)))
				.build();
		}

	}

}
