package io.omnipaxos.cache;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;

import javax.cache.configuration.MutableConfiguration;

import com.github.benmanes.caffeine.cache.CacheLoader;
import io.omnipaxos.cache.EvictionTable.Renew;
import io.omnipaxos.cache.Freshness.Moment;
import io.omnipaxos.cache.Shop.Prices;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Replicated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.aop.framework.ProxyFactoryBean;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class OmniPaxosCacheAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withUserConfiguration(Shop.class);

	@Test
	void starterAloneCachesWithBootsProperties() {
		this.runner.withPropertyValues("spring.cache.cache-names=prices", "spring.cache.caffeine.spec=maximumSize=7")
			.run((context) -> {
				Prices prices = context.getBean(Prices.class);
				await().pollDelay(Duration.ZERO)
					.until(() -> prices.get("book", UUID::randomUUID).equals(prices.get("book", UUID::randomUUID)));
				CacheManager manager = context.getBean(CacheManager.class);
				assertThat(manager.getCacheNames()).containsExactly("prices");
				assertThat(((CaffeineCache) manager.getCache("prices")).getNativeCache().policy().eviction())
					.hasValueSatisfying((eviction) -> assertThat(eviction.getMaximum()).isEqualTo(7));
			});
	}

	@Test
	void evictionOfARequestWaitsForTheStartOfTheNode() {
		this.runner.withBean(EarlyRequest.class).run((context) -> {
			EarlyRequest request = context.getBean(EarlyRequest.class);
			assertThat(request.answeredBeforeTheStart).isFalse();
			assertThat(request.answer).succeedsWithin(Shop.PATIENCE);
		});
	}

	/** An eviction that waited would outlast the lease of the silent holder. */
	@Test
	void evictionThatDoesNotWaitForOthersHoldsAtItsOwnInstance() {
		this.runner.withPropertyValues("omnipaxos.cache.wait-for-others=false").run((context) -> {
			Evictions evictions = context.getBean(Evictions.class);
			evictions.setPatience(Shop.PATIENCE);
			Replicated<EvictionTable> table = context
				.<Replicated<EvictionTable>>getBeanProvider(
						ResolvableType.forClassWithGenerics(Replicated.class, EvictionTable.class))
				.getObject();
			await().atMost(Shop.PATIENCE).untilAsserted(() -> {
				Freshness silent = new Freshness();
				silent.leased(Moment.now());
				table.submit(new Renew("silent", 0)).join();
				assertThat(evictions.freshness().isFresh(7, evictions.evict(List.of(7)))).isFalse();
				assertThat(silent.hasLease()).isTrue();
			});
		});
	}

	@Test
	void leaseIsKeptOnRequestAndInReactiveApplications() {
		ContextConsumer<ApplicationContext> keepsLease = (context) -> {
			Evictions evictions = context.getBean(Evictions.class);
			evictions.setPatience(Shop.PATIENCE);
			for (int tick = 0; tick < 20; tick++) {
				evictions.tick();
				// The renewal of the tick completes before this does.
				evictions.evict(List.of(7));
			}
			await().until(evictions.freshness()::hasLease);
		};
		this.runner.withPropertyValues("omnipaxos.cache.keep-lease=true").run(keepsLease);
		new ReactiveWebApplicationContextRunner().withUserConfiguration(Shop.class).run(keepsLease);
	}

	@Test
	void starterThatDoesNothingSaysSo(CapturedOutput output) {
		this.runner.withBean("cacheManager", CacheManager.class, NoOpCacheManager::new)
			.run((context) -> assertThat(context.getBean(Evictions.class).isRunning()).isFalse());
		assertThat(output)
			.contains("does nothing, because it can't share the evictions of the cache managers [cacheManager]");
		new ApplicationContextRunner().withUserConfiguration(WithoutCaching.class)
			.run((context) -> assertThat(output).contains("does nothing, because caching is not enabled"));
	}

	@Test
	void cachesOfAnnotationsExistAtTheStartAndAreNamedIfUnlimited(CapturedOutput output) {
		this.runner.withPropertyValues("spring.cache.caffeine.spec=recordStats")
			.run((context) -> assertThat(context.getBean(CacheManager.class).getCacheNames()).containsOnly("offers",
					"prices"));
		assertThat(output).contains("The caches [offers, prices] have no expiry");
	}

	@Test
	void cachesAreBoundedByDefault() {
		this.runner.run((context) -> {
			var policy = prices(context).getNativeCache().policy();
			assertThat(policy.expireAfterWrite().orElseThrow().getExpiresAfter()).hasMinutes(10);
			assertThat(policy.eviction().orElseThrow().getMaximum()).isEqualTo(10_000);
		});
	}

	@Test
	void cachesOfLazyBeansAndOfRepositoriesExistAtTheStart() {
		this.runner
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.withBean("lazyRepository", Books.class)
			.withBean("repository", ProxyFactoryBean.class, () -> {
				ProxyFactoryBean factory = new ProxyFactoryBean();
				factory.setInterfaces(AuthorRepository.class);
				factory.setTarget((AuthorRepository) () -> "author");
				return factory;
			}, (definition) -> definition.setLazyInit(false))
			.run((context) -> assertThat(context.getBean(CacheManager.class).getCacheNames()).containsOnly("offers",
					"prices", "books", "authors"));
	}

	@Test
	void cacheBeanThatIsUsedWithoutItsManagerIsNamed(CapturedOutput output) {
		this.runner.withUserConfiguration(CacheBean.class)
			.run((context) -> assertThat(output).contains("The beans [user] use the cache bean 'kept' directly"));
	}

	@Test
	void usesThatNeedTheEntriesOfOtherInstancesAreNamedOnce(CapturedOutput output) {
		this.runner.run((context) -> {
			context.getBean(Evictions.class).setPatience(Shop.PATIENCE);
			CaffeineCache cache = prices(context);
			Set<Object> keys = cache.getNativeCache().asMap().keySet();
			cache.putIfAbsent("preloaded", 1);
			assertThat(cache.get("loaded")).isNull();
			cache.put("loaded", 1);
			keys.removeIf("loaded"::equals);
			assertThat(output).doesNotContain("Cache prices");
			for (String code : List.of("first", "second")) {
				cache.put(code, 1);
				keys.forEach(cache::evict);
			}
			assertThat(output).containsOnlyOnce("Cache prices got a put without a miss")
				.containsOnlyOnce("Cache prices lists only the entries of this instance");
		});
	}

	@Test
	void expiryForRedisIsTakenOverAndOtherSettingsAreNamed(CapturedOutput output) {
		this.runner.withPropertyValues("spring.cache.redis.time-to-live=7s", "spring.cache.ehcache.config=ehcache.xml")
			.run((context) -> assertThat(prices(context).getNativeCache().policy().expireAfterWrite())
				.hasValueSatisfying((expiry) -> assertThat(expiry.getExpiresAfter()).hasSeconds(7)));
		assertThat(output).contains("no effect on Spring's caches: spring.cache.ehcache.config.")
			.doesNotContain("no expiry");
	}

	@Test
	void cachesThatAreConfiguredForJCacheStayThere() {
		JCacheManagerCustomizer customizer = (manager) -> manager.createCache("prices", new MutableConfiguration<>());
		this.runner.withBean(JCacheManagerCustomizer.class, () -> customizer).run((context) -> {
			Prices prices = context.getBean(Prices.class);
			await().until(() -> prices.get("book", UUID::randomUUID).equals(prices.get("book", UUID::randomUUID)));
			JCacheCacheManager manager = context.getBean(JCacheCacheManager.class);
			assertThat(manager.getCache("prices")).isInstanceOf(ClusterJCache.class);
			assertThat(manager.getCacheManager().getCache("prices").containsKey("book")).isTrue();
		});
	}

	private static CaffeineCache prices(ApplicationContext context) {
		return (CaffeineCache) context.getBean(CacheManager.class).getCache("prices");
	}

	@Test
	void disabledStarterKeepsItsLog() {
		this.runner.withPropertyValues("omnipaxos.cache.enabled=false", "spring.cache.type=caffeine").run((context) -> {
			assertThat(context.getBean(CacheManager.class)).isExactlyInstanceOf(CaffeineCacheManager.class);
			assertThat(context.getBean(OmniPaxosNode.class).logs())
				.anyMatch((log) -> log.name().equals("omnipaxos.caches"));
		});
	}

	@Test
	void cacheLoaderIsRefusedAtTheStart() {
		this.runner.withBean(CacheLoader.class, () -> (key) -> key)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("can't have a CacheLoader"));
	}

	interface AuthorRepository {

		@Cacheable("authors")
		String find();

	}

	interface BookRepository {

		@Cacheable("books")
		String find();

	}

	static class Books implements FactoryBean<BookRepository> {

		@Override
		public BookRepository getObject() {
			return () -> "book";
		}

		@Override
		public Class<?> getObjectType() {
			return BookRepository.class;
		}

	}

	static class CacheBean {

		@Bean
		Cache kept() {
			return new ConcurrentMapCache("prices");
		}

		@Bean
		CacheManager cacheManager(Cache kept) {
			SimpleCacheManager manager = new SimpleCacheManager();
			manager.setCaches(List.of(kept));
			return manager;
		}

		@Bean
		Runnable user(Cache kept) {
			return kept::clear;
		}

	}

	@EnableAutoConfiguration
	static class WithoutCaching {

	}

	/** Starts before the node, as the web server does, and depends on the caches. */
	static class EarlyRequest implements SmartLifecycle {

		private final Prices prices;

		private final FutureTask<Boolean> answer;

		private boolean answeredBeforeTheStart;

		EarlyRequest(Prices prices, CacheManager caches, ObjectProvider<Evictions> evictions) {
			caches.getCache("prices");
			evictions.getObject().setPatience(Shop.PATIENCE);
			this.prices = prices;
			this.answer = new FutureTask<>(() -> prices.evict("book"), true);
		}

		@Override
		public void start() {
			this.prices.evict("does not block the thread that starts the node");
			Thread request = new Thread(this.answer);
			request.start();
			await().until(() -> this.answer.isDone() || request.getState() == Thread.State.WAITING);
			this.answeredBeforeTheStart = this.answer.isDone();
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

		@Override
		public int getPhase() {
			return 0;
		}

	}

}
