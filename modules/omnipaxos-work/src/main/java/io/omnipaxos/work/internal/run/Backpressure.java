package io.omnipaxos.work.internal.run;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.base.RareWarning;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.Footprint.Stage;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.RoomCommand;
import io.omnipaxos.work.internal.state.RoomCommand.OfferRoom;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has works wait before their next step or child if they have grown far beyond the room,
 * and continues them later. They were accepted, so none fails for it. Thread-safe.
 */
public final class Backpressure {

	private static final Logger logger = LoggerFactory.getLogger(Backpressure.class);

	/** Those that find no room wait again, which costs a command each. */
	private static final int OFFERS_AT_ONCE = 1000;

	private static final int WARNING_PERCENT = 70;

	private final Replicated<WorkTable> table;

	private final Room room;

	private final RareWarning waitWarning = new RareWarning();

	private final RareWarning limitsWarning = new RareWarning();

	public Backpressure(Replicated<WorkTable> table) {
		this.table = table;
		this.room = Room.of(table.log());
	}

	/** Leaves a method unless there is room for a further step. */
	void check(Journal journal, Branch current, Kind kind) {
		if (percent(this.room.used()) < Levels.FIRST_STEP) {
			return;
		}
		OptionalInt missed = journal.readLocal(current, (works) -> {
			if (works.work(journal.work.id(), journal.turn) == null) {
				return OptionalInt.empty();
			}
			return missedLevel(works, journal.work.id(), kind);
		});
		if (missed.isPresent()) {
			if (this.waitWarning.isDue()) {
				logger
					.warn("Workflows wait before their next step, because the heap has no room until others end or are"
							+ " cancelled. {}", this.room.describe());
			}
			journal.awaitedLevel.accumulateAndGet(missed.getAsInt(), Math::max);
			throw current.leave(Why.PAUSED, "the method waits for room in the heap. Don't catch this");
		}
	}

	private OptionalInt missedLevel(WorkTable works, String id, Kind kind) {
		Work work = works.work(id);
		boolean child = kind == Kind.CHILD && !work.steps.isEmpty();
		int own = child ? Levels.ofNextChild(works, work) : Levels.ofNextStep(work);
		// A wait adds little, and its time should begin.
		boolean free = own != Levels.FIRST_STEP && (kind == Kind.SLEEP || kind == Kind.ANSWER);
		// The children of a scout need room to become scouts.
		int ceiling = works.awaitingRoom.ceilingOf(id) - (child ? 2 : 0);
		return (free || level(works) < Math.max(own, ceiling)) ? OptionalInt.empty() : OptionalInt.of(own);
	}

	/**
	 * Beyond the room, only works count that have begun. A backlog or another state that
	 * is too large must not stop the works that would shrink it.
	 */
	private int level(WorkTable works) {
		long used = this.room.used();
		long others = used - this.room.size(this.table.log().name());
		// Small states may still grow when the room is full, which must not stop works.
		return Math.min(percent(used - Math.min(others, this.room.small())),
				Levels.START + percent(works.footprint.of(Stage.BEGUN)));
	}

	private int percent(long bytes) {
		return (int) (100.0 * bytes / this.room.limit());
	}

	/** Continues the works for which there is room now. */
	public CompletableFuture<?> tick() {
		return this.table.readLocal((works) -> {
			warnOfLimits(works.percentOfLimits());
			return Optional.of(new OfferRoom(level(works), OFFERS_AT_ONCE))
				.filter((offer) -> works.awaitingRoom.canContinue(works, offer.level()));
		}).thenCompose((offer) -> RoomCommand.submit(this.table, offer));
	}

	/** In a large heap, the fixed limits come before the room's own warning. */
	private void warnOfLimits(long percent) {
		if (percent >= WARNING_PERCENT && this.limitsWarning.isDue()) {
			logger.warn(
					"The workflows in progress take {}% of what a cluster can hold with any heap."
							+ " At 100%, starts are refused. Cancel some, or pass IDs instead of large values",
					percent);
		}
	}

}
