package io.omnipaxos.released;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.omnipaxos.released.WorkNode.Payment;
import io.omnipaxos.test.FreePorts;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Workflows in a cluster of the previous release and this one, over HTTP and with files.
 * Each release continues what the other has begun.
 */
@Tag("full")
@NeedsPreviousRelease
class MixedWorkflowsTests {

	private static final Payment APPROVAL = new Payment("x", 5L, Set.of("a", "b", "c"));

	private final List<Integer> ports = FreePorts.take(3);

	private final Map<Integer, WorkNode> nodes = new TreeMap<>();

	/** The steps that have run, each after its release. */
	private final Queue<String> effects = new ConcurrentLinkedQueue<>();

	private final Set<String> failsOnce = ConcurrentHashMap.newKeySet();

	/** The steps of the previous release wait for it. */
	private volatile CompletableFuture<Void> oldService = CompletableFuture.allOf();

	private final PreviousRelease previous;

	@TempDir
	private Path directory;

	MixedWorkflowsTests() throws IOException {
		this.previous = new PreviousRelease("(?!released\\.WorkNode\\b)");
	}

	@AfterEach
	void stop() throws IOException {
		this.oldService.complete(null);
		this.nodes.values().parallelStream().forEach((node) -> node.runWorkflows(false));
		for (WorkNode node : this.nodes.values()) {
			node.close();
		}
		this.previous.close();
	}

	@Test
	void workflowsContinueWhileAClusterIsUpgradedTakenBackAndUpgradedAgain() throws IOException {
		WorkNode old = start(0, false);
		WorkNode bystander = start(WorkNode.BYSTANDER, false);
		start(2, false);
		bystander.runWorkflows(true);
		call(() -> bystander.start("joined", "echo"));
		await(bystander, "joined", "DONE");
		old.runWorkflows(true);
		begin("a", old);
		assertThat(call(() -> old.answer("a-waits", "early", APPROVAL))).isTrue();
		call(this.nodes.get(2)::snapshot);

		WorkNode upgraded = start(2, true);
		assertThat(call(() -> upgraded.answer("a-waits", "early", APPROVAL))).as("a repetition").isTrue();
		handOver(old, upgraded);
		finish("a", old);
		begin("b", upgraded);
		begin("c", upgraded);
		failInBranches(upgraded, old);
		handOver(upgraded, old);
		finish("b", upgraded);
		retryBranches(old);

		upgraded.runWorkflows(true);
		call(() -> upgraded.start("trip", "trip"));
		await(old, "trip", "WAITING approval");
		call(upgraded::snapshot);
		finish("c", start(2, false));
		call(() -> old.answer("trip", "approval", APPROVAL));
		await(old, "trip", "DONE");

		for (int node : List.of(2, 0, WorkNode.BYSTANDER)) {
			start(node, true).runWorkflows(true);
		}
		assertThat(call(() -> this.nodes.get(0).result("trip"))).isEqualTo("trip/hotel unchanged x");
		WorkNode rolledBack = start(2, false);
		assertThat(call(() -> rolledBack.result("trip"))).isEqualTo("trip/hotel unchanged x");
		checkEffects();
	}

	@Test
	void aNewWorkerSharesTheBacklogOfAnOldOne() throws IOException {
		this.oldService = new CompletableFuture<>();
		WorkNode old = start(0, false);
		start(WorkNode.BYSTANDER, false);
		WorkNode upgraded = start(2, true);
		old.runWorkflows(true);
		List<String> jobs = new ArrayList<>();
		for (int number = 0; number < 120; number++) {
			String method = (number % 2 == 0) ? "print" : "bill";
			String id = method + number;
			call(() -> old.start(id, method));
			jobs.add(id);
		}
		await(old, "print0", "RUNNING");

		upgraded.runWorkflows(true);
		patiently().until(() -> this.effects.contains("today print118"));
		this.oldService.complete(null);

		jobs.forEach((id) -> await(old, id, "DONE"));
		assertThat(this.effects).anyMatch((effect) -> effect.startsWith("previous"))
			.map((effect) -> effect.substring(effect.indexOf(' ') + 1))
			.containsExactlyInAnyOrderElementsOf(jobs);
	}

	/** Each step has run once, in the release that had its workflow. */
	private void checkEffects() {
		List<String> expected = new ArrayList<>(steps("a", "previous", "today"));
		expected.addAll(steps("b", "today", "previous"));
		expected.addAll(steps("c", "today", "previous"));
		expected.addAll(List.of("previous branches pay", "previous saga refund"));
		assertThat(this.effects).containsExactlyInAnyOrderElementsOf(expected);
	}

	/** Starts a node, after stopping the one that it replaces. */
	private WorkNode start(int index, boolean today) throws IOException {
		try (WorkNode before = this.nodes.remove(index)) {
			if (before != null) {
				before.runWorkflows(false);
			}
		}
		Consumer<String> steps = (step) -> {
			if (!today) {
				this.oldService.join();
			}
			if (this.failsOnce.remove(step)) {
				throw new IllegalStateException("Out of stock");
			}
			this.effects.add((today ? "today " : "previous ") + step);
		};
		WorkNode node = today ? new WorkNodeOfARelease(index, this.ports, this.directory, true, steps)
				: (WorkNode) this.previous.create(WorkNodeOfARelease.class, index, this.ports, this.directory, false,
						steps);
		this.nodes.put(index, node);
		return node;
	}

	private static void handOver(WorkNode from, WorkNode to) {
		from.runWorkflows(false);
		to.runWorkflows(true);
	}

	private void begin(String batch, WorkNode caller) {
		this.failsOnce.add(batch + "-fails pack pen");
		List.of("-waits", "-fails", "-undone").forEach((name) -> call(() -> caller.start(batch + name, "order")));
		await(caller, batch + "-waits", "WAITING approval");
		await(caller, batch + "-undone", "WAITING approval");
		await(caller, batch + "-fails", "FAILED");
		call(() -> caller.start(batch + "-race", "race"));
		await(caller, batch + "-race", "WAITING");
	}

	private void failInBranches(WorkNode runner, WorkNode observer) {
		this.failsOnce.addAll(List.of("branches pay", "saga pay", "saga refund"));
		List.of("branches", "saga").forEach((id) -> call(() -> runner.start(id, id)));
		await(observer, "branches", "STUCK");
		await(observer, "saga", "The step 'refund' failed");
	}

	private static void retryBranches(WorkNode caller) {
		List.of("branches", "saga").forEach((id) -> call(() -> caller.retry(id)));
		call(() -> caller.answer("branches", "approval", APPROVAL));
		await(caller, "branches", "DONE");
		await(caller, "saga", "CANCELLED");
	}

	private static void finish(String batch, WorkNode caller) {
		call(() -> caller.cancel(batch + "-undone"));
		call(() -> caller.retry(batch + "-fails"));
		for (String id : List.of(batch + "-waits", batch + "-fails")) {
			call(() -> caller.answer(id, "approval", APPROVAL));
			await(caller, id, "DONE");
			assertThat(call(() -> caller.result(id))).isEqualTo(id + " 995");
		}
		await(caller, batch + "-undone", "CANCELLED");
		call(() -> caller.answer(batch + "-race", "approval", APPROVAL));
		assertThat(call(() -> caller.result(batch + "-race"))).isEqualTo("won by x");
	}

	/** Returns the steps of a batch that one release begins, and another finishes. */
	private static List<String> steps(String batch, String first, String second) {
		List<String> steps = new ArrayList<>();
		for (String step : List.of("waits pay", "waits pack book", "waits pack pen", "fails pay", "fails pack book",
				"undone pay", "undone pack book", "undone pack pen")) {
			steps.add("%s %s-%s".formatted(first, batch, step));
		}
		if (first.equals("today")) {
			List.of("waits", "fails").forEach((id) -> steps.add("today %s-%s check".formatted(batch, id)));
		}
		for (String step : List.of("waits ship", "fails pack pen", "fails ship", "undone refund")) {
			steps.add("%s %s-%s".formatted(second, batch, step));
		}
		return steps;
	}

	private static void await(WorkNode caller, String id, String status) {
		patiently().untilAsserted(() -> assertThat(call(() -> caller.status(id))).as(id).contains(status));
	}

	/** Repeats a call until it succeeds, as a leader may change at any time. */
	private static <R> R call(Supplier<CompletableFuture<R>> call) {
		AtomicReference<R> result = new AtomicReference<>();
		patiently()
			.untilAsserted(() -> result.set(assertThat(call.get()).succeedsWithin(Duration.ofSeconds(30)).actual()));
		return result.get();
	}

	/** A workflow may wait for a lease to end, and then for a pause of a minute. */
	private static ConditionFactory patiently() {
		// Other tests run in this JVM, and their threads may throw.
		return Awaitility.await()
			.dontCatchUncaughtExceptions()
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(50))
			.atMost(Duration.ofMinutes(5));
	}

}
