package io.omnipaxos.work.internal.previous;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.state.Gate;
import io.omnipaxos.work.internal.state.RunCommand.Begin;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Throttle;

/**
 * A semaphore for each method with a rate, which has as many permits as the rate. All
 * nodes see the requests in the order of the log, so they agree on the holders without
 * comparing clocks. The permits are no part of the state, and travel in a {@link Begin}
 * that belongs to no turn, so a rate does not rule out a rollback. Thread-safe.
 */
public final class Permits {

	/** For so long after its call, a step keeps its permit. */
	public static final Duration KEPT = Duration.ofSeconds(1);

	/** So many runs may wait in addition to those that begin during a throttle. */
	static final int SURPLUS = 20;

	private static final String NAME = Names.internal("permit ");

	/** By the names of the methods. */
	private final Map<String, Line> lines = new HashMap<>();

	/** When each holder whose run is over was first noticed, in nanoseconds. */
	private Map<Holder, Long> over = Map.of();

	/** Applies a command that a {@link Holder} has made, and ignores all others. */
	public synchronized void receive(Begin command, WorkTable table) {
		if (command.turn() != Work.NONE || !command.name().startsWith(NAME)) {
			return;
		}
		Holder run = new Holder(command.id(), Long.parseLong(command.name().substring(NAME.length())));
		Work work = table.work(run.id(), run.turn());
		if (command.starts() == 0) {
			remove(run);
		}
		else if (work != null) {
			this.lines.computeIfAbsent(work.method, (first) -> new Line()).add(run);
		}
		grant(table);
	}

	/** Returns what completes when a run has its permit, if it has asked for one. */
	synchronized Optional<CompletableFuture<?>> find(Holder run) {
		return this.lines.values().stream().flatMap((line) -> line.find(run).stream()).findFirst();
	}

	/**
	 * Frees the permits that were not given back, as after a crash.
	 * @param now in nanoseconds
	 * @return whether any run has a permit, or waits for one
	 */
	synchronized boolean reclaim(WorkTable table, long now) {
		Map<Holder, Long> noticed = new HashMap<>();
		this.lines.values()
			.stream()
			.flatMap(Line::runs)
			.filter((run) -> table.work(run.id(), run.turn()) == null)
			.forEach((run) -> noticed.put(run, this.over.getOrDefault(run, now)));
		this.over = noticed;
		noticed.forEach((run, since) -> {
			if (now - since >= KEPT.toNanos()) {
				remove(run);
			}
		});
		grant(table);
		return !this.lines.isEmpty();
	}

	/**
	 * Returns the methods whose gates are too far ahead. A gate admits works as fast as
	 * permits return at best, so every delay would lengthen their line for good.
	 * @param unstarted how many runs of a method have no thread yet
	 */
	synchronized List<String> congested(WorkTable table, ToIntFunction<String> unstarted) {
		return this.lines.entrySet().stream().filter((line) -> {
			Gate gate = table.gates().get(line.getKey());
			int waiting = line.getValue().waiting.size();
			return gate != null && !gate.queue.isEmpty() && waiting > 0 && waiting + unstarted.applyAsInt(line.getKey())
					- SURPLUS > (long) Throttle.SECONDS * gate.perSecond;
		}).map(Map.Entry::getKey).toList();
	}

	private void remove(Holder run) {
		this.lines.values().removeIf((line) -> line.isEmptyWithout(run));
	}

	private void grant(WorkTable table) {
		this.lines.forEach((method, line) -> line
			.grant(Objects.requireNonNullElseGet(table.gates().get(method), Gate::new).perSecond));
	}

	/** A run, which needs one permit. */
	record Holder(String id, long turn) {

		Begin request() {
			return new Begin(this.id, Work.NONE, NAME + this.turn, 1);
		}

		Begin giveBack() {
			return new Begin(this.id, Work.NONE, NAME + this.turn, 0);
		}

	}

	/** The runs of one method. */
	private static final class Line {

		private final Set<Holder> holders = new HashSet<>();

		private final Map<Holder, CompletableFuture<Boolean>> waiting = new LinkedHashMap<>();

		void add(Holder run) {
			if (!this.holders.contains(run)) {
				this.waiting.putIfAbsent(run, new CompletableFuture<>());
			}
		}

		Optional<CompletableFuture<?>> find(Holder run) {
			return Optional.ofNullable(
					this.holders.contains(run) ? CompletableFuture.completedFuture(true) : this.waiting.get(run));
		}

		Stream<Holder> runs() {
			return Stream.concat(this.holders.stream(), this.waiting.keySet().stream());
		}

		/** Removes a run, and returns whether no other one is left. */
		boolean isEmptyWithout(Holder run) {
			this.holders.remove(run);
			this.waiting.remove(run);
			return this.holders.isEmpty() && this.waiting.isEmpty();
		}

		void grant(int permits) {
			Iterator<Map.Entry<Holder, CompletableFuture<Boolean>>> first = this.waiting.entrySet().iterator();
			while (first.hasNext() && (permits == 0 || this.holders.size() < permits)) {
				Map.Entry<Holder, CompletableFuture<Boolean>> next = first.next();
				this.holders.add(next.getKey());
				next.getValue().complete(true);
				first.remove();
			}
		}

	}

}
