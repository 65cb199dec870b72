package io.omnipaxos.work;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** What steps do outside of the cluster. Finds out what must not happen there. */
final class Ledger {

	final Queue<String> wrong = new ConcurrentLinkedQueue<>();

	final AtomicInteger calls = new AtomicInteger();

	private final AtomicInteger numbers = new AtomicInteger();

	/** The result that methods got from each step, by its key. */
	private final Map<String, Integer> results = new ConcurrentHashMap<>();

	/** The attempts of the step that is declined, for each work. */
	private final Map<Integer, AtomicInteger> attempts = new ConcurrentHashMap<>();

	/** When each node was last disturbed. */
	private final Map<Integer, Long> faults = new ConcurrentHashMap<>();

	/** The call that runs for each work. */
	private final Map<Integer, Call> running = new ConcurrentHashMap<>();

	void disturbed(int node) {
		this.faults.put(node, System.nanoTime());
	}

	/** Runs a step, and returns what no other call returns. */
	int call(int node, int work, String key) throws InterruptedException {
		this.calls.incrementAndGet();
		if (this.results.containsKey(key)) {
			this.wrong.add("A step of %s runs again on node %s, which had a result".formatted(work, node));
		}
		Call call = new Call(node, System.nanoTime());
		Call other = this.running.put(work, call);
		if (other != null && other.node != node && this.faults.getOrDefault(other.node, 0L) < other.begun) {
			this.wrong.add("%s runs on node %s, and also on %s".formatted(work, node, other.node));
		}
		TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(30));
		this.running.remove(work, call);
		return this.numbers.incrementAndGet();
	}

	/** A method has got a result. */
	int got(String key, int result) {
		Integer before = this.results.putIfAbsent(key, result);
		if (before != null && before != result) {
			this.wrong.add("A step had two results: %s and %s".formatted(before, result));
		}
		return result;
	}

	/** One step of a method. */
	int step(Steps steps, int node, int work, String name) {
		String key = work + " " + name;
		return got(key, steps.run(name, int.class, (any) -> call(node, work, key)));
	}

	/** A step that fails twice, and then for good. */
	void declined(Steps steps, int work) {
		AtomicInteger attempts = this.attempts.computeIfAbsent(work, (first) -> new AtomicInteger());
		try {
			steps.pauses(Duration.ofMillis(1), Duration.ofMillis(5))
				.failOn(SecurityException.class)
				.run("declined", (key) -> {
					throw (attempts.incrementAndGet() < 3) ? new IOException("No answer")
							: new SecurityException("Declined");
				});
		}
		catch (StepFailedException ex) {
			if (!ex.isCausedBy(SecurityException.class)) {
				this.wrong.add("A step of %s has failed with %s".formatted(work, ex));
			}
		}
	}

	List<String> findings() {
		return List.copyOf(this.wrong);
	}

	private record Call(int node, long begun) {
	}

}
