package io.omnipaxos.benchmarks.sample;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Measures consistent SQL reads, next to the reads of etcd. The clients are spread over
 * three nodes, and the two systems take turns.
 */
public final class ServiceBenchmark {

	private static final int ROUNDS = 3;

	private static final int READERS = 64;

	private final int seconds;

	private final int warmUpRounds;

	private ServiceBenchmark(int seconds, int warmUpRounds) {
		this.seconds = seconds;
		this.warmUpRounds = warmUpRounds;
	}

	/**
	 * The arguments are the seconds of a round, by default 10, and the rounds before the
	 * measured ones, by default 12.
	 */
	public static void main(String[] args) throws Exception {
		int seconds = (args.length > 0) ? Integer.parseInt(args[0]) : 10;
		if (seconds < 1 || !EtcdServers.areInstalled()) {
			throw new IllegalArgumentException("This needs etcd on the PATH, and rounds of at least a second");
		}
		System.setProperty("http.maxConnections", String.valueOf(READERS));
		new ServiceBenchmark(seconds, (args.length > 1) ? Integer.parseInt(args[1]) : 12).run();
	}

	private void run() throws Exception {
		Path directory = Files.createTempDirectory(
				Files.createDirectories(Path.of("benchmarks/target/clusters").toAbsolutePath()), "service-");
		System.out.println("| | system | a second | p50 ms | p99 ms |");
		System.out.println("|---|---|--:|--:|--:|");
		try (EtcdServers servers = new EtcdServers(directory)) {
			Store etcd = new Store("etcd", servers.urls(), EtcdStoreClient::new);
			List<String> program = List.of("-cp", System.getProperty("java.class.path"), SqlStore.class.getName());
			try (SampleCluster sql = new SampleCluster(program, "/kv/answer",
					Files.createDirectory(directory.resolve("sql")))) {
				Store servlet = Store.of(sql, "servlet", "/servlet");
				Store controller = Store.of(sql, "controller", "/kv");
				compare(READERS + " readers", List.of(servlet, controller), etcd, this.warmUpRounds,
						(clients) -> reads(clients, READERS));
				compare("1 reader", List.of(servlet, controller), etcd, this.warmUpRounds / 4,
						(clients) -> reads(clients, 1));
			}
		}
	}

	private void compare(String what, List<Store> ours, Store etcd, int warmUp, Load load) throws Exception {
		for (int round = 0; round < warmUp; round++) {
			ours.get(round % ours.size()).measure(load);
			// Only the client of etcd has to be compiled.
			if (round % 5 == 0) {
				etcd.measure(load);
			}
		}
		for (int round = 0; round < ROUNDS; round++) {
			for (Store store : Stream.concat(ours.stream(), Stream.of(etcd)).toList()) {
				Histogram nanos = store.measure(load);
				System.out.printf(Locale.ROOT, "| %s | %s | %,d | %.2f | %.2f |%n", what, store.name(),
						nanos.getTotalCount() / this.seconds, nanos.getValueAtPercentile(50) / 1e6,
						nanos.getValueAtPercentile(99) / 1e6);
			}
		}
	}

	/** Each reader asks the nodes in turn. */
	private Histogram reads(List<StoreClient> clients, int readers) throws Exception {
		clients.get(0).write();
		Histogram latencies = new ConcurrentHistogram(2);
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(this.seconds);
		Callable<Histogram> reader = () -> {
			for (int turn = 0; System.nanoTime() - end < 0; turn++) {
				long began = System.nanoTime();
				clients.get(turn % clients.size()).read();
				latencies.recordValue(System.nanoTime() - began);
			}
			return latencies;
		};
		ExecutorService threads = Executors.newFixedThreadPool(readers);
		try {
			for (Future<Histogram> done : threads.invokeAll(Collections.nCopies(readers, reader))) {
				done.get();
			}
			return latencies;
		}
		finally {
			threads.shutdown();
		}
	}

	private interface Load {

		Histogram run(List<StoreClient> clients) throws Exception;

	}

	private record Store(String name, List<String> urls, StoreClient.Connector connector) {

		static Store of(SampleCluster cluster, String name, String route) {
			AtomicReference<String> lastId = new AtomicReference<>("");
			return new Store("OmniPaxos, " + name, cluster.nodes().stream().map(SampleNode::url).toList(),
					(url) -> new HttpStoreClient(url, route, lastId));
		}

		Histogram measure(Load load) throws Exception {
			try (StoreClient first = this.connector.connect(this.urls.get(0));
					StoreClient second = this.connector.connect(this.urls.get(1));
					StoreClient third = this.connector.connect(this.urls.get(2))) {
				return load.run(List.of(first, second, third));
			}
		}

	}

}
