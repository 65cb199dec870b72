package io.omnipaxos.spring.internal.tables;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.spring.internal.tables.Request.Reply;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.Backoff;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Begins a round after the start, after a rebuild, regularly, and on request. Any node
 * may do so, and its round counts for all that take part. Thread-safe.
 */
final class Coordinator {

	private static final Logger logger = LoggerFactory.getLogger(Coordinator.class);

	private static final JsonMapper JSON = JsonMapper.shared();

	private static final Duration FIRST_RETRY = Duration.ofSeconds(2);

	private final OmniPaxosNode node;

	private final List<ComparedProjection> projections;

	private final Participant participant;

	private final Backoff pauses;

	private final Queue<CompletableFuture<Comparison>> requests = new ConcurrentLinkedQueue<>();

	private final Thread thread = DaemonThread.detached("omnipaxos-tables").newThread(this::run);

	private volatile boolean stopped;

	private volatile long comparedAt = System.nanoTime();

	private long pausedAt = System.nanoTime();

	private Duration pause = Duration.ZERO;

	/** The pause after the next round that is not settled. */
	private Duration retry;

	Coordinator(OmniPaxosNode node, List<ComparedProjection> projections, Duration interval) {
		this.node = node;
		this.projections = projections;
		this.participant = new Participant(projections, this::accept);
		this.pauses = new Backoff(Collections.min(List.of(FIRST_RETRY, interval)), interval);
		this.retry = this.pauses.first();
	}

	void start() {
		this.node.exchange()
			.answer(Request.TOPIC, (from, question) -> this.participant.answer(JSON.readValue(question, Request.class))
				.thenApply(JSON::writeValueAsBytes));
		this.thread.start();
	}

	/** Interrupts no thread, because that would close the file of H2. */
	void stop() {
		this.stopped = true;
		this.participant.leave();
		LockSupport.unpark(this.thread);
	}

	/** Returns the result of a round that begins after this call. */
	CompletableFuture<Comparison> compare() {
		CompletableFuture<Comparison> result = new CompletableFuture<>();
		this.requests.add(result);
		LockSupport.unpark(this.thread);
		return result;
	}

	/** Returns the time since the last comparison with all voters, or since the start. */
	Duration age() {
		return Duration.ofNanos(System.nanoTime() - this.comparedAt);
	}

	private void run() {
		while (!this.stopped) {
			// The pause is random, so that two coordinators don't collide again.
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ThreadLocalRandom.current().nextInt(50, 400)));
			try {
				step();
			}
			// Otherwise, one full heap would end all comparisons.
			catch (RuntimeException | Error ex) {
				logger.warn("The tables could not be compared, which is tried again", ex);
				LockSupport.parkNanos(FIRST_RETRY.toNanos());
			}
		}
		this.requests.forEach((request) -> request.completeExceptionally(new IllegalStateException("This node stops")));
	}

	private void step() {
		this.projections.forEach(ComparedProjection::lookForOthers);
		if (this.projections.stream().anyMatch(ComparedProjection::finishRebuild)) {
			pause(Duration.ZERO, this.pauses.first());
		}
		int waiting = this.requests.size();
		if (waiting == 0 && (!isDue() || this.participant.obstacle().isPresent())) {
			return;
		}
		Set<Long> voters = this.node.configuration().nodes().stream().map(NodeId::value).collect(Collectors.toSet());
		Comparison result = new Round(self(), voters, this::ask)
			.run(this.projections.stream().map(ComparedProjection::name).toList());
		if (result != null) {
			// The caller of a long comparison may have left.
			if ((!result.absent().isEmpty() || waiting > 0) && !this.stopped) {
				logger.info("{}", LogLines.escape(describe(result)));
			}
			if (!result.isSettled()) {
				retryLater();
			}
			for (int i = 0; i < waiting; i++) {
				this.requests.remove().complete(result);
			}
		}
	}

	String describe(Comparison result) {
		return result.describe((pid) -> this.node.nameOf(new NodeId(pid)));
	}

	private CompletableFuture<Reply> ask(long pid, Request request, Duration patience) {
		if (pid == self()) {
			return this.participant.answer(request).orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS);
		}
		return this.node.exchange()
			.ask(new NodeId(pid), Request.TOPIC, JSON.writeValueAsBytes(request), patience)
			.thenApply((answer) -> JSON.readValue(answer, Reply.class));
	}

	private void accept(Comparison result) {
		if (result.absent().isEmpty()) {
			this.comparedAt = System.nanoTime();
		}
		if (result.isSettled()) {
			pause(this.pauses.longest(), this.pauses.first());
		}
		this.projections.forEach((projection) -> projection.accept(result, self()));
	}

	private synchronized void retryLater() {
		pause(this.retry, this.pauses.after(this.retry));
	}

	private synchronized void pause(Duration time, Duration nextRetry) {
		this.pausedAt = System.nanoTime();
		this.pause = time;
		this.retry = nextRetry;
	}

	private synchronized boolean isDue() {
		return Duration.ofNanos(System.nanoTime() - this.pausedAt).compareTo(this.pause) >= 0;
	}

	private long self() {
		return this.node.config().server().pid().value();
	}

}
