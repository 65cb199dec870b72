package io.omnipaxos.benchmarks.redis;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares each starter with its usual counterpart on Redis. The first argument is the
 * seconds of a measurement; a warm-up of the same length comes first. The second selects
 * the rows whose name contains one of its words, which commas separate.
 */
public final class RedisBenchmark {

	private static final String HIT = "cache hit";

	private static final int HOT_THREADS = 16;

	/** Rows take turns, so that the later ones do not gain from warmer JVMs. */
	private static final int ROUNDS = 5;

	/** The time of a row in one round. */
	private final long millis;

	private final Map<String, ToDoubleFunction<Servers>> workloads = new LinkedHashMap<>();

	private RedisBenchmark(long millis, String rows) {
		this.millis = millis / ROUNDS;
		this.workloads.put(HIT, (servers) -> inInstance(servers, 0, "hit", 1));
		this.workloads.put("plain command", (servers) -> inTurns(servers, "count"));
		this.workloads.put("cache eviction", (servers) -> inTurns(servers, "evict"));
		this.workloads.put("message to another instance, and back", (servers) -> inInstance(servers, 0, "ping", 1));
		this.workloads.put("rate limit, one caller", (servers) -> inTurns(servers, "limit"));
		this.workloads.put("rate limit, refused", (servers) -> inInstance(servers, 0, "refuse", 1));
		this.workloads.put("rate limit, 48 callers of one key", this::hotKey);
		// The concurrent requests come first, because they warm up the JVMs sooner.
		this.workloads.put("session read, 12 requests at once", (servers) -> requests(servers, "/session/read", 12));
		this.workloads.put("session changed, one request", (servers) -> requests(servers, "/session/write", 1));
		this.workloads.put("session read, one request", (servers) -> requests(servers, "/session/read", 1));
		this.workloads.keySet().removeIf((name) -> Stream.of(rows.split(",")).noneMatch(name::contains));
	}

	public static void main(String[] arguments) throws IOException {
		String seconds = (arguments.length > 0) ? arguments[0] : "10";
		if (arguments.length > 2 || !seconds.matches("[1-9][0-9]{0,3}")) {
			refuse("Give the seconds of a measurement, such as: benchmarks/run redis 10");
		}
		RedisBenchmark benchmark = new RedisBenchmark(1000L * Integer.parseInt(seconds),
				(arguments.length > 1) ? arguments[1] : "");
		if (benchmark.workloads.isEmpty()) {
			refuse("No row has that name. Give one of: command, cache, message, limit, session");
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
			redis = measure(this.workloads.keySet(), servers);
		}
		try (Servers servers = new Servers()) {
			servers.startWithOmniPaxos();
			ours = measure(this.workloads.keySet(), servers);
		}
		System.out.println("| calls per second | OmniPaxos | other | our time, divided by theirs |\n|---|--:|--:|--:|");
		if (ours.containsKey(HIT)) {
			try (Servers servers = new Servers()) {
				servers.startWithCaffeine();
				print(HIT + ", compared with plain Caffeine", ours.get(HIT), measure(Set.of(HIT), servers).get(HIT));
			}
		}
		this.workloads.keySet()
			.forEach((name) -> print(name + ", compared with Redis", ours.get(name), redis.get(name)));
	}

	private Map<String, Double> measure(Set<String> rows, Servers servers) {
		Map<String, Double> means = new HashMap<>();
		for (int round = -ROUNDS; round < ROUNDS; round++) {
			for (String row : rows) {
				double rate = this.workloads.get(row).applyAsDouble(servers);
				if (round >= 0) {
					means.merge(row, rate / ROUNDS, Double::sum);
				}
			}
		}
		return means;
	}

	/** Each log has its own leader, where writes are faster. */
	private double inTurns(Servers servers, String name) {
		return IntStream.range(0, 3).mapToDouble((instance) -> rate(servers, instance, name, 1, this.millis / 3)).sum()
				/ 3;
	}

	private double inInstance(Servers servers, int instance, String name, int threads) {
		return rate(servers, instance, name, threads, this.millis);
	}

	private static double rate(Servers servers, int instance, String name, int threads, long millis) {
		return Double
			.parseDouble(servers.get(instance, "/measure/%s?threads=%s&millis=%s".formatted(name, threads, millis)));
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
