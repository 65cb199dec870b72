package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.omnipaxos.sample.kv.KvHistory.Call;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.linearizability.Operation;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * Clients at all nodes that write and read the same few keys, and record the results.
 * Every value is written once, so that a value identifies its write.
 */
class KvWorkload implements AutoCloseable {

	private static final int CLIENTS_A_NODE = 2;

	private static final int KEYS = 3;

	private static final Duration BREATH = Duration.ofMillis(25);

	/**
	 * Number of operations after which other keys are used, which keeps each history
	 * short.
	 */
	private static final long OPERATIONS_A_ROUND = 600;

	/** Number of values for a workload; those of the next are higher. */
	private static final long VALUES = 1L << 32;

	/** Distinguishes the keys and values of workloads on one cluster. */
	private static final AtomicInteger NUMBERS = new AtomicInteger();

	private final KvHistory history = new KvHistory();

	private final Map<String, LongAdder> outcomes = new ConcurrentHashMap<>();

	private final LongAccumulator waits = new LongAccumulator(Math::max, 0);

	private long pausesFrom = System.nanoTime();

	private final AtomicLong operations = new AtomicLong();

	private final AtomicLong values;

	private final String prefix;

	private final Duration pause;

	private final Launches launches = Launches.ofThisTest();

	private final ExecutorService clients = Executors.newCachedThreadPool();

	private final List<Future<?>> running = new ArrayList<>();

	private volatile boolean closed;

	/** Starts clients with a pause of {@link #BREATH} between two operations. */
	KvWorkload(List<SampleNode> nodes, long seed) {
		this(nodes, seed, BREATH);
	}

	/**
	 * Starts clients.
	 * @param nodes nodes to use
	 * @param seed seed for their operations
	 * @param pause pause between two operations of a client
	 */
	KvWorkload(List<SampleNode> nodes, long seed, Duration pause) {
		int number = NUMBERS.getAndIncrement();
		this.prefix = "key-%d-".formatted(number);
		this.values = new AtomicLong(number * VALUES);
		this.pause = pause;
		for (SampleNode node : nodes) {
			for (int client = 0; client < CLIENTS_A_NODE; client++) {
				Random random = new Random(seed + 31L * node.port() + client);
				KvClient chosen = node.client();
				this.running.add(this.clients.submit(() -> work(() -> chosen, random)));
			}
		}
	}

	/**
	 * Starts clients of a load balancer.
	 * @param count number of clients
	 * @param chosen returns the node for the next operation
	 * @param seed seed for their operations
	 */
	KvWorkload(int count, Supplier<KvClient> chosen, long seed) {
		this(List.of(), seed);
		for (int client = 0; client < count; client++) {
			Random random = new Random(seed + client);
			this.running.add(this.clients.submit(() -> work(chosen, random)));
		}
	}

	KvHistory history() {
		return this.history;
	}

	/** Returns the number of operations for each result. */
	Map<String, Long> outcomes() {
		Map<String, Long> counts = new TreeMap<>();
		this.outcomes.forEach((outcome, count) -> counts.put(outcome, count.sum()));
		return counts;
	}

	/**
	 * Returns the longest time since the last call in which one client waited for the
	 * result of a write, or none got an answer. For one thread.
	 */
	Duration longestPause() {
		long now = System.nanoTime();
		Duration wait = Duration.ofNanos(this.waits.getThenReset());
		Duration gap = this.history.longestGap(this.pausesFrom, now);
		this.pausesFrom = now;
		return (gap.compareTo(wait) > 0) ? gap : wait;
	}

	/** Waits for the answers to some further writes. */
	void awaitWrites(int more) {
		long enough = this.history.answeredWrites() + more;
		Awaitility.await().atMost(Patience.LIMIT).until(() -> this.history.answeredWrites() >= enough);
	}

	private void work(Supplier<KvClient> chosen, Random random) {
		while (!this.closed) {
			KvClient client = chosen.get();
			long round = this.operations.getAndIncrement() / OPERATIONS_A_ROUND;
			String key = this.prefix + "%d-%d".formatted(round, random.nextInt(KEYS));
			if (random.nextBoolean()) {
				write(client, key);
			}
			else {
				read(client, key);
			}
			this.launches.rest(this.pause);
		}
	}

	private void write(KvClient client, String key) {
		long value = this.values.incrementAndGet();
		long start = System.nanoTime();
		KvClient.Answer answer = null;
		try {
			answer = client.put(key, value);
		}
		catch (ConnectException ex) {
			count("write", "not connected");
			awaitRestart();
			return;
		}
		catch (IOException ex) {
			// The node was killed or suspended, so the result of the write is unknown.
		}
		finally {
			this.waits.accumulate(System.nanoTime() - start);
		}
		count("write", describe(answer));
		if (answer != null && answer.isOk()) {
			this.history.add(Call.write(key, value, start, System.nanoTime(), answer.index()));
		}
		else if (answer == null || !answer.body().path("outcome").asString("").equals("not-written")) {
			this.history.add(Call.write(key, value, start, Operation.NEVER, -1));
		}
		else {
			awaitRestart();
		}
	}

	private void read(KvClient client, String key) {
		long start = System.nanoTime();
		KvClient.Answer answer = null;
		try {
			answer = client.get("kv/" + key);
		}
		catch (ConnectException ex) {
			count("read", "not connected");
			awaitRestart();
			return;
		}
		catch (IOException ex) {
			// A read without an answer contains no information.
			awaitRestart();
		}
		count("read", describe(answer));
		if (answer != null && answer.isOk()) {
			this.history.add(Call.read(key, ((Number) answer.value()).longValue(), start, System.nanoTime()));
		}
		else if (answer != null && answer.status() == 404) {
			this.history.add(Call.read(key, null, start, System.nanoTime()));
		}
	}

	private static String describe(KvClient.@Nullable Answer answer) {
		if (answer == null) {
			return "no answer";
		}
		if (answer.isOk() || answer.status() == 404) {
			return "ok";
		}
		return "%d %s".formatted(answer.status(), answer.body().path("reason").asString("without reason"));
	}

	private void count(String operation, String outcome) {
		this.outcomes.computeIfAbsent(operation + " " + outcome, (added) -> new LongAdder()).increment();
	}

	/** Calls an unreachable node ten times a second, instead of as often as possible. */
	private static void awaitRestart() {
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
	}

	/** Lets every client finish its operation, and throws their exceptions. */
	@Override
	public void close() {
		this.closed = true;
		this.clients.shutdown();
		try {
			for (Future<?> client : this.running) {
				client.get(30, TimeUnit.SECONDS);
			}
		}
		catch (ExecutionException | TimeoutException ex) {
			throw new IllegalStateException("A client hangs, or has failed", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

}
