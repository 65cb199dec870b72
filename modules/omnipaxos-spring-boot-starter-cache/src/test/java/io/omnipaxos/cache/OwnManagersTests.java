package io.omnipaxos.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
@OmniPaxosTest(classes = OwnManagersTests.Application.class)
class OwnManagersTests {

	@ParameterizedTest
	@ValueSource(strings = { "caffeine", "maps", "listed", "transactional" })
	void managerKeepsValuesAndEvictsEverywhere(String manager, TestCluster cluster) {
		Cache here = cluster.bean(1, Managers.class).cache(manager);
		Cache there = cluster.bean(2, Managers.class).cache(manager);
		cluster.bean(1, Evictions.class).setPatience(Shop.PATIENCE);
		for (Runnable eviction : List.<Runnable>of(() -> here.evict(manager), here::clear,
				() -> here.put(manager, "new"))) {
			await().pollDelay(Duration.ZERO)
				.until(() -> there.get(manager, UUID::randomUUID).equals(there.get(manager, UUID::randomUUID)));
			eviction.run();
			assertThat(there.get(manager)).isNull();
		}
	}

	@Test
	void managersAndCachesKeepTheirClassesAndSettings(TestCluster cluster) {
		assertThat(cluster.bean(1, ConcurrentMapCacheManager.class).getCache("prices"))
			.isInstanceOf(ConcurrentMapCache.class);
		CaffeineCache cache = (CaffeineCache) cluster.bean(1, CaffeineCacheManager.class).getCache("prices");
		assertThat(cache.getNativeCache().policy().eviction())
			.hasValueSatisfying((size) -> assertThat(size.isWeighted()).isTrue());
	}

	@Test
	void transactionAwareManagerKeepsAPutByHand(TestCluster cluster) {
		Cache cache = cluster.bean(1, Managers.class).cache("transactional");
		await().untilAsserted(() -> {
			Shop.transactions().executeWithoutResult((transaction) -> cache.put("by hand", "kept"));
			assertThat(cache.get("by hand", String.class)).isEqualTo("kept");
		});
	}

	record Managers(Map<String, CacheManager> byName) {

		Cache cache(String manager) {
			return this.byName.get(manager).getCache("prices");
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		@Bean
		@Primary
		CaffeineCacheManager caffeine() {
			CaffeineCacheManager manager = new CaffeineCacheManager();
			manager.setCaffeine(
					Caffeine.newBuilder().maximumWeight(1000).weigher((key, value) -> value.toString().length()));
			return manager;
		}

		@Bean
		ConcurrentMapCacheManager maps() {
			return new ConcurrentMapCacheManager();
		}

		@Bean
		CacheManager listed() {
			SimpleCacheManager manager = new SimpleCacheManager();
			manager.setCaches(List.of(new CaffeineCache("prices", Caffeine.newBuilder().build())));
			return manager;
		}

		@Bean
		CacheManager transactional() {
			return new TransactionAwareCacheManagerProxy(new CaffeineCacheManager());
		}

		@Bean
		Managers managers(Map<String, CacheManager> byName) {
			return new Managers(byName);
		}

	}

}
