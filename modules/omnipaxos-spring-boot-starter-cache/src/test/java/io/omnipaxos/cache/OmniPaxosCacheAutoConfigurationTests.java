package io.omnipaxos.cache;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.FutureTask;

import com.github.benmanes.caffeine.cache.CacheLoader;
import io.omnipaxos.cache.Shop.Prices;
import io.omnipaxos.node.OmniPaxosNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.SmartLifecycle;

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

	@Test
	void ownCacheManagerWinsAndIsNamed(CapturedOutput output) {
		this.runner.withBean("mine", CacheManager.class, ConcurrentMapCacheManager::new)
			.run((context) -> assertThat(context).hasSingleBean(CacheManager.class).doesNotHaveBean(Evictions.class));
		assertThat(output).contains("Evictions of the cache manager 'mine' do not reach other instances");
	}

	@Test
	void disabledStarterKeepsItsLog() {
		this.runner.withPropertyValues("omnipaxos.cache.enabled=false").run((context) -> {
			assertThat(context.getBean(CacheManager.class)).isExactlyInstanceOf(CaffeineCacheManager.class);
			assertThat(context.getBean(OmniPaxosNode.class).logs())
				.anyMatch((log) -> log.name().equals("omnipaxos.caches"));
		});
	}

	@Test
	void settingsThatDoNotWorkWithStampsAreRefusedAtTheStart() {
		this.runner.withPropertyValues("spring.cache.caffeine.spec=weakValues")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("can't have weak values"));
		this.runner.withBean(CacheLoader.class, () -> (key) -> key)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("can't have a CacheLoader"));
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
			await().until(() -> this.answer.isDone() || request.getState() == Thread.State.TIMED_WAITING);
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
