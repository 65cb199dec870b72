package io.omnipaxos.benchmarks.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Callers that are spread over all nodes, and each send one request after the other.
 *
 * @param readPercent share of the requests that are reads
 * @param perSecond requests of all together, or 0 for as many as possible. At a fixed
 * rate, the time of a request counts from when it was due
 */
record Callers(int count, int readPercent, int perSecond) {

	Calls run(Nodes nodes, Client.Connector connector, Keys keys, BooleanSupplier going)
			throws InterruptedException, ExecutionException {
		Histogram nanos = new ConcurrentHistogram(2);
		List<Callable<Long>> callers = new ArrayList<>();
		for (int i = 0; i < this.count; i++) {
			int caller = i;
			callers.add(() -> {
				try (Client client = connector.to(nodes.port(caller % Nodes.SIZE))) {
					return call(caller, client, keys, going, nanos);
				}
			});
		}
		ExecutorService threads = Executors.newFixedThreadPool(this.count);
		try {
			long failed = 0;
			for (Future<Long> caller : threads.invokeAll(callers)) {
				failed += caller.get();
			}
			return Calls.of(nanos, failed);
		}
		finally {
			threads.shutdown();
		}
	}

	/** Returns how many calls have failed. */
	private long call(int caller, Client client, Keys keys, BooleanSupplier going, Histogram nanos)
			throws IOException, InterruptedException {
		long gap = (this.perSecond > 0) ? TimeUnit.SECONDS.toNanos(1) / this.perSecond : 0;
		long due = System.nanoTime() + caller * gap;
		long failed = 0;
		while (going.getAsBoolean()) {
			TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
			boolean read = ThreadLocalRandom.current().nextInt(100) < this.readPercent;
			if (read ? client.get(keys.any()) : client.put(keys.any())) {
				nanos.recordValue(Math.max(0, System.nanoTime() - due));
			}
			else {
				failed++;
			}
			due = (gap > 0) ? due + this.count * gap : System.nanoTime();
		}
		return failed;
	}

}
