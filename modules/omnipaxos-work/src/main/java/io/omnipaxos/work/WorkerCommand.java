package io.omnipaxos.work;

import java.util.Objects;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.omnipaxos.node.state.Applied;
import org.jspecify.annotations.Nullable;

/** What a node reports about itself, or about another node that has gone. */
sealed interface WorkerCommand<R extends @Nullable Object> extends WorkCommand<R> {

	/** A node takes part. Answers its number. */
	@JsonTypeName("WorkCommand$Join")
	record Join(String lock, Set<String> methods) implements WorkerCommand<Long> {

		@Override
		public Long applyTo(WorkTable table, Applied at) {
			table.join(new Worker(this.lock, this.methods), at);
			return at.index();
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
			if (this.atOnce == 0 && this.perSecond == 0) {
				table.gates().remove(this.method);
			}
			return null;
		}

		boolean isSetIn(WorkTable table) {
			Gate gate = table.gates().getOrDefault(this.method, new Gate());
			return gate.atOnce == this.atOnce && gate.perSecond == this.perSecond;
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
			table.close(this.worker, this.queued, at);
			return null;
		}

	}

	/** A node has stopped, or another one has got its lock. */
	@JsonTypeName("WorkCommand$Leave")
	record Leave(long worker) implements WorkerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			table.leave(this.worker, at);
			return null;
		}

	}

}
