package io.omnipaxos.boot.test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.omnipaxos.spring.internal.tables.ComparedProjection;
import io.omnipaxos.spring.internal.tables.NodeTables;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Compares the named tables of idle nodes with each other, and with a rebuild. */
record TableAssertion(SortedMap<Long, NodeTables> nodes, Duration patience) {

	void check() {
		long first = this.nodes.firstKey();
		NodeTables tables = Objects.requireNonNull(this.nodes.get(first));
		if (tables.projections().isEmpty()) {
			throw new AssertionError("No projection names its tables. Set 'tables' in @Projection");
		}
		Map<String, Long> before = digests(tables);
		this.nodes.forEach(
				(pid, other) -> compare(before, digests(other), "between the nodes %s and %s".formatted(first, pid)));
		tables.projections().forEach(this::rebuild);
		compare(before, digests(tables), "after node %s has built them again".formatted(first));
	}

	private void rebuild(ComparedProjection projection) {
		try {
			projection.rebuild().orTimeout(this.patience.toMillis(), TimeUnit.MILLISECONDS).join();
		}
		catch (IllegalStateException | CompletionException ex) {
			throw failure("built again", projection, ex);
		}
	}

	private Map<String, Long> digests(NodeTables tables) {
		Map<String, Long> digests = new TreeMap<>();
		for (ComparedProjection projection : tables.projections()) {
			try {
				Awaitility.await().atMost(this.patience).until(() -> projection.obstacle() == null);
				projection.digest(projection.hold(), () -> true)
					.tables()
					.forEach((table, digest) -> digests.put(table + " of " + projection.name(), digest));
			}
			catch (IllegalStateException | ConditionTimeoutException ex) {
				throw failure("compared", projection, ex);
			}
		}
		return digests;
	}

	private static AssertionError failure(String action, ComparedProjection projection, RuntimeException cause) {
		String reason = projection.log()
			.subscriptions()
			.stream()
			.filter((status) -> status.name().equals(projection.name()))
			.flatMap((status) -> Stream.ofNullable(status.reason()))
			.findFirst()
			.orElse(String.valueOf(cause.getMessage()));
		return new AssertionError("The tables of %s can't be %s: %s".formatted(projection.name(), action, reason),
				cause);
	}

	private static void compare(Map<String, Long> expected, Map<String, Long> actual, String when) {
		List<String> different = expected.keySet()
			.stream()
			.filter((table) -> !Objects.equals(expected.get(table), actual.get(table)))
			.toList();
		if (!different.isEmpty()) {
			throw new AssertionError(
					("The tables %s differ %s. Look for generated IDs, clocks, random values, rows that"
							+ " a migration or other code has written, and rows that @StartOver keeps or loses")
						.formatted(different, when));
		}
	}

}
