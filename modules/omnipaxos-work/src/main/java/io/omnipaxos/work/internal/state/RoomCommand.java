package io.omnipaxos.work.internal.state;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.data.Retention;
import org.jspecify.annotations.Nullable;

/**
 * What keeps the table within the heap. Heaps differ, so a node decides by its own, and
 * puts the numbers into these commands.
 */
public sealed interface RoomCommand<R extends @Nullable Object> extends WorkCommand<R> {

	/** Submits a command if there is one. */
	static CompletableFuture<Void> submit(Replicated<WorkTable> table, Optional<? extends RoomCommand<?>> command) {
		return command.isPresent() ? CompletableFuture.allOf(table.submit(command.get()))
				: CompletableFuture.completedFuture(null);
	}

	/** Sets which finished works are kept. */
	record Keep(Retention retention) implements RoomCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			table.finished.keep(this.retention, at);
			return null;
		}

	}

	/** The time of the retention has passed again, unless it was changed meanwhile. */
	record EndPeriod(long period) implements RoomCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			if (table.period == this.period) {
				table.finished.endPeriod(at);
			}
			return null;
		}

	}

	/**
	 * A run ends, because there is no room for its next step.
	 *
	 * @param level percentage of the room below which it can continue
	 */
	record AwaitRoom(String id, long turn, int level) implements RoomCommand<Next> {

		@Override
		public Next applyTo(WorkTable table, Applied at) {
			Work work = table.work(this.id, this.turn);
			boolean runsAgain = work == null || work.woken || work.cancelling;
			Next next = new RunCommand.Pause(this.id, this.turn, false, false).applyTo(table, at);
			if (!runsAgain) {
				table.awaitingRoom.add(this.id, this.level);
			}
			return next;
		}

	}

	/**
	 * Continues works that wait for room, first those that have come furthest.
	 *
	 * @param level percentage of the room that is used
	 */
	record OfferRoom(int level, int most) implements RoomCommand<@Nullable Void> {

		@Override
		public @Nullable Void applyTo(WorkTable table, Applied at) {
			for (String id : table.awaitingRoom.choose(table, this.level, this.most)) {
				Work work = table.find(id, Comeback.RESUME);
				table.awaitingRoom.remove(id);
				if (work != null) {
					table.run(id, work, at);
				}
			}
			return null;
		}

	}

}
