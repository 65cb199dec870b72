package io.omnipaxos.cache;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.boot.test.internal.RandomFaults;
import io.omnipaxos.cache.Shop.Prices;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** The database has a rising version for each key. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@OmniPaxosTest(classes = Shop.class)
class CacheHistoryTests {

	private static final int KEYS = 3;

	private final AtomicLongArray database = new AtomicLongArray(KEYS);

	/** The highest version whose eviction has returned. */
	private final AtomicLongArray evicted = new AtomicLongArray(KEYS);

	private final LongAdder reads = new LongAdder();

	private final LongAdder loads = new LongAdder();

	private final TransactionTemplate transactions = Shop.transactions();

	private final CapturedOutput output;

	CacheHistoryTests(CapturedOutput output) {
		this.output = output;
	}

	@Test
	void noInstanceServesAValueWhoseEvictionHasReturned(TestCluster cluster) {
		RandomFaults.run(cluster, (node, random) -> {
			if (random.nextInt(40) == 0) {
				write(node, random.nextInt(KEYS), random);
			}
			else if (random.nextInt(100) == 0) {
				// As many ticks as make the instance rest.
				IntStream.range(0, 20).forEach((tick) -> node.getBean(Evictions.class).tick());
			}
			else {
				read(node.getBean(Prices.class), random.nextInt(KEYS), random);
			}
		});
		assertThat(this.loads.sum()).as("loads").isLessThan(this.reads.sum() * 9 / 10);
	}

	private void read(Prices prices, int key, Random random) {
		long least = this.evicted.get(key);
		Supplier<Long> load = () -> {
			this.loads.increment();
			return slowly(this.database.get(key), random);
		};
		this.reads.increment();
		assertThat(random.nextBoolean() ? prices.get(key, load) : prices.getOnce(key, load))
			.isGreaterThanOrEqualTo(least);
	}

	private void write(ApplicationContext node, int key, Random random) {
		Prices prices = node.getBean(Prices.class);
		long version = switch (random.nextInt(4)) {
			case 0 -> prices.put(key, () -> slowly(this.database.incrementAndGet(key), random));
			case 1 -> commit(prices, key, random);
			case 2 -> changeAnd(key, prices::clear);
			default -> changeAnd(key, () -> prices.evict(key));
		};
		this.evicted.accumulateAndGet(key, version, Math::max);
	}

	private long changeAnd(int key, Runnable eviction) {
		long version = this.database.incrementAndGet(key);
		eviction.run();
		return version;
	}

	/**
	 * The eviction is called before the change is visible. If it fails after the commit,
	 * that is only logged, and nothing is promised.
	 */
	private long commit(Prices prices, int key, Random random) {
		int failures = failedEvictions();
		long version = this.transactions.execute((transaction) -> {
			prices.evict(key);
			return this.database.incrementAndGet(slowly(key, random));
		});
		return (failedEvictions() > failures) ? 0 : version;
	}

	private int failedEvictions() {
		return StringUtils.countOccurrencesOf(this.output.getOut(), "may still serve old values");
	}

	private static <T> T slowly(T value, Random random) {
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(30)));
		return value;
	}

}
