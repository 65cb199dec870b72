package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;
import org.jspecify.annotations.Nullable;

/**
 * A random life of three or five nodes with fixed IDs, which restart in memory, or from
 * older copies of their disks. After each act, all of them have to vote again without an
 * operator, and to have each confirmed write at its index.
 */
final class ForgetfulLife {

	static final String LOSS = "A confirmed write is lost";

	/** Until a decided index is on the disk, and the peers have been told. */
	private static final Duration TELLING = Duration.ofSeconds(2);

	private final Platform platform;

	private final boolean onDisks;

	private final List<FixedNode> nodes = new ArrayList<>();

	private final List<Write> confirmed = new ArrayList<>();

	private int writes;

	ForgetfulLife(long seed, boolean onDisks, boolean guarded) {
		this.platform = new Platform(seed);
		this.platform.network().route((from, to) -> true);
		this.onDisks = onDisks;
		ClusterConfig cluster = ClusterConfig.of(1, LongStream.rangeClosed(1, (seed % 3 == 0) ? 5 : 3).toArray());
		cluster.nodes().forEach((pid) -> this.nodes.add(new FixedNode(this.platform, cluster, pid, onDisks, guarded)));
	}

	/** Returns what went wrong, or {@code null}. */
	@Nullable String live() {
		return this.platform.run(this::run, () -> this.nodes.stream().map(FixedNode::toString).toList());
	}

	List<String> chronicle() {
		return this.platform.chronicle();
	}

	private void run() {
		act("start", () -> this.nodes.forEach(FixedNode::start));
		act("next to laggards", this::forgetNextToLaggards);
		act("amid cuts", this::forgetAmidCuts);
		if (this.onDisks) {
			act("power cuts", this::cutPower);
			forgetWithoutWitness();
		}
		else {
			act("update and rollback", this::updateAndRollBack);
			act("most nodes", this::restartMost);
			act("amid cuts", this::forgetAmidCuts);
			act("all nodes", this::restartAll);
		}
	}

	private void act(String name, Runnable faults) {
		this.platform.happens("--- " + name);
		Collections.shuffle(this.nodes, new Random(this.platform.random().nextLong()));
		faults.run();
		settle();
	}

	private void settle() {
		this.platform.network().mend();
		Platform.pass(TELLING);
		this.platform.await("all nodes vote", () -> this.nodes.stream().allMatch(FixedNode::votes));
		this.nodes.forEach(this::confirm);
		for (Write write : List.copyOf(this.confirmed)) {
			for (FixedNode node : this.nodes) {
				ReplicatedLog<String> log = node.node().log(write.log());
				this.platform.await("all have " + write, () -> log.indexes().decided() > write.index());
				expect(log.read(write.index()).orElseThrow() instanceof LogEntry.Decided<String> entry
						&& entry.value().equals(write.text()), LOSS);
			}
		}
	}

	/** Without the rules, the first node and the laggards are a majority. */
	private void forgetNextToLaggards() {
		Runnable forget = olderCopy();
		writeWithoutLaggards();
		forget.run();
		cutOff(upToDate());
		first().start();
		writeFor(Duration.ofSeconds(6));
		if (this.platform.random().nextBoolean()) {
			first().losePower();
			first().start();
			writeFor(Duration.ofSeconds(3));
		}
	}

	private void forgetAmidCuts() {
		Runnable forget = olderCopy();
		for (int step = 0; step < 5; step++) {
			cutOff(this.nodes.stream().filter((node) -> this.platform.random().nextInt(4) == 0).toList());
			this.platform.network().slowDown(this.platform.upTo(1).dividedBy(10));
			writeFor(this.platform.upTo(2));
			if (step == 1 || (step > 1 && this.platform.random().nextInt(3) == 0)) {
				((step == 1) ? forget : (Runnable) first()::losePower).run();
				first().start();
			}
		}
	}

	private void cutPower() {
		Platform.pass(TELLING);
		ClusterConfig before = first().node().configuration();
		for (int cut = 0; cut < 5; cut++) {
			writeFor(this.platform.upTo(3));
			List<FixedNode> struck = this.nodes.stream()
				.filter((node) -> this.platform.random().nextBoolean())
				.toList();
			struck.forEach(FixedNode::losePower);
			struck.forEach(FixedNode::start);
		}
		settle();
		expect(first().node().configuration().equals(before) && first().node().lostWrites() == null, "A false alarm");
	}

	private void forgetWithoutWitness() {
		this.platform.happens("--- without a witness");
		Runnable forget = olderCopy();
		writeWithoutLaggards();
		this.nodes.forEach(FixedNode::losePower);
		forget.run();
		this.confirmed.clear();
		cutOff(upToDate());
		this.nodes.stream().filter((node) -> !upToDate().contains(node)).forEach(FixedNode::start);
		confirm(first());
		upToDate().forEach(FixedNode::start);
		Platform.pass(this.platform.upTo(2));
		this.platform.network().mend();
		for (FixedNode good : upToDate()) {
			this.platform.await("a node with the lost writes stops",
					() -> good.node().failure(FixedNode.LOGS.get(0).name()) instanceof LogDivergedException);
		}
		this.platform.await("the loss is reported", () -> first().node().lostWrites() != null);
		confirm(first());
	}

	private void updateAndRollBack() {
		rollOut(List.of(FixedNode.ADDED));
		this.nodes.forEach((node) -> confirm(node, FixedNode.ADDED));
		this.confirmed.removeIf((write) -> write.log().equals(FixedNode.ADDED));
		this.platform.await("all nodes vote in the added log",
				() -> this.nodes.stream().allMatch((node) -> node.votesIn(List.of(FixedNode.ADDED)) && node.votes()));
		rollOut(List.of());
	}

	private void rollOut(List<EntryType<String>> added) {
		for (FixedNode node : this.nodes) {
			expect(node.node().lostWrites() == null, "A false alarm");
			node.update(added);
			this.platform.await(node.pid() + " votes", node::votes);
		}
	}

	private void restartMost() {
		expect(first().node().lostWrites() == null, "A false alarm");
		List<FixedNode> most = this.nodes.subList(1 + this.platform.random().nextInt(this.nodes.size() / 2),
				this.nodes.size());
		most.forEach(FixedNode::losePower);
		for (FixedNode node : most) {
			writeFor(this.platform.upTo(2));
			node.start();
		}
		this.platform.await("the loss is reported", () -> first().node().lostWrites() != null);
	}

	private void restartAll() {
		this.nodes.forEach(FixedNode::losePower);
		this.confirmed.clear();
		this.nodes.forEach(FixedNode::start);
		settle();
		expect(first().node().configuration().configurationId() == 1, "A founder has abstained");
	}

	private Runnable olderCopy() {
		Runnable forget = first().snapshot();
		confirm(first());
		Platform.pass(TELLING);
		return forget;
	}

	private void writeWithoutLaggards() {
		cutOff(this.nodes.subList(this.nodes.size() / 2 + 1, this.nodes.size()));
		confirm(first());
		Platform.pass(TELLING);
	}

	private FixedNode first() {
		return this.nodes.get(0);
	}

	/** Returns the nodes that are a majority together with the first. */
	private List<FixedNode> upToDate() {
		return this.nodes.subList(1, this.nodes.size() / 2 + 1);
	}

	private void cutOff(List<FixedNode> side) {
		this.platform.happens("cut off: " + side.stream().map(FixedNode::pid).toList());
		this.platform.network().mend();
		for (FixedNode from : this.nodes) {
			this.nodes.stream()
				.filter((to) -> side.contains(from) != side.contains(to))
				.forEach((to) -> this.platform.network().cut(from.pid(), to.pid()));
		}
	}

	private void writeFor(Duration time) {
		for (long left = time.toMillis(); left > 0; left -= 150) {
			write(this.platform.anyOf(this.nodes), this.platform.anyOf(FixedNode.LOGS));
			Platform.pass(Duration.ofMillis(Math.min(left, 150)));
		}
	}

	private void confirm(FixedNode node) {
		confirm(node, FixedNode.LOGS.get(0));
	}

	private void confirm(FixedNode node, EntryType<String> log) {
		String text = write(node, log);
		this.platform.await(node.pid() + " confirms a write",
				() -> this.confirmed.stream().anyMatch((write) -> write.text().equals(text)));
	}

	private String write(FixedNode at, EntryType<String> log) {
		String text = "write " + ++this.writes;
		at.work((node) -> {
			// A write that fails or never ends is not confirmed.
			var _ = node.log(log).append(text).thenAccept((where) -> note(new Write(log, where.index(), text)));
		});
		return text;
	}

	private void note(Write write) {
		Stream<Write> earlier = this.confirmed.stream().filter((other) -> other.log().equals(write.log()));
		expect(earlier.noneMatch((other) -> other.index() == write.index()), LOSS);
		this.confirmed.add(write);
	}

	private void expect(boolean holds, String otherwise) {
		if (!holds) {
			this.platform.fail(otherwise);
		}
	}

	private record Write(EntryType<String> log, long index, String text) {
	}

}
