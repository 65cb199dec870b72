package io.omnipaxos.benchmarks.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.util.FileSystemUtils;
import org.springframework.util.StringUtils;

/** Measures the store of the README on three nodes. It takes turns with etcd. */
public final class StoreBenchmark {

	private static final int ROUNDS = 3;

	private static final int CALLERS = 64;

	private static final int PORTION = 10_000;

	private static final int IDLE_SECONDS = 20;

	private static final Callers PUT = new Callers(CALLERS, 0, 0);

	private static final Callers GET = new Callers(CALLERS, 100, 0);

	private static final Callers MIX = new Callers(CALLERS, 50, 0);

	private final Nodes store;

	private final Nodes etcd;

	private final int seconds;

	private Keys keys = new Keys(0);

	private StoreBenchmark(Nodes store, Nodes etcd, int seconds) {
		this.store = store;
		this.etcd = etcd;
		this.seconds = seconds;
	}

	/**
	 * The arguments are the seconds of a round, those of the warm-up, the numbers of keys
	 * in rising order, and options for the JVMs of the nodes.
	 */
	public static void main(String[] args) throws Exception {
		List<String> given = new ArrayList<>(List.of(args));
		Stream.of("5", "600", "100000,1000000").skip(args.length).forEach(given::add);
		Path directory = Files.createTempDirectory(
				Files.createDirectories(Path.of("benchmarks/target/clusters").toAbsolutePath()), "store-");
		try (Nodes store = Nodes.ofStore(directory.resolve("store"), given.subList(3, given.size()));
				Nodes etcd = Nodes.ofEtcd(directory.resolve("etcd"))) {
			store.awaitAnswers("/settle");
			etcd.awaitAnswers("/health");
			new StoreBenchmark(store, etcd, Integer.parseInt(given.get(0))).run(
					Duration.ofSeconds(Long.parseLong(given.get(1))),
					Stream.of(StringUtils.commaDelimitedListToStringArray(given.get(2)))
						.map(Integer::valueOf)
						.toList());
		}
		FileSystemUtils.deleteRecursively(directory);
	}

	private void run(Duration warmUp, List<Integer> sizes) throws Exception {
		fill(sizes.get(0));
		warmUp(warmUp);
		System.out.println(Round.HEADER);
		for (int size : sizes) {
			fill(size);
			compare("PUT", PUT, "/kv/", "/sql/", "/floor/");
			compare("GET", GET, "/kv/", "/sql/");
			compare("half and half", MIX, "/kv/", "/sql/");
			compare("PUT, 50 a second", new Callers(1, 0, 50), "/kv/", "/sql/");
			print("appends in the process", Map.of("/kv/", this::appends));
		}
		throughThreeSnapshots();
		printIdleCost("The store", this.store);
		printIdleCost("etcd", this.etcd);
	}

	private void fill(int size) throws IOException {
		for (int from = this.keys.count(); from < size; from += PORTION) {
			this.store.ask(from / PORTION % Nodes.SIZE, "/fill/%s/%s".formatted(from, Math.min(size, from + PORTION)),
					Boolean.class);
		}
		try (EtcdClient client = new EtcdClient(this.etcd.port(0))) {
			for (int from = this.keys.count(); from < size; from += EtcdClient.MOST_PUTS) {
				int to = Math.min(size, from + EtcdClient.MOST_PUTS);
				if (!client.putAll(IntStream.range(from, to).mapToObj(Keys::of).toList())) {
					throw new IOException("etcd has refused the keys from " + from);
				}
			}
		}
		this.store.awaitAnswers("/settle");
		this.keys = new Keys(size);
	}

	/** Prints how the rates rise while the code is compiled. */
	private void warmUp(Duration time) throws Exception {
		System.out.printf(Locale.ROOT, "etcd begins with %,.0f PUTs a second%n", ofEtcd(PUT).rate());
		ofEtcd(MIX);
		long began = System.nanoTime();
		while (System.nanoTime() - began < time.toNanos()) {
			long before = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
			System.out.printf(Locale.ROOT, "After %d s, the store takes %,.0f PUTs a second%n", before,
					ofStore(PUT, "/kv/").rate());
			ofStore(MIX, "/sql/");
			ofStore(MIX, "/kv/");
			ofStore(MIX, "/sql/");
		}
		System.out.println();
	}

	private void compare(String requests, Callers callers, String... routes) throws Exception {
		Map<String, Callable<Round>> systems = new LinkedHashMap<>();
		Stream.of(routes).forEach((route) -> systems.put(route, () -> ofStore(callers, route)));
		systems.put("etcd", () -> ofEtcd(callers));
		print(requests, systems);
	}

	private void print(String requests, Map<String, Callable<Round>> systems) throws Exception {
		Map<String, List<Round>> results = new LinkedHashMap<>();
		for (int round = 0; round < ROUNDS; round++) {
			for (Map.Entry<String, Callable<Round>> system : systems.entrySet()) {
				results.computeIfAbsent(system.getKey(), (name) -> new ArrayList<>()).add(system.getValue().call());
			}
		}
		results.forEach((system, rounds) -> System.out.println(Round.line(this.keys, requests, system, rounds)));
	}

	/** A round lasts until every node's table has its writes. */
	private Round ofStore(Callers callers, String route) throws Exception {
		return Round.of(this.store, () -> {
			Calls calls = callers.run(this.store, (port) -> new HttpClient(port, route), this.keys, oneRound());
			this.store.awaitAnswers("/settle");
			return calls;
		});
	}

	private Round ofEtcd(Callers callers) throws Exception {
		return Round.of(this.etcd, () -> callers.run(this.etcd, EtcdClient::new, this.keys, oneRound()));
	}

	private BooleanSupplier oneRound() {
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(this.seconds);
		return () -> System.nanoTime() - end < 0;
	}

	private Round appends() throws Exception {
		String path = "/appends/%s/%s/%s".formatted(CALLERS, this.keys.count(), this.seconds);
		int leader = leader();
		return Round.of(this.store, () -> this.store.ask(leader, path, Calls.class));
	}

	/** The nodes take turns, as they do when the size makes their snapshots due. */
	private void throughThreeSnapshots() throws Exception {
		int leader = leader();
		CompletableFuture<Void> snapshots = CompletableFuture.runAsync(() -> IntStream.range(0, 3 * Nodes.SIZE)
			.forEach((turn) -> this.store.ask(turn % Nodes.SIZE, "/snapshot", Boolean.class)));
		Round round = Round.of(this.store, () -> PUT.run(this.store, (port) -> new HttpClient(port, "/kv/"), this.keys,
				() -> !snapshots.isDone()));
		snapshots.join();
		System.out.println(Round.line(this.keys, "PUT, through three snapshots", "/kv/", List.of(round)));
		System.out.printf("%nThat took %s s, and %s%n", round.time().toSeconds(),
				(leader() == leader) ? "the leader is the same" : "the leader has changed");
	}

	/** The first half of the time lets compilers and compactions end their work. */
	private static void printIdleCost(String system, Nodes nodes) throws Exception {
		TimeUnit.SECONDS.sleep(IDLE_SECONDS);
		Round idle = Round.of(nodes, () -> {
			TimeUnit.SECONDS.sleep(IDLE_SECONDS);
			return new Calls(0, 0, 0, 0);
		});
		System.out.printf(Locale.ROOT,
				"%s is idle: each second, a node takes %.1f ms of processor time, and sends %,d bytes to the disk%n",
				system, idle.processor().toNanos() / 1e6 / IDLE_SECONDS / Nodes.SIZE, idle.stored() / IDLE_SECONDS);
	}

	private int leader() {
		return IntStream.range(0, Nodes.SIZE)
			.filter((node) -> this.store.ask(node, "/leader", Boolean.class))
			.findFirst()
			.orElseThrow();
	}

}
