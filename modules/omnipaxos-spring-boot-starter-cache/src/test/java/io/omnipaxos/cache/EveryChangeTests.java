package io.omnipaxos.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import javax.cache.configuration.MutableConfiguration;
import javax.cache.processor.EntryProcessor;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.Policy.VarExpiration;
import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.transaction.support.TransactionTemplate;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * No way to change a cache at one instance leaves the old value at another. Each is tried
 * after a hit and after a miss.
 */
@Tag("full")
@OmniPaxosTest(classes = EveryChangeTests.Application.class, nodes = 2)
class EveryChangeTests {

	private static final String KEY = "tea";

	private static final Duration HOUR = Duration.ofHours(1);

	private final TestCluster cluster;

	private final List<DynamicTest> tests = new ArrayList<>();

	EveryChangeTests(TestCluster cluster) {
		this.cluster = cluster;
		cluster.running().forEach((node) -> cluster.bean(node, Evictions.class).setPatience(Patience.LIMIT));
	}

	@TestFactory
	List<DynamicTest> springsCaches() {
		for (String manager : List.of("caffeine", "maps", "jcache")) {
			Cache cache = cache(1, manager);
			always(manager, "put", () -> cache.put(KEY, "new"));
			always(manager, "put of null", () -> cache.put(KEY, null));
			afterMiss(manager, "putIfAbsent", () -> cache.putIfAbsent(KEY, "new"));
			always(manager, "evict", () -> cache.evict(KEY));
			always(manager, "evictIfPresent", () -> cache.evictIfPresent(KEY));
			always(manager, "clear", cache::clear);
			always(manager, "invalidate", cache::invalidate);
		}
		return this.tests;
	}

	@TestFactory
	List<DynamicTest> managers() {
		always("maps", "removeCache",
				() -> this.cluster.bean(1, ConcurrentMapCacheManager.class).removeCache("prices"));
		always("maps", "resetCaches", this.cluster.bean(1, ConcurrentMapCacheManager.class)::resetCaches);
		return this.tests;
	}

	@TestFactory
	List<DynamicTest> transactions() {
		for (boolean readOnly : List.of(true, false)) {
			always("caffeine", "put", () -> inTransaction(readOnly, () -> caffeine(1).put(KEY, "new")));
			afterMiss("caffeine", "putIfAbsent",
					() -> inTransaction(readOnly, () -> caffeine(1).putIfAbsent(KEY, "new")));
		}
		return this.tests;
	}

	@TestFactory
	List<DynamicTest> nativeMaps() {
		changesOf("maps", ((ConcurrentMapCache) cache(1, "maps")).getNativeCache(), "old", "new");
		changesOf("caffeine", caffeine(1).getNativeCache().asMap(), "old", "new");
		changesOf("caffeine", caffeine(1).getAsyncCache().asMap(), completedFuture("old"), completedFuture("new"));
		return this.tests;
	}

	private <V> void changesOf(String manager, ConcurrentMap<Object, V> map, V old, V changed) {
		always(manager, "put", () -> map.put(KEY, changed));
		always(manager, "putAll", () -> map.putAll(Map.of(KEY, changed)));
		afterMiss(manager, "putIfAbsent", () -> map.putIfAbsent(KEY, changed));
		always(manager, "replace", () -> map.replace(KEY, changed));
		always(manager, "replace if equal", () -> map.replace(KEY, old, changed));
		always(manager, "replaceAll", () -> map.replaceAll((key, value) -> changed));
		always(manager, "compute", () -> map.compute(KEY, (key, value) -> changed));
		always(manager, "compute nothing", () -> map.compute(KEY, (key, value) -> null));
		always(manager, "computeIfPresent", () -> map.computeIfPresent(KEY, (key, value) -> changed));
		always(manager, "merge", () -> map.merge(KEY, changed, (value, given) -> given));
		always(manager, "remove", () -> map.remove(KEY));
		always(manager, "remove if equal", () -> map.remove(KEY, old));
		always(manager, "clear", map::clear);
		add(manager, "setValue", true, () -> map.entrySet().iterator().next().setValue(changed));
		changesOf(manager, "keys", map.keySet(), KEY);
		changesOf(manager, "values", map.values(), old);
		changesOf(manager, "entries", map.entrySet(), Map.entry(KEY, old));
	}

	private <E> void changesOf(String manager, String name, Collection<E> view, E element) {
		always(manager, name + " remove", () -> view.remove(element));
		always(manager, name + " removeAll", () -> view.removeAll(Set.of(element)));
		always(manager, name + " retainAll", () -> view.retainAll(Set.of()));
		always(manager, name + " removeIf", () -> view.removeIf(element::equals));
		always(manager, name + " clear", view::clear);
		add(manager, name + " iterator", true, () -> removeFirst(view.iterator()));
	}

	@TestFactory
	List<DynamicTest> caffeinesApi() {
		var cache = caffeine(1).getNativeCache();
		always("caffeine", "put", () -> cache.put(KEY, "new"));
		always("caffeine", "putAll", () -> cache.putAll(Map.of(KEY, "new")));
		always("caffeine", "invalidate", () -> cache.invalidate(KEY));
		always("caffeine", "invalidate some", () -> cache.invalidateAll(List.of(KEY)));
		always("caffeine", "invalidate its keys", () -> cache.invalidateAll(cache.asMap().keySet()));
		always("caffeine", "invalidateAll", cache::invalidateAll);
		always("caffeine", "put a future", () -> caffeine(1).getAsyncCache().put(KEY, completedFuture("new")));
		always("caffeine", "put with expiry", () -> assertThat(expiry().put(KEY, "new", HOUR)).isIn("old", null));
		always("caffeine", "compute with expiry",
				() -> assertThat(expiry().compute(KEY, (key, old) -> "new", HOUR)).isEqualTo("new"));
		afterMiss("caffeine", "putIfAbsent with expiry",
				() -> assertThat(expiry().putIfAbsent(KEY, "new", HOUR)).isNull());
		return this.tests;
	}

	@TestFactory
	List<DynamicTest> jcachesApi() {
		var cache = ((JCacheCache) cache(1, "jcache")).getNativeCache();
		EntryProcessor<Object, Object, Object> processor = (entry, arguments) -> {
			entry.setValue("new");
			return "done";
		};
		always("jcache", "put", () -> cache.put(KEY, "new"));
		always("jcache", "getAndPut", () -> cache.getAndPut(KEY, "new"));
		always("jcache", "putAll", () -> cache.putAll(Map.of(KEY, "new")));
		afterMiss("jcache", "putIfAbsent", () -> cache.putIfAbsent(KEY, "new"));
		always("jcache", "replace", () -> cache.replace(KEY, "new"));
		always("jcache", "replace if equal", () -> cache.replace(KEY, "old", "new"));
		always("jcache", "getAndReplace", () -> cache.getAndReplace(KEY, "new"));
		always("jcache", "remove", () -> cache.remove(KEY));
		always("jcache", "remove if equal", () -> cache.remove(KEY, "old"));
		always("jcache", "getAndRemove", () -> cache.getAndRemove(KEY));
		always("jcache", "remove some", () -> cache.removeAll(Set.of(KEY)));
		always("jcache", "removeAll", cache::removeAll);
		always("jcache", "clear", cache::clear);
		always("jcache", "invoke", () -> cache.invoke(KEY, processor));
		always("jcache", "invokeAll", () -> cache.invokeAll(Set.of(KEY), processor));
		add("jcache", "iterator", true, () -> removeFirst(cache.iterator()));
		return this.tests;
	}

	@Test
	void equalValuesThatInstancesPutAfterTheirMissesStay() {
		withLease(() -> {
			caffeine(1).clear();
			assertThat(caffeine(1).get(KEY)).isNull();
			assertThat(caffeine(2).get(KEY)).isNull();
			caffeine(1).put(KEY, "equal");
			inTransaction(true, () -> caffeine(2).put(KEY, "equal"));
			assertThat(caffeine(1).get(KEY, String.class)).isEqualTo("equal");
			assertThat(caffeine(2).get(KEY, String.class)).isEqualTo("equal");
		});
	}

	@Test
	void keysOfTheApplicationsClassStayNextToEachOther() {
		List<Sku> keys = List.of(new Sku("tea"), new Sku("pen"));
		withLease(() -> {
			caffeine(1).clear();
			keys.forEach((key) -> List.of(1, 2).forEach((node) -> caffeine(node).putIfAbsent(key, key.name())));
			assertThat(keys).allMatch((key) -> caffeine(1).get(key) != null && caffeine(2).get(key) != null);
		});
	}

	@TestFactory
	List<DynamicTest> changesOfManyKeysShareTheirWrites() {
		Map<Object, Object> many = IntStream.range(0, 600)
			.boxed()
			.collect(Collectors.toMap((key) -> key, (key) -> "new"));
		var caffeine = caffeine(1).getNativeCache();
		var jcache = ((JCacheCache) cache(1, "jcache")).getNativeCache();
		addMany("caffeine", "putAll", many, () -> {
			caffeine.putAll(many);
			assertThat(caffeine.getAllPresent(many.keySet())).isEqualTo(many);
		});
		addMany("caffeine", "putAll after misses", many, () -> {
			assertThat(caffeine.getAllPresent(many.keySet())).isEmpty();
			caffeine.putAll(many);
		});
		addMany("caffeine", "invalidateAll", many, () -> caffeine.invalidateAll(many.keySet()));
		addMany("maps", "putAll", many, () -> ((ConcurrentMapCache) cache(1, "maps")).getNativeCache().putAll(many));
		addMany("jcache", "removeAll", many, () -> jcache.removeAll(many.keySet()));
		addMany("jcache", "invokeAll", many, () -> jcache.invokeAll(many.keySet(), (entry, arguments) -> null));
		return this.tests;
	}

	/** A write of the first instance advances the stamp of the second. */
	private void addMany(String manager, String name, Map<Object, Object> many, Runnable change) {
		Freshness second = this.cluster.bean(2, Evictions.class).freshness();
		this.tests.add(DynamicTest.dynamicTest(manager + ": " + name, () -> withLease(() -> {
			Misses.clear();
			cache(1, manager).clear();
			many.keySet().forEach((key) -> cache(2, manager).get(key, () -> "old"));
			long before = second.stamp();
			change.run();
			assertThat(many.keySet()).allMatch((key) -> cache(2, manager).get(key) == null);
			assertThat(second.stamp() - before).isLessThan(many.size() / 2);
		})));
	}

	@Test
	void changedValueStaysAtItsInstanceWithItsExpiry() {
		withLease(() -> {
			prepare("caffeine", true);
			inTransaction(false, () -> assertThat(expiry().put(KEY, 1, HOUR)).isEqualTo("old"));
			assertThat(expiry().getExpiresAfter(KEY))
				.hasValueSatisfying((left) -> assertThat(left).isLessThanOrEqualTo(HOUR));
			caffeine(1).getNativeCache().asMap().replaceAll((key, value) -> List.of(value));
			assertThat(caffeine(1).getNativeCache().getIfPresent(KEY)).isEqualTo(List.of(1));
		});
	}

	@Test
	void futureIsSharedUntilItCompletesAndThenEvictsElsewhere() {
		withLease(() -> {
			prepare("caffeine", true);
			CompletableFuture<String> change = new CompletableFuture<>();
			caffeine(1).getAsyncCache().put(KEY, change);
			CompletableFuture<Object> shared = caffeine(1).getAsyncCache().get(KEY, (key) -> "loaded");
			change.complete("new");
			assertThat(shared.join()).isEqualTo("new");
		});
		awaitEvictionAtTheSecond();
		withLease(() -> assertThat(caffeine(1).getAsyncCache().getIfPresent(KEY)).isCompletedWithValue("new"));
	}

	@Test
	void putAfterAMissDoesNotFailWithTheClusterAndEvictsLater() {
		withLease(() -> prepare("caffeine", false));
		OmniPaxosNode node = this.cluster.bean(1, OmniPaxosNode.class);
		node.refuseWrites("a test");
		try {
			caffeine(1).put(KEY, "new");
		}
		finally {
			node.refuseWrites(null);
		}
		awaitEvictionAtTheSecond();
	}

	@Test
	void eventLoopDoesNotWaitForItsPut() {
		withLease(() -> prepare("caffeine", false));
		this.cluster.isolate(1);
		Mono.fromRunnable(() -> caffeine(1).putIfAbsent(KEY, "new"))
			.subscribeOn(Schedulers.single())
			.block(Patience.LIMIT.dividedBy(2));
		this.cluster.heal();
		awaitEvictionAtTheSecond();
	}

	private void awaitEvictionAtTheSecond() {
		await().untilAsserted(() -> assertThat(keysOfTheSecond("caffeine")).isEmpty());
	}

	/** Unlike a miss, this does not depend on a lease. */
	private List<Object> keysOfTheSecond(String manager) {
		StampedValues values = ClusterCaches.behind(cache(2, manager)).values();
		values.sweep();
		return values.keys().toList();
	}

	private void always(String manager, String name, Runnable change) {
		add(manager, name, true, change);
		afterMiss(manager, name, change);
	}

	private void afterMiss(String manager, String name, Runnable change) {
		add(manager, name, false, change);
	}

	private void add(String manager, String name, boolean hit, Runnable change) {
		this.tests
			.add(DynamicTest.dynamicTest("%s: %s after a %s".formatted(manager, name, hit ? "hit" : "miss"), () -> {
				// An iterator is empty while a stall of the machine has ended the lease.
				await().pollDelay(Duration.ZERO)
					.pollInSameThread()
					.ignoreException(NoSuchElementException.class)
					.untilAsserted(() -> {
						prepare(manager, hit);
						change.run();
					});
				assertThat(cache(2, manager).get(KEY)).isNull();
				assertThat(cache(1, manager).get(KEY, String.class)).isNotEqualTo("old");
			}));
	}

	private void prepare(String manager, boolean hit) {
		Misses.clear();
		cache(1, manager).clear();
		cache(2, manager).putIfAbsent(KEY, "old");
		if (hit) {
			cache(1, manager).get(KEY, () -> "old");
		}
		assertThat(cache(1, manager).get(KEY, String.class)).isEqualTo(hit ? "old" : null);
		assertThat(cache(2, manager).get(KEY, String.class)).isEqualTo("old");
	}

	private static void removeFirst(Iterator<?> elements) {
		elements.next();
		elements.remove();
	}

	private static void inTransaction(boolean readOnly, Runnable steps) {
		TransactionTemplate transactions = Shop.transactions();
		transactions.setReadOnly(readOnly);
		transactions.executeWithoutResult((transaction) -> steps.run());
	}

	/** Repeats what needs a lease, which ends whenever the machine stalls. */
	private static void withLease(ThrowingRunnable steps) {
		await().pollDelay(Duration.ZERO).pollInSameThread().untilAsserted(steps);
	}

	private VarExpiration<Object, Object> expiry() {
		return caffeine(1).getNativeCache().policy().expireVariably().orElseThrow();
	}

	private CaffeineCache caffeine(long node) {
		return (CaffeineCache) cache(node, "caffeine");
	}

	private Cache cache(long node, String manager) {
		return this.cluster.context(node).getBean(manager, CacheManager.class).getCache("prices");
	}

	record Sku(String name) {

		@Override
		public boolean equals(Object other) {
			return other instanceof Sku sku && sku.name.equals(this.name);
		}

		@Override
		public int hashCode() {
			return Objects.hashCode(this.name);
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		@Bean
		@Primary
		CaffeineCacheManager caffeine() {
			CaffeineCacheManager manager = new CaffeineCacheManager();
			manager.setAsyncCacheMode(true);
			manager.setCaffeine(Caffeine.newBuilder().expireAfter(Expiry.writing((key, value) -> Duration.ofDays(1))));
			return manager;
		}

		@Bean
		ConcurrentMapCacheManager maps() {
			return new ConcurrentMapCacheManager();
		}

		/** The default provider would be the same for both instances. */
		@Bean
		JCacheCacheManager jcache() {
			var provided = new CaffeineCachingProvider().getCacheManager();
			provided.createCache("prices", new MutableConfiguration<>());
			return new JCacheCacheManager(provided);
		}

	}

}
