package io.omnipaxos.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.stats.CacheStats;
import io.omnipaxos.cache.Freshness.Moment;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StampedValuesTests {

	private final Freshness freshness = new Freshness();

	private final List<String> removed = new ArrayList<>();

	private final Caffeine<Object, Object> builder = Caffeine.newBuilder()
		.executor(Runnable::run)
		.recordStats()
		.removalListener((key, value, cause) -> this.removed.add(value + " " + cause));

	StampedValuesTests() {
		Moment now = Moment.now();
		long ahead = TimeUnit.HOURS.toNanos(1);
		this.freshness.leased(new Moment(now.nanos() + ahead, now.millis() + ahead));
	}

	@Test
	void listenerAndStatisticsSeeAnEvictionOfAnotherInstance() {
		var caffeine = this.builder.build();
		StampedValues values = new StampedValues("prices", new LocalCaffeine(caffeine), this.freshness);
		values.put("book", "old", this.freshness.stamp());
		assertThat(values.get("book")).isEqualTo("old");
		evict("book");
		assertThat(values.get("book")).isNull();
		assertThat(this.removed).containsExactly("old EXPLICIT");
		assertThat(caffeine.stats()).extracting(CacheStats::hitCount, CacheStats::missCount).containsExactly(1L, 1L);
	}

	@Test
	void stampsDoNotOutgrowACacheWithASize() {
		StampedValues values = new StampedValues("prices", new LocalCaffeine(this.builder.maximumSize(10).build()),
				this.freshness);
		IntStream.range(0, 5000).forEach((key) -> values.put(key, "price", 0));
		assertThat(values.keys()).hasSizeLessThan(1100);
	}

	@Test
	void weakKeyDoesNotGetTheStampOfAnEqualOne() {
		StampedValues values = new StampedValues("prices", new LocalCaffeine(this.builder.weakKeys().build()),
				this.freshness);
		List<String> first = List.of("book");
		values.put(first, "old", this.freshness.stamp());
		evict(first);
		values.put(List.of("book"), "new", this.freshness.stamp());
		assertThat(values.get(first)).isNull();
	}

	@Test
	void putSparesOnlyAValueThatAllLaterPutsEqual() {
		StampedValues values = valuesWithBook();
		announce(book(1));
		assertThat(values.peek("book")).isEqualTo("price");
		announce(book(3));
		announce(book(1));
		assertThat(values.peek("book")).isNull();
	}

	@Test
	void putSparesOtherKeysOfItsSlot() {
		StampedValues values = valuesWithBook();
		announce(new Put(book(1).slot(), 7, 3));
		assertThat(values.get("book")).isEqualTo("price");
	}

	@Test
	void forgottenPutHasEvictedItsKeyAndNoOtherOfItsSlot() {
		StampedValues values = valuesWithBook();
		values.put("pen", "old", 0);
		announce(put("pen", 1));
		IntStream.range(0, 4 * RecentPuts.KEPT).forEach((key) -> announce(new Put(book(1).slot(), key, 1)));
		assertThat(values.get("book")).isEqualTo("price");
		assertThat(values.get("pen")).isNull();
	}

	@Test
	void valueThatAForgottenPutHasOvertakenIsNotStored() {
		StampedValues values = valuesWithBook();
		announce(put("pen", 1));
		IntStream.range(0, 2 * RecentPuts.KEPT).forEach((key) -> announce(new Put(book(1).slot(), key, 1)));

		values.put("pen", "old", 0);
		assertThat(values.get("pen")).isNull();
		values.put("pen", "new", this.freshness.stamp());
		assertThat(values.get("pen")).isEqualTo("new");
	}

	@Test
	void newStampsReviveNoValue() {
		StampedValues values = valuesWithBook();
		values.put("pen", "old", 0);
		values.outdate("pen");
		evict("book");
		IntStream.range(0, 2 * RecentPuts.KEPT).forEach((key) -> announce(new Put(book(1).slot(), key, 1)));
		assertThat(values.get("book")).isNull();
		assertThat(values.get("pen")).isNull();
	}

	/** Release 0.0.6 takes each number for the slot of a key. */
	@Test
	void putKeepsItsStoredForm() {
		Put put = new Put(9, -2, 0x0001_0002_0003_0005L);
		assertThat(Put.encode(List.of(put)))
			.containsExactly(put.slot(), put.slot(), 65535, 65535, 65535, 65534, 1, 2, 3, 5)
			.noneMatch(Slots::isOfCache);
		assertThat(Put.decode(Put.encode(List.of(put, book(1))))).containsExactly(put, book(1));
	}

	private StampedValues valuesWithBook() {
		StampedValues values = new StampedValues("prices", new LocalCaffeine(this.builder.build()), this.freshness);
		values.put("book", "price", 0, 1);
		return values;
	}

	private static Put book(long digest) {
		return put("book", digest);
	}

	private static Put put(String key, long digest) {
		return new RecentPuts().of(KeyId.of("prices", key), digest).get(0);
	}

	private void announce(Put put) {
		this.freshness.evicted(Put.encode(List.of(put)), this.freshness.stamp());
	}

	private void evict(Object key) {
		this.freshness.evicted(List.of(Slots.ofKey("prices", key)), this.freshness.stamp());
	}

}
