package io.omnipaxos.bucket4j;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.boot.test.internal.RandomFaults;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** All clients use one key, and move to the next when it has no tokens left. */
@Tag("long")
@OmniPaxosTest(classes = Limits.class)
class BucketHistoryTests {

	private static final int LIMIT = 200;

	private final AtomicInteger current = new AtomicInteger();

	private final Map<Integer, AtomicInteger> granted = new ConcurrentHashMap<>();

	private final Map<Integer, AtomicInteger> unanswered = new ConcurrentHashMap<>();

	@Test
	void instancesTogetherGrantTheLimitExceptForCallsWithoutAnAnswer(TestCluster cluster) {
		RandomFaults.run(cluster, (node, random) -> {
			int key = this.current.get();
			count(this.unanswered, key).incrementAndGet();
			if (Limits.bucket(node, "key " + key, LIMIT).tryConsume(1)) {
				assertThat(count(this.granted, key).incrementAndGet()).isLessThanOrEqualTo(LIMIT);
			}
			else {
				this.current.compareAndSet(key, key + 1);
			}
			count(this.unanswered, key).decrementAndGet();
		});
		assertThat(IntStream.range(0, this.current.get())).isNotEmpty()
			.allSatisfy((key) -> assertThat(count(this.granted, key).get() + count(this.unanswered, key).get())
				.isGreaterThanOrEqualTo(LIMIT));
	}

	private static AtomicInteger count(Map<Integer, AtomicInteger> counts, int key) {
		return counts.computeIfAbsent(key, (absent) -> new AtomicInteger());
	}

}
