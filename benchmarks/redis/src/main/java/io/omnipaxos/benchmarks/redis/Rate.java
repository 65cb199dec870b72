package io.omnipaxos.benchmarks.redis;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Measures calls per second. */
final class Rate {

	static final Executor THREADS = (task) -> new Thread(task).start();

	private Rate() {
	}

	/** Each thread makes one call after the other, with rising numbers. */
	static double of(IntConsumer call, int threads, long millis) {
		// Reading the clock for each call would take a good part of a cache hit.
		CompletableFuture<?> end = new CompletableFuture<>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS);
		long start = System.nanoTime();
		List<CompletableFuture<Integer>> counts = Stream.generate(() -> CompletableFuture.supplyAsync(() -> {
			int calls = 0;
			while (!end.isDone()) {
				call.accept(calls++);
			}
			return calls;
		}, THREADS)).limit(threads).toList();
		return counts.stream().mapToLong(CompletableFuture::join).sum() * 1e9 / (System.nanoTime() - start);
	}

}
