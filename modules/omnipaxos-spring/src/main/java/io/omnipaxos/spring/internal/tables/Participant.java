package io.omnipaxos.spring.internal.tables;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.omnipaxos.spring.internal.tables.Request.Reply;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of this node in the rounds of any coordinator, one round at a time.
 * Thread-safe.
 */
final class Participant {

	private static final Logger logger = LoggerFactory.getLogger(Participant.class);

	/** After this silence, the coordinator counts as lost. */
	private static final Duration LEASE = Duration.ofSeconds(10);

	/** After this time, the coordinator is told to ask again, which renews the leases. */
	private static final long POLL_MILLIS = 1000;

	private final List<ComparedProjection> projections;

	private final Consumer<Comparison> results;

	private volatile @Nullable Session session;

	Participant(List<ComparedProjection> projections, Consumer<Comparison> results) {
		this.projections = projections;
		this.results = results;
	}

	/** Returns why this node can't join a round at the moment. */
	Optional<String> obstacle() {
		return this.projections.stream().flatMap((one) -> Stream.ofNullable(one.obstacle())).findFirst();
	}

	/** Never blocks, because all questions of peers share a thread. */
	synchronized CompletableFuture<Reply> answer(Request request) {
		Session current = this.session;
		if (current != null && current.isAlive()) {
			boolean same = current.round == request.round();
			if (request.step() == Request.Step.JOIN) {
				return CompletableFuture.completedFuture(same ? Reply.TWICE : Reply.BUSY);
			}
			if (same) {
				return current.take(request);
			}
		}
		Optional<String> refusal = (request.step() == Request.Step.JOIN) ? obstacle()
				: Optional.of("it has left the comparison");
		if (refusal.isPresent()) {
			return CompletableFuture.completedFuture(Reply.refusing(refusal.get()));
		}
		Session joined = new Session(request.round());
		this.session = joined;
		return joined.take(request);
	}

	/** Leaves the current round, whose result is then ignored. */
	synchronized void leave() {
		this.session = null;
		this.projections.forEach(ComparedProjection::release);
	}

	private ComparedProjection named(String name) {
		return this.projections.stream().filter((one) -> one.name().equals(name)).findFirst().orElseThrow();
	}

	private Reply schema() {
		String all = this.projections.stream().map(ComparedProjection::schema).sorted().toList().toString();
		return Reply.of(UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits());
	}

	private CompletableFuture<Reply> end(@Nullable Comparison result) {
		leave();
		return inBackground(() -> {
			if (result != null) {
				this.results.accept(result);
			}
			return Reply.of(0);
		});
	}

	private static CompletableFuture<Reply> inBackground(Supplier<Reply> work) {
		return CompletableFuture.supplyAsync(work, DaemonThread::run).exceptionally((failure) -> {
			if (failure.getCause() instanceof IllegalStateException refusal) {
				return Reply.refusing(String.valueOf(refusal.getMessage()));
			}
			logger.warn("A comparison of the tables has failed", failure);
			return Reply.refusing("of an error, which it has logged");
		});
	}

	private final class Session {

		private final long round;

		private final Map<String, CompletableFuture<Reply>> scans = new HashMap<>();

		private volatile long renewedAt = System.nanoTime();

		Session(long round) {
			this.round = round;
		}

		boolean isAlive() {
			return equals(Participant.this.session) && System.nanoTime() - this.renewedAt < LEASE.toNanos();
		}

		CompletableFuture<Reply> take(Request request) {
			this.renewedAt = System.nanoTime();
			return switch (request.step()) {
				case JOIN -> inBackground(Participant.this::schema);
				case HOLD -> CompletableFuture.completedFuture(Reply.of(named(request.projection()).hold()));
				case DIGEST -> scan(named(request.projection()), request.index());
				case END -> end(request.result());
			};
		}

		private CompletableFuture<Reply> scan(ComparedProjection projection, long index) {
			return this.scans
				.computeIfAbsent(projection.name(),
						(name) -> inBackground(() -> Reply.of(projection.digest(index, this::isAlive))))
				.copy()
				.completeOnTimeout(Reply.BUSY, POLL_MILLIS, TimeUnit.MILLISECONDS);
		}

	}

}
