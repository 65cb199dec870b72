package io.omnipaxos.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import io.omnipaxos.support.internal.threads.DaemonThread;

import static org.awaitility.Awaitility.await;

/**
 * Three clients that compete for the same addresses and for too few books, until they are
 * closed. Each repeats a request on the next node until it has an answer.
 */
final class BookshopClients implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofSeconds(15);

	private static final int A_GOOD_DEAL = 30;

	private final Map<UUID, Boolean> answers = new ConcurrentHashMap<>();

	private final AtomicIntegerArray answered = new AtomicIntegerArray(4);

	private final AtomicLong stock = new AtomicLong();

	private final Set<String> health = ConcurrentHashMap.newKeySet();

	private final IntFunction<Instance> nodes;

	private final List<CompletableFuture<Void>> clients;

	private volatile boolean closed;

	BookshopClients(IntFunction<Instance> nodes) {
		this.nodes = nodes;
		this.clients = Stream.of(1, 2, 3)
			.map((pid) -> CompletableFuture.runAsync(() -> run(pid), DaemonThread::run))
			.toList();
	}

	private void run(int pid) {
		for (int round = 0; !this.closed; round++) {
			submit(pid, "/customers?email=%s@example.com".formatted(round));
			int amount = (round % 4 == 0) ? 2 : -1;
			if (submit(pid, "/stock/book?amount=" + amount)) {
				this.stock.addAndGet(amount);
			}
			this.nodes.apply(pid).tryGet("/health", PATIENCE).ifPresent(this.health::add);
		}
	}

	private boolean submit(int pid, String path) {
		UUID id = UUID.randomUUID();
		await().atMost(Duration.ofMinutes(3)).until(() -> send(pid, path, id) || send(pid % 3 + 1, path, id));
		return this.answers.get(id);
	}

	private boolean send(int pid, String path, UUID id) {
		Optional<String> answer = this.nodes.apply(pid).tryPost(path + "&id=" + id, PATIENCE);
		answer.ifPresent((accepted) -> {
			this.answers.put(id, Boolean.valueOf(accepted));
			this.answered.incrementAndGet(pid);
		});
		return answer.isPresent();
	}

	/** Waits until a node has answered many further requests. */
	void awaitAnswersOf(int pid) {
		int goal = this.answered.get(pid) + A_GOOD_DEAL;
		await().atMost(Duration.ofMinutes(3)).until(() -> this.answered.get(pid) >= goal);
	}

	/** Returns whether each request was accepted, by its ID. */
	Map<UUID, Boolean> answers() {
		return Map.copyOf(this.answers);
	}

	/** Returns the stock that follows from the answers. */
	long stock() {
		return this.stock.get();
	}

	/** Returns all that the nodes have said about their tables between the requests. */
	Set<String> health() {
		return Set.copyOf(this.health);
	}

	@Override
	public void close() {
		this.closed = true;
		this.clients.forEach(CompletableFuture::join);
	}

}
