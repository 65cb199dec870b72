package io.omnipaxos.benchmarks.store.app;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.omnipaxos.benchmarks.store.Calls;
import io.omnipaxos.benchmarks.store.Keys;
import io.omnipaxos.benchmarks.store.app.Pair.KeyValue;
import io.omnipaxos.benchmarks.store.app.Pair.Row;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.spring.event.Projections;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** What the benchmark lets a node do within its process. */
@RestController
record Chores(ReplicatedLog<KeyValue> map, ReplicatedLog<Row> rows, Projections projections) {

	private static final Duration PATIENCE = Duration.ofMinutes(10);

	@GetMapping("/fill/{from}/{to}")
	boolean fill(@PathVariable int from, @PathVariable int to) {
		this.map.appendAll(IntStream.range(from, to).mapToObj((key) -> new KeyValue(Keys.of(key), 42)).toList()).join();
		this.rows.appendAll(IntStream.range(from, to).mapToObj((key) -> new Row(Keys.of(key), 42)).toList()).join();
		return settle();
	}

	@GetMapping("/settle")
	boolean settle() {
		this.projections.catchUp(SqlStore.PROJECTION, PATIENCE);
		return true;
	}

	@GetMapping("/leader")
	boolean isLeader() {
		return this.map.isLeader();
	}

	@GetMapping("/snapshot")
	boolean snapshot() {
		this.map.snapshot(true).join();
		return true;
	}

	@GetMapping("/appends/{callers}/{keys}/{seconds}")
	Calls appends(@PathVariable int callers, @PathVariable int keys, @PathVariable int seconds)
			throws InterruptedException {
		Histogram nanos = new ConcurrentHistogram(2);
		AtomicLong failed = new AtomicLong();
		Semaphore idle = new Semaphore(callers);
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
		while (System.nanoTime() - end < 0) {
			idle.acquire();
			long began = System.nanoTime();
			var _ = this.map.append(new KeyValue(new Keys(keys).any(), 42)).whenComplete((at, failure) -> {
				if (failure == null) {
					nanos.recordValue(System.nanoTime() - began);
				}
				else {
					failed.incrementAndGet();
				}
				idle.release();
			});
		}
		idle.acquire(callers);
		return Calls.of(nanos, failed.get());
	}

}
