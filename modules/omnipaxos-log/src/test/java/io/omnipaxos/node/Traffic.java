package io.omnipaxos.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.LogEntry;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Callers of a node that append and read continuously, and check every answer, however
 * late it arrives.
 */
final class Traffic implements AutoCloseable {

	private static final Executor SOON = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS);

	private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

	private final String name;

	private final ReplicatedLog<String> log;

	/** Length of the log that a caller on any node knows to be decided. */
	private final AtomicLong known;

	private final Queue<Written> written = new ConcurrentLinkedQueue<>();

	private final CompletableFuture<Void> writes;

	private final CompletableFuture<Void> reads;

	private volatile boolean ending;

	/**
	 * Starts the callers.
	 * @param name unique name of the callers
	 * @param log log of their node
	 * @param known object that all callers on all nodes share
	 */
	Traffic(String name, ReplicatedLog<String> log, AtomicLong known) {
		this.name = name;
		this.log = log;
		this.known = known;
		this.writes = write(0);
		this.reads = read();
	}

	private CompletableFuture<Void> write(int number) {
		String text = this.name + " " + number;
		return this.log.append(text).thenAccept((where) -> {
			this.written.add(new Written(text, where.index()));
			this.known.accumulateAndGet(where.index() + 1, Math::max);
		}).thenComposeAsync((done) -> this.ending ? DONE : write(number + 1), SOON);
	}

	private CompletableFuture<Void> read() {
		long before = this.known.get();
		return this.log.readBarrier()
			.thenAccept((length) -> assertThat(length).isGreaterThanOrEqualTo(before))
			.thenComposeAsync((done) -> this.ending ? DONE : read(), SOON);
	}

	/** Returns how many appends were answered so far. */
	int answered() {
		return this.written.size();
	}

	/** Lets the callers finish their current calls, all of which must succeed. */
	@Override
	public void close() {
		this.ending = true;
		TestCluster.resultOf(this.writes);
		TestCluster.resultOf(this.reads);
	}

	/** Every append has the index of its answer, once, and in the order of its node. */
	void assertDecidedIn(ReplicatedLog<String> any) {
		List<Written> decided = new ArrayList<>();
		for (LogEntry<String> entry : any.readDecidedSuffix(0).orElseThrow()) {
			if (entry instanceof LogEntry.Decided<String> value && value.value().startsWith(this.name + " ")) {
				decided.add(new Written(value.value(), value.index()));
			}
		}
		assertThat(decided).isNotEmpty().containsExactlyElementsOf(this.written);
	}

	private record Written(String text, long index) {
	}

}
