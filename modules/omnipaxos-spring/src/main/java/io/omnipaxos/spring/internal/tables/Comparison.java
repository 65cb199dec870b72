package io.omnipaxos.spring.internal.tables;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * The result of a round, which every node that took part receives.
 *
 * @param nodes nodes whose tables were read
 * @param absent why the others were left out, by node
 * @param majority nodes that agree on all tables of all projections, if they include a
 * majority of the voters, and at least two. Otherwise, it is empty
 * @param snapshots the oldest {@linkplain Digests#snapshot() snapshot} in that majority,
 * by projection
 * @param differences the tables that are not equal on all nodes
 */
public record Comparison(Set<Long> nodes, Map<Long, String> absent, Set<Long> majority, Map<String, Long> snapshots,
		List<Difference> differences) {

	/**
	 * Counts the votes.
	 * @param digests by node, and then by projection
	 */
	static Comparison of(Set<Long> voters, Map<Long, Map<String, Digests>> digests, Map<Long, String> absent) {
		Set<Long> majority = agreeing(voters, digests,
				(all) -> new TreeMap<>(all).values().stream().map(Digests::tables).toList());
		Map<String, Long> snapshots = new TreeMap<>();
		digests.forEach((node, all) -> {
			if (majority.contains(node)) {
				all.forEach((projection, one) -> snapshots.merge(projection, one.snapshot(), Math::min));
			}
		});
		List<Difference> differences = new ArrayList<>();
		digests.values().stream().findFirst().orElse(Map.of()).forEach((projection, any) -> {
			for (String table : any.tables().keySet()) {
				Function<Map<String, Digests>, Object> rows = (all) -> Objects
					.requireNonNull(Objects.requireNonNull(all.get(projection)).tables().get(table));
				if (digests.values().stream().map(rows).distinct().count() > 1) {
					Set<Long> others = new TreeSet<>(digests.keySet());
					others.removeAll(agreeing(voters, digests, rows));
					differences.add(new Difference(projection, table, any.index(), others));
				}
			}
		});
		return new Comparison(Set.copyOf(digests.keySet()), Map.copyOf(absent), majority, snapshots, differences);
	}

	private static Set<Long> agreeing(Set<Long> voters, Map<Long, Map<String, Digests>> digests,
			Function<Map<String, Digests>, Object> part) {
		Map<Object, Set<Long>> groups = new HashMap<>();
		digests.forEach((node, all) -> groups.computeIfAbsent(part.apply(all), (key) -> new TreeSet<>()).add(node));
		return groups.values()
			.stream()
			.filter((group) -> group.stream().filter(voters::contains).count() > Math.max(voters.size() / 2, 1))
			.findFirst()
			.orElse(Set.of());
	}

	/** Returns whether no node is left out, and none differs. */
	boolean isSettled() {
		return this.absent.isEmpty() && this.differences.isEmpty();
	}

	public List<Difference> differencesOf(String projection) {
		return this.differences.stream().filter((one) -> one.projection().equals(projection)).toList();
	}

	/** Returns sentences for an operator, without the last full stop. */
	String describe(LongFunction<String> names) {
		StringJoiner text = new StringJoiner(". ");
		if (this.nodes.size() < 2) {
			text.add("There are no two nodes whose tables can be compared");
		}
		else if (this.differences.isEmpty()) {
			text.add("The tables are equal on " + list(this.nodes, names));
		}
		this.differences.forEach((one) -> text.add(one.describe(names)));
		new TreeMap<>(this.absent).forEach(
				(node, reason) -> text.add("Node %s is left out, because %s".formatted(names.apply(node), reason)));
		return text.toString();
	}

	private static String list(Set<Long> nodes, LongFunction<String> names) {
		return nodes.stream()
			.sorted()
			.map(names::apply)
			.collect(Collectors.joining(", ", (nodes.size() == 1) ? "node " : "nodes ", ""));
	}

	/**
	 * A table that is not equal on all nodes.
	 *
	 * @param nodes nodes that have other rows in it than a majority, or all if there is
	 * none
	 */
	public record Difference(String projection, String table, long index, Set<Long> nodes) {

		public String describe(LongFunction<String> names) {
			return "The table %s of the projection %s differs on %s at index %s".formatted(this.table, this.projection,
					list(this.nodes, names), this.index);
		}

	}

}
