package io.omnipaxos.spring.internal.tables;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import io.omnipaxos.spring.internal.tables.Request.Reply;
import io.omnipaxos.spring.internal.tables.Request.Step;
import org.jspecify.annotations.Nullable;

/**
 * One comparison, as its coordinator runs it. No entry of the log marks its index.
 * Instead, each node holds a projection at the end of its log, and all then advance to
 * the highest of these indexes. Only nodes that have just answered are asked to hold, so
 * that a silent one delays no query. For one thread.
 */
final class Round {

	private static final Duration PATIENCE = Duration.ofSeconds(3);

	/** Shorter than a projection waits. */
	private static final Duration PATIENCE_WHILE_HELD = Duration.ofMillis(500);

	private static final Reply SILENCE = Reply
		.refusing("it has not answered. It may be down, or its release may name no tables");

	private final long id = ThreadLocalRandom.current().nextLong();

	private final long self;

	private final Set<Long> voters;

	private final Network network;

	/**
	 * The nodes that still take part, this one first, with their digests by projection.
	 */
	private final Map<Long, Map<String, Digests>> present = new LinkedHashMap<>();

	private final Map<Long, String> absent = new TreeMap<>();

	Round(long self, Set<Long> voters, Network network) {
		this.self = self;
		this.voters = voters;
		this.network = network;
		Stream.concat(Stream.of(self), voters.stream()).forEach((node) -> this.present.put(node, new TreeMap<>()));
	}

	/** Returns the result, or {@code null} if a node is in another round. */
	@Nullable Comparison run(List<String> projections) {
		if (!join()) {
			send(new Request(Step.END, this.id, "", 0, null), PATIENCE);
			return null;
		}
		projections.forEach(this::digest);
		Comparison result = Comparison.of(this.voters, this.present, this.absent);
		ask(new Request(Step.END, this.id, "", 0, result), PATIENCE);
		return result;
	}

	private boolean join() {
		Map<Long, CompletableFuture<Reply>> asked = send(new Request(Step.JOIN, this.id, "", 0, null), PATIENCE);
		// Two coordinators that both waited for a silent node would collide again and
		// again.
		CompletableFuture<Void> busy = new CompletableFuture<>();
		CompletableFuture<?>[] answers = asked.values()
			.stream()
			.map((answer) -> answer.thenApply((reply) -> reply.busy() && busy.complete(null)))
			.toArray(CompletableFuture<?>[]::new);
		CompletableFuture.anyOf(busy, CompletableFuture.allOf(answers)).join();
		if (busy.isDone()) {
			return false;
		}
		Map<Long, Reply> replies = await(asked);
		// A node with further projections would take them for compared.
		Reply own = replies.get(this.self);
		replies.forEach((node, reply) -> {
			if (own == null) {
				dismiss(node, "the node that compares is left out");
			}
			else if (reply.number() != own.number()) {
				dismiss(node, "it has other projections, versions, columns or migrations");
			}
		});
		return true;
	}

	private void digest(String projection) {
		if (this.present.size() < 2) {
			return;
		}
		long index = ask(new Request(Step.HOLD, this.id, projection, 0, null), PATIENCE_WHILE_HELD).values()
			.stream()
			.mapToLong(Reply::number)
			.max()
			.orElse(0);
		Map<Long, Reply> replies;
		do {
			replies = ask(new Request(Step.DIGEST, this.id, projection, index, null), PATIENCE);
		}
		while (replies.values().stream().anyMatch(Reply::busy));
		replies.forEach((node, reply) -> Objects.requireNonNull(this.present.get(node))
			.put(projection, Objects.requireNonNull(reply.digests())));
	}

	private Map<Long, Reply> ask(Request request, Duration patience) {
		return await(send(request, patience));
	}

	private Map<Long, CompletableFuture<Reply>> send(Request request, Duration patience) {
		Map<Long, CompletableFuture<Reply>> asked = new TreeMap<>();
		this.present.keySet()
			.forEach((node) -> asked.put(node,
					this.network.ask(node, request, patience).exceptionally((failure) -> SILENCE)));
		return asked;
	}

	/** Returns the replies of the nodes that stay in the round. */
	private Map<Long, Reply> await(Map<Long, CompletableFuture<Reply>> asked) {
		Map<Long, Reply> replies = new TreeMap<>();
		asked.forEach((node, answer) -> {
			Reply reply = answer.join();
			String refusal = reply.refusal();
			if (reply.equals(Reply.TWICE)) {
				this.present.remove(node);
			}
			else if (refusal != null) {
				dismiss(node, refusal);
			}
			else {
				replies.put(node, reply);
			}
		});
		return replies;
	}

	@SuppressWarnings("FutureReturnValueIgnored") // If the request is lost, the lease
													// ends.
	private void dismiss(long node, String reason) {
		this.present.remove(node);
		this.absent.put(node, reason);
		this.network.ask(node, new Request(Step.END, this.id, "", 0, null), PATIENCE);
	}

	/** Reaches the participants, including that of this node. */
	@FunctionalInterface
	interface Network {

		CompletableFuture<Reply> ask(long node, Request request, Duration patience);

	}

}
