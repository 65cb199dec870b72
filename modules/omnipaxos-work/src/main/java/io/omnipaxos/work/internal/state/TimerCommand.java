package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Phase;
import org.jspecify.annotations.Nullable;

/** What is applied when its time has come. */
public sealed interface TimerCommand<R extends @Nullable Object> extends WorkCommand<R> {

	/**
	 * The time of a step has come.
	 *
	 * @param round the step's round, as the next one has the same names; {@code null}
	 * before the first restart
	 */
	@JsonTypeName("WorkCommand$Wake")
	record Wake(String id, String name, @Nullable Integer round) implements TimerCommand<@Nullable Void> {

		public static Wake of(String id, String name, int round) {
			return new Wake(id, name, (round > 0) ? round : null);
		}

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Work work = table.works().get(this.id);
			Step step = (work != null) ? work.steps.get(this.name) : null;
			if (work != null && step != null && step.isWaiting()
					&& work.round == Objects.requireNonNullElse(this.round, 0)) {
				long now = at.time().toEpochMilli();
				// Steps that failed together are run again together.
				work.steps.replaceAll((name, other) -> (other.phase() == Phase.WAITING && other.end() <= now)
						? other.due(now) : other);
				table.wake(this.id, work, this.name, step.due(now), at);
			}
			return null;
		}

	}

	/** The deadline of a work has passed. */
	record TimeOut(String id, long millis) implements TimerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Work work = table.works().get(this.id);
			if (work != null && !work.hasEnded() && !work.cancelling && !Deadlines.spare(table, work)) {
				table.force(work, Names.CAUSE_OF_UNDO,
						Step.causeOfUndo(Failure.ofDeadline(Duration.ofMillis(this.millis))));
				Children.cancel(table, this.id, at);
			}
			return null;
		}

	}

	/** A second has passed since so many works of a method were admitted. */
	@JsonTypeName("NewerCommand$Refill")
	record Refill(String method, int works) implements TimerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			Gate gate = table.gates().get(this.method);
			if (gate != null) {
				gate.recent = Math.max(0, gate.recent - this.works);
				table.admit(this.method, at);
			}
			return null;
		}

	}

	/** Works that ended long ago are forgotten. */
	@JsonTypeName("WorkCommand$Forget")
	record Forget() implements TimerCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			// A retention has its own timer.
			if (table.retention == null) {
				table.finished.endPeriod(at);
			}
			return null;
		}

	}

}
