package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.node.ReplicatedLog;
import org.jspecify.annotations.Nullable;

/**
 * A random life of three nodes whose entries expire, amid cuts and crashes. In memory,
 * each crash empties its node. A client moves from node to node with its position. It has
 * to get each confirmed entry once and in order, unless it is told that the entry has
 * expired.
 */
final class RetentionLife {

	private static final int ROUNDS = 12;

	private final Platform platform;

	private final List<FixedNode> nodes = new ArrayList<>();

	private final NavigableMap<Long, String> confirmed = new TreeMap<>();

	private final Map<Long, String> received = new TreeMap<>();

	private final Set<Long> expired = new TreeSet<>();

	private String position = "";

	private long next;

	private int writes;

	RetentionLife(long seed, boolean onDisks) {
		this.platform = new Platform(seed);
		this.platform.network().route((from, to) -> true);
		ClusterConfig cluster = ClusterConfig.of(1, 1, 2, 3);
		cluster.nodes().forEach((pid) -> this.nodes.add(new FixedNode(this.platform, cluster, pid, onDisks, true)));
	}

	/** Returns what went wrong, or {@code null}. */
	@Nullable String live() {
		return this.platform.run(this::run, () -> this.nodes.stream().map(FixedNode::toString).toList());
	}

	List<String> chronicle() {
		return this.platform.chronicle();
	}

	private void run() {
		this.nodes.forEach((node) -> node.update(List.of(FixedNode.EVENTS)));
		settle();
		for (int round = 0; round < ROUNDS; round++) {
			FixedNode watched = this.platform.anyOf(this.nodes);
			FixedNode away = this.platform.anyOf(this.nodes);
			this.nodes.forEach((other) -> this.platform.network().cut(other.pid(), away.pid()));
			write();
			watch(watched);
			write();
			watched.losePower();
			this.platform.network().mend();
			write();
			watched.start();
			settle();
		}
		watch(this.platform.anyOf(this.nodes));
		this.platform.await("the client has the last entry", () -> this.next > this.confirmed.lastKey());
		this.confirmed
			.forEach((index, text) -> expect(text.equals(this.received.get(index)) || this.expired.contains(index),
					"The client lacks entry " + index));
		this.nodes.forEach(
				(node) -> expect(node.node().log(FixedNode.EVENTS).indexes().compacted() > 0, "No entry has expired"));
	}

	private void settle() {
		Platform.pass(Duration.ofSeconds(2));
		this.platform.await("all nodes vote",
				() -> this.nodes.stream().allMatch((node) -> node.votes() && node.votesIn(List.of(FixedNode.EVENTS))));
		for (FixedNode node : this.nodes) {
			ReplicatedLog<String> log = node.node().log(FixedNode.EVENTS);
			long compacted = log.indexes().compacted();
			this.platform.await("the last entries are retained",
					() -> compacted == 0 || log.indexes().decided() - compacted >= FixedNode.RETAINED);
		}
	}

	private void write() {
		for (int left = this.platform.random().nextInt(80); left > 0; left--) {
			String text = "event " + ++this.writes;
			this.platform.anyOf(this.nodes).work((node) -> {
				// A write that fails or never ends is not confirmed.
				var _ = node.log(FixedNode.EVENTS).append(text).thenAccept((where) -> {
					if (where.isIndexKnown()) {
						this.confirmed.put(where.index(), text);
					}
				});
			});
			Platform.pass(Duration.ofMillis(30));
		}
	}

	private void watch(FixedNode at) {
		at.work((node) -> {
			var _ = node.log(FixedNode.EVENTS)
				.watch(this.position, this::receive)
				.ended()
				.whenComplete((closed, failure) -> this.platform.fail("The watch has ended: " + failure));
		});
	}

	private void receive(LogEntry<String> entry, String after) {
		if (entry instanceof LogEntry.Decided<String> decided) {
			expect(decided.index() >= this.next, "The client gets an entry again: " + entry);
			this.received.put(decided.index(), decided.value());
			this.next = decided.index() + 1;
		}
		else {
			long first = ((LogEntry.Trimmed<String>) entry).index();
			expect(first > this.next, "The client has missed nothing before " + entry);
			LongStream.range(this.next, first).forEach(this.expired::add);
			this.next = first;
		}
		this.position = after;
	}

	private void expect(boolean holds, String otherwise) {
		if (!holds) {
			this.platform.fail(otherwise);
		}
	}

}
