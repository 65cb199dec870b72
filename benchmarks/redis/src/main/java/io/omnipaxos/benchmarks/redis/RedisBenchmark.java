package io.omnipaxos.benchmarks.redis;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares each starter with its usual counterpart on Redis. The first argument is the
 * seconds of a measurement; each follows a warm-up of the same length. The second selects
 * the rows whose name contains it.
 */
public final class RedisBenchmark {

	private static final String HIT = "cache hit";

	private static final int HOT_THREADS = 16;

	private final long millis;

	private final Map<String, ToDoubleFunction<Servers>> workloads = new LinkedHashMap<>();

	private RedisBenchmark(long millis, String rows) {
		this.millis = millis;
		this.workloads.put(HIT, (servers) -> inInstance(servers, 0, "hit", 1));
		this.workloads.put("cache eviction", (servers) -> inInstance(servers, 0, "evict", 1));
		this.workloads.put("message to another instance, and back", (servers) -> inInstance(servers, 0, "ping", 1));
		this.workloads.put("rate limit, one caller", (servers) -> inInstance(servers, 0, "limit", 1));
		this.workloads.put("rate limit, 48 callers of one key", this::hotKey);
		// The concurrent requests come first, because they warm up the JVMs sooner.
		this.workloads.put("session read, 12 requests at once", (servers) -> requests(servers, "/session/read", 12));
		this.workloads.put("session changed, one request", (servers) -> requests(servers, "/session/write", 1));
		this.workloads.put("session read, one request", (servers) -> requests(servers, "/session/read", 1));
		this.workloads.keySet().removeIf((name) -> !name.contains(rows));
	}

	public static void main(String[] arguments) throws IOException {
		String seconds = (arguments.length > 0) ? arguments[0] : "10";
		if (arguments.length > 2 || !seconds.matches("[1-9][0-9]{0,3}")) {
			refuse("Give the seconds of a measurement, such as: benchmarks/run redis 10");
		}
		RedisBenchmark benchmark = new RedisBenchmark(1000L * Integer.parseInt(seconds),
				(arguments.length > 1) ? arguments[1] : "");
		if (benchmark.workloads.isEmpty()) {
			refuse("No row has that name. Give one of: cache, message, limit, session");
		}
		// By default, only five connections to a server are kept.
		System.setProperty("http.maxConnections", "20");
		benchmark.compare();
	}

	private static void refuse(String advice) {
		System.err.println(advice);
		System.exit(2);
	}

	private void compare() throws IOException {
		Map<String, Double> redis;
		Map<String, Double> ours;
		try (Servers servers = new Servers()) {
			servers.startWithRedis();
			redis = measureAll(servers);
		}
		try (Servers servers = new Servers()) {
			servers.startWithOmniPaxos();
			ours = measureAll(servers);
		}
		System.out.println("| calls per second | OmniPaxos | other | our time, divided by theirs |\n|---|--:|--:|--:|");
		if (ours.containsKey(HIT)) {
			try (Servers servers = new Servers()) {
				servers.startWithCaffeine();
				print(HIT + ", compared with plain Caffeine", ours.get(HIT), measure(HIT, servers));
			}
		}
		this.workloads.keySet()
			.forEach((name) -> print(name + ", compared with Redis", ours.get(name), redis.get(name)));
	}

	private Map<String, Double> measureAll(Servers servers) {
		return this.workloads.keySet()
			.stream()
			.collect(Collectors.toMap((name) -> name, (name) -> measure(name, servers)));
	}

	private double measure(String name, Servers servers) {
		ToDoubleFunction<Servers> workload = this.workloads.get(name);
		workload.applyAsDouble(servers);
		return workload.applyAsDouble(servers);
	}

	private double inInstance(Servers servers, int instance, String name, int threads) {
		return Double.parseDouble(
				servers.get(instance, "/measure/%s?threads=%s&millis=%s".formatted(name, threads, this.millis)));
	}

	private double hotKey(Servers servers) {
		List<CompletableFuture<Double>> rates = IntStream.range(0, 3)
			.mapToObj((instance) -> CompletableFuture
				.supplyAsync(() -> inInstance(servers, instance, "limit", HOT_THREADS), Rate.THREADS))
			.toList();
		return rates.stream().mapToDouble(CompletableFuture::join).sum();
	}

	/** Each request goes to the next instance. */
	private double requests(Servers servers, String path, int threads) {
		return Rate.of((number) -> servers.get(number % 3, path), threads, this.millis);
	}

	private static void print(String name, double ours, double other) {
		System.out.printf(Locale.ROOT, "| %s | %,.0f | %,.0f | %.3f |%n", name, ours, other, other / ours);
	}

}
