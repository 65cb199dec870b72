package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import io.omnipaxos.test.internal.Patience;

/**
 * Clients at every node, each with one order after the other. A client without an answer
 * after a second repeats the order with the same key at the next node, until it gets one.
 * So each order is executed once, however many nodes fail.
 */
final class Customers implements AutoCloseable {

	private static final int CLIENTS_A_NODE = 2;

	private static final Duration PAUSE = Duration.ofMillis(25);

	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private final List<KvClient> nodes;

	private final String name;

	private final Duration rest;

	private final Shop shop;

	private final Collection<Taken> taken = new ConcurrentLinkedQueue<>();

	/** The slowest order. */
	private final AtomicReference<Slowest> slowest = new AtomicReference<>(new Slowest(0, List.of()));

	private final Launches launches = Launches.ofThisTest();

	private final ExecutorService clients = Executors.newCachedThreadPool();

	private volatile boolean closed;

	/**
	 * Starts immediately.
	 * @param name prefix of the keys of all orders
	 * @param rest pause of each client after an order
	 * @param shop receives the orders
	 */
	Customers(List<KvClient> nodes, String name, Duration rest, Shop shop) {
		this.nodes = nodes;
		this.name = name;
		this.rest = rest;
		this.shop = shop;
		for (int client = 0; client < CLIENTS_A_NODE * nodes.size(); client++) {
			int number = client;
			this.clients.execute(() -> order(number));
		}
	}

	private void order(int client) {
		for (int number = client; !this.closed; number += CLIENTS_A_NODE * this.nodes.size()) {
			List<String> refusals = new ArrayList<>();
			int node = client;
			long start = System.nanoTime();
			while (!order(number, this.nodes.get(node % this.nodes.size()), refusals)) {
				node++;
				Pause.of(PAUSE);
			}
			Slowest last = new Slowest(millisSince(start), refusals);
			this.slowest.accumulateAndGet(last, (one, other) -> (one.millis() < other.millis()) ? other : one);
			this.launches.rest(this.rest);
		}
	}

	/**
	 * Returns whether the order was answered.
	 * @param refusals collects other answers, with their times
	 */
	private boolean order(int number, KvClient node, List<String> refusals) {
		long start = System.nanoTime();
		String refusal;
		try {
			KvClient.Answer answer = this.shop.order(node, number, "%s-%d".formatted(this.name, number), PATIENCE);
			if (answer.isOk()) {
				this.taken.add(new Taken(number, answer.body().get("accepted").booleanValue(),
						answer.body().get("left").intValue()));
				return true;
			}
			refusal = answer.text("reason");
		}
		catch (IOException ex) {
			// The node has stopped, or can't answer: the next one will know.
			refusal = ex.getClass().getSimpleName();
		}
		refusals.add("%s after %d ms".formatted(refusal, millisSince(start)));
		return false;
	}

	private static long millisSince(long start) {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
	}

	/** Returns all orders with an answer. */
	Collection<Taken> taken() {
		return this.taken;
	}

	/** Lets every client finish its order, which requires a healthy cluster. */
	@Override
	public void close() {
		this.closed = true;
		this.clients.shutdown();
		try {
			if (!this.clients.awaitTermination(Patience.SECONDS, TimeUnit.SECONDS)) {
				throw new IllegalStateException("An order is never answered");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public String toString() {
		return "%d orders answered once each, the slowest after %d ms: %s".formatted(this.taken.size(),
				this.slowest.get().millis(), this.slowest.get().refusals());
	}

	/** Takes orders. */
	interface Shop {

		/** Sends an order to a node. It is executed once for each key. */
		KvClient.Answer order(KvClient node, int number, String key, Duration patience) throws IOException;

	}

	/**
	 * An order with an answer.
	 *
	 * @param number its number
	 * @param accepted whether the stock was sufficient
	 * @param left remaining stock
	 */
	record Taken(int number, boolean accepted, int left) {
	}

	/**
	 * An order that took long.
	 *
	 * @param millis time until the answer
	 * @param refusals earlier answers of nodes
	 */
	private record Slowest(long millis, List<String> refusals) {
	}

}
