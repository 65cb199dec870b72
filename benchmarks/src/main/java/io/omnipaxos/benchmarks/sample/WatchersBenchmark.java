package io.omnipaxos.benchmarks.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Measures the delay of 1,000 watchers of the sample and of etcd, from the moment at
 * which a write is due. The writers wait neither for each other nor for the events, so a
 * slow system gets no less load. The clients are spread over three nodes, and the two
 * systems take turns.
 */
public final class WatchersBenchmark {

	private static final int ROUNDS = 3;

	private static final int WATCHERS = 1000;

	private static final int WRITES_A_SECOND = 100;

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private final List<StoreClient> clients;

	private final int writes;

	private final Histogram delays = new ConcurrentHistogram(2);

	private final Histogram latencies = new ConcurrentHistogram(2);

	private final AtomicIntegerArray received = new AtomicIntegerArray(WATCHERS);

	/** When the first measured write is due, or zero before that is known. */
	private volatile long start;

	private WatchersBenchmark(List<StoreClient> clients, int seconds) {
		this.clients = clients;
		this.writes = seconds * WRITES_A_SECOND;
	}

	/**
	 * The arguments are the seconds of a round, by default 10, and the rounds before the
	 * measured ones, by default 6.
	 */
	public static void main(String[] args) throws Exception {
		int seconds = (args.length > 0) ? Integer.parseInt(args[0]) : 10;
		int warmUp = (args.length > 1) ? Integer.parseInt(args[1]) : 6;
		if (seconds < 1 || !EtcdServers.areInstalled()) {
			throw new IllegalArgumentException("This needs etcd on the PATH, and rounds of at least a second");
		}
		System.setProperty("http.maxConnections", String.valueOf(WRITES_A_SECOND));
		Path directory = Files.createTempDirectory(
				Files.createDirectories(Path.of("benchmarks/target/clusters").toAbsolutePath()), "watchers-");
		System.out.println("| system | writes done | write p50 ms | delay p50 ms | delay p99 ms |");
		System.out.println("|---|--:|--:|--:|--:|");
		AtomicReference<String> lastId = new AtomicReference<>("");
		try (EtcdServers etcd = new EtcdServers(directory);
				SampleCluster sample = new SampleCluster(RestBenchmark.JAR,
						Files.createDirectory(directory.resolve("sample")), "--omnipaxos.storage.jdbc.journal=true")) {
			for (int round = -warmUp; round < ROUNDS; round++) {
				String ours = measure(sample.nodes().stream().map(SampleNode::url).toList(), seconds,
						(url) -> new HttpStoreClient(url, "/kv", lastId));
				// Only the client of etcd has to be compiled.
				String theirs = (round >= -2) ? measure(etcd.urls(), seconds, EtcdStoreClient::new) : "";
				if (round >= 0) {
					System.out.printf("| OmniPaxos %s%n| etcd %s%n", ours, theirs);
				}
			}
		}
	}

	private static String measure(List<String> urls, int seconds, StoreClient.Connector connector) throws Exception {
		try (StoreClient first = connector.connect(urls.get(0));
				StoreClient second = connector.connect(urls.get(1));
				StoreClient third = connector.connect(urls.get(2))) {
			return new WatchersBenchmark(List.of(first, second, third), seconds).run();
		}
	}

	private String run() throws Exception {
		connect();
		this.start = System.nanoTime();
		ExecutorService writers = Executors.newCachedThreadPool();
		try {
			List<Future<?>> done = new ArrayList<>();
			for (int number = 0; number < this.writes; number++) {
				long due = dueAt(number);
				StoreClient client = this.clients.get(number % this.clients.size());
				LockSupport.parkNanos(due - System.nanoTime());
				done.add(writers.submit(() -> {
					client.write();
					this.latencies.recordValue(Math.max(System.nanoTime() - due, 0));
					return true;
				}));
			}
			for (Future<?> write : done) {
				write.get();
			}
		}
		finally {
			writers.shutdown();
		}
		awaitAll(this.writes);
		return String.format(Locale.ROOT, "| %,d | %.1f | %.1f | %.1f |", this.latencies.getTotalCount(),
				this.latencies.getValueAtPercentile(50) / 1e6, this.delays.getValueAtPercentile(50) / 1e6,
				this.delays.getValueAtPercentile(99) / 1e6);
	}

	/** The writes also show a server that the clients of the previous round have left. */
	private void connect() throws IOException {
		for (int i = 0; i < WATCHERS; i++) {
			int watcher = i;
			this.clients.get(i % this.clients.size()).watch(() -> arrived(watcher));
		}
		for (int i = 0; i < 10; i++) {
			this.clients.get(0).write();
		}
		awaitAll(10);
		// A stream may have begun some events earlier.
		LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
		IntStream.range(0, WATCHERS).forEach((watcher) -> this.received.set(watcher, 0));
	}

	/** All writes are equal, so the next event counts as that of the next write. */
	private void arrived(int watcher) {
		int number = this.received.getAndIncrement(watcher);
		if (this.start != 0) {
			this.delays.recordValue(Math.max(System.nanoTime() - dueAt(number), 0));
		}
	}

	private long dueAt(int write) {
		return this.start + TimeUnit.SECONDS.toNanos(write) / WRITES_A_SECOND;
	}

	private void awaitAll(int events) {
		long end = System.nanoTime() + PATIENCE.toNanos();
		while (IntStream.range(0, WATCHERS).anyMatch((watcher) -> this.received.get(watcher) < events)) {
			if (System.nanoTime() - end > 0) {
				throw new IllegalStateException("Some watchers lack events after " + PATIENCE);
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
		}
	}

}
