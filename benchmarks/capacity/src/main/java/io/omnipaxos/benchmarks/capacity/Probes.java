package io.omnipaxos.benchmarks.capacity;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.Inspection.Selection;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** What a {@link TableRun} asks of an instance. Times are in nanoseconds. */
@RestController
record Probes(DurableWork work, JdbcClient jdbc, Shop shop) {

	private static final int SAMPLES = 100;

	/**
	 * So many exceed the share of their line, without which none would leave the heap.
	 */
	private static final int APPROVALS = (int) (Runtime.getRuntime().maxMemory() / 16 / (Shop.VALUE.length() + 1000));

	/** More would wait for a thread in a backlog, which another kind measures. */
	private static final int MAX_RUNNING = 1000;

	/** Less than the states take while workflows wait to leave a heap of 256 MB. */
	private static final long SETTLED_BYTES = 60 << 20;

	/** A refusal ends the benchmark. */
	@PostMapping("/start")
	void start(Kind kind, int from, int count) {
		all(from, count, (number) -> this.work.start(kind + "-" + number, method(kind), Shop.text(number)));
		CapacityRun.await("the workflows have run", () -> running() < MAX_RUNNING);
	}

	/** Steps before the sleep would only make a million take longer. */
	private static String method(Kind kind) {
		return (kind == Kind.SLEEPING) ? "idle" : kind.method();
	}

	private static void all(int from, int count, IntFunction<CompletableFuture<?>> call) {
		IntStream.range(from, from + count).mapToObj(call).toList().forEach(CompletableFuture::join);
	}

	@PostMapping("/settled")
	int settled() {
		return (running() == 0 && this.shop.size() < SETTLED_BYTES) ? 1 : 0;
	}

	/** Includes the queued ones, whose state in the table is "waiting". */
	private long running() {
		return inspection().methods()
			.join()
			.stream()
			.filter((row) -> !row.method().equals(Kind.BACKLOG.method()))
			.mapToLong((row) -> row.queued() + row.running())
			.sum();
	}

	private Inspection inspection() {
		return ((Inspection.Source) this.work).inspection();
	}

	@PostMapping("/await")
	void await(int from) {
		all(from, APPROVALS, (number) -> this.work.start("approval-" + number, Workflows::approval, Shop.text(number)));
	}

	/** Returns -1 if the heap had room for these workflows, so that they have no rows. */
	@PostMapping("/answer")
	long answer() {
		List<@Nullable String> ids = this.jdbc
			.sql("SELECT id FROM omnipaxos_workflow WHERE method = 'approval' AND state = 'WAITING'")
			.query(String.class)
			.list();
		if (ids.size() < SAMPLES) {
			return -1;
		}
		return median((sample) -> {
			String id = Objects.requireNonNull(ids.get(sample));
			Instant sent = Instant.now();
			this.work.answer(id, "approval", true).join();
			return Duration.between(sent, this.work.result(id, Instant.class).join()).toNanos();
		});
	}

	@PostMapping("/page")
	long page() {
		Inspection console = inspection();
		return median((sample) -> {
			long begun = System.nanoTime();
			CompletableFuture
				.allOf(this.work.count(), console.causes(10), console.ends(), console.methods(), console.schedules(),
						console.latest(Selection.ALL, 0, 50))
				.join();
			return System.nanoTime() - begun;
		});
	}

	private static long median(IntToLongFunction time) {
		return IntStream.range(0, SAMPLES).mapToLong(time).sorted().toArray()[SAMPLES / 2];
	}

	@PostMapping("/stored")
	long stored() {
		return this.jdbc.sql("SELECT pg_total_relation_size('omnipaxos_workflow')").query(Long.class).single();
	}

	@PostMapping("/known")
	int known(String id) {
		return this.work.status(id).join().isPresent() ? 1 : 0;
	}

	/** Counts the finished rows of a kind, and its workflows in progress. */
	@PostMapping("/count")
	long count(Kind kind) {
		return rows(method(kind), State.DONE) + inspection().methods()
			.join()
			.stream()
			.filter((row) -> row.method().equals(method(kind)))
			.mapToLong((row) -> row.queued() + row.running() + row.waiting())
			.sum();
	}

	private long rows(String method, State state) {
		return this.jdbc.sql("SELECT count(*) FROM omnipaxos_workflow WHERE method = ? AND state = ?")
			.params(method, state.name())
			.query(Long.class)
			.single();
	}

}
