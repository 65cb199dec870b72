package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.internal.data.Turns;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import org.jspecify.annotations.Nullable;

/** What a node reports about itself, or about another node that has gone. */
public sealed interface WorkerCommand<R extends @Nullable Object> extends WorkCommand<R> {

	/** A node takes part. Answers its number. */
	@JsonTypeName("WorkCommand$Join")
	record Join(String lock, Set<String> methods) implements WorkerCommand<Long> {

		@Override
		public Long applyTo(WorkTable table, Applied at) {
			table.workers().put(at.index(), new Worker(this.lock, this.methods));
			table.reassign(List.copyOf(table.unassigned()), at);
			return at.index();
		}

	}

	/** Tells which methods of a node are jobs. Needs format level 8. */
	record Declare(Set<String> jobs, Set<String> workflows) implements WorkerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.jobs == null) {
				table.jobs = new TreeSet<>();
			}
			table.jobs.addAll(this.jobs);
			table.jobs.removeAll(this.workflows);
			table.admitAll(at);
			return null;
		}

		public boolean isKnownTo(WorkTable table) {
			Set<String> known = Objects.requireNonNullElse(table.jobs, Set.of());
			return known.containsAll(this.jobs) && this.workflows.stream().noneMatch(known::contains);
		}

	}

	/** Sets the limits of a method. Zero stands for none. */
	@JsonTypeName("NewerCommand$Limit")
	record Limit(String method, int atOnce, int perSecond) implements WorkerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Gate gate = table.gates().computeIfAbsent(this.method, (first) -> new Gate());
			table.workers()
				.values()
				.stream()
				.flatMap((worker) -> worker.works().stream())
				.filter((id) -> table.work(id).method.equals(this.method))
				.forEach(gate.running::add);
			gate.atOnce = this.atOnce;
			gate.perSecond = this.perSecond;
			table.admit(this.method, at);
			if (gate.isOpen()) {
				table.gates().remove(this.method);
			}
			return null;
		}

		public boolean isSetIn(WorkTable table) {
			Gate gate = table.gates().getOrDefault(this.method, new Gate());
			return gate.atOnce == this.atOnce && gate.perSecond == this.perSecond;
		}

	}

	/** A method with a rate admits no work for a moment. Only sent at format level 7. */
	record Throttle(String method) implements WorkerCommand<@Nullable Void> {

		/** A node repeats it about every second, which must leave no gap. */
		private static final int SECONDS = 2;

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Gate gate = table.gates().get(this.method);
			if (gate != null) {
				gate.count(this.method, gate.perSecond, Duration.ofSeconds(SECONDS), at);
			}
			return null;
		}

	}

	/**
	 * A node gets no more works.
	 *
	 * @param queued those that it has not begun, and that others get at once
	 */
	@JsonTypeName("WorkCommand$Close")
	record Close(long worker, Set<String> queued) implements WorkerCommand<@Nullable Void> {

		public Close {
			queued = Objects.requireNonNullElse(queued, Set.of());
		}

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Worker closing = table.workers().get(this.worker);
			if (closing != null) {
				table.workers().put(this.worker, new Worker(closing.lock(), Set.of(), closing.works()));
				this.queued.stream()
					.filter(closing.works()::contains)
					.sorted()
					.toList()
					.forEach((id) -> table.run(id, table.work(id), at));
			}
			if (table.queues != null) {
				// Works may have waited for this worker, after they failed at the other.
				table.admitAll(at);
			}
			return null;
		}

	}

	/** A node has stopped, or another one has got its lock. */
	@JsonTypeName("WorkCommand$Leave")
	record Leave(long worker) implements WorkerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Worker gone = table.workers().remove(this.worker);
			if (table.queues != null) {
				table.queues.forget(this.worker);
			}
			if (gone != null) {
				gone.works().forEach((id) -> table.work(id).interrupted());
				table.reassign(gone.works().stream().sorted().toList(), at);
			}
			return null;
		}

	}

	/**
	 * Sets the limit for each key of a method.
	 *
	 * @param path where its arguments have the key
	 * @param most zero stands for no limit
	 */
	record LimitKeys(String method, String path, int most) implements WorkerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			table.keyLimits.set(table, this, at);
			return null;
		}

	}

	/**
	 * A method has a schedule, unless that is known.
	 *
	 * @param since earlier turns don't count, in milliseconds
	 */
	record Plan(String method, String schedule, long since) implements WorkerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			table.turns.computeIfAbsent(this.method, (first) -> new Turns())
				.add(this.schedule, Math.min(this.since, at.time().toEpochMilli()));
			return null;
		}

	}

	/**
	 * Moves the schedule of a method to a time. Answers false if it was there already, or
	 * if the sender's clock is ahead of the log's.
	 *
	 * @param now time that the log must have reached
	 * @param start starts the turn of that time, or {@code null} to skip turns
	 */
	record Turn(String method, long time, long now,
			UserCommand.@Nullable Start start) implements WorkerCommand<Boolean> {

		@Override
		public Boolean applyTo(WorkTable table, Applied at) {
			Turns turns = table.turns.get(this.method);
			if (turns == null || this.time <= turns.last || this.now > at.time().toEpochMilli()) {
				return false;
			}
			if (this.start != null) {
				this.start.applyTo(table, at);
			}
			turns.last = this.time;
			return true;
		}

	}

	/**
	 * Makes the table follow the rules of level 8. Further rules need a new command,
	 * because every release applies this one with any number, instead of stopping at it.
	 */
	record RaiseLevel(int level) implements WorkerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			table.formatLevel = Math.max(table.level(), this.level);
			if (table.queues == null && table.level() >= Release.V0_0_8) {
				EagerAssignment.end(table, at);
			}
			return null;
		}

	}

}
