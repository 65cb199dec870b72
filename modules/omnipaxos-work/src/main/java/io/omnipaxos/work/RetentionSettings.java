package io.omnipaxos.work;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.log.Room;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.FinishedWorks.Loss;
import io.omnipaxos.work.Footprint.Stage;
import io.omnipaxos.work.RoomCommand.Keep;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the table the {@link Retention} of this node, and warns if works are forgotten
 * before their time. The node that has started last decides, except that each keeps them
 * within its own heap. Thread-safe.
 */
final class RetentionSettings {

	private static final Logger logger = LoggerFactory.getLogger(RetentionSettings.class);

	private static final Duration SHORTEST = Duration.ofMinutes(1);

	private static final Duration LONGEST = Duration.ofDays(36_500);

	/** A repeated start of a committed transaction has to find its work. */
	private static final int FEWEST = 100;

	private final Replicated<WorkTable> table;

	private final Room room;

	private final RareWarning warning = new RareWarning();

	private volatile Duration time = Limits.DEFAULT.kept();

	private volatile int most = Limits.DEFAULT.ended();

	/** The table has had the settings of this node. */
	private volatile boolean settled;

	/** Losses up to this time are no news. */
	private volatile long reported;

	RetentionSettings(Replicated<WorkTable> table, InstantSource clock) {
		this.table = table;
		this.room = Room.of(table.log());
		this.reported = clock.millis();
	}

	void set(Duration time, int most) {
		if (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0) {
			throw new IllegalArgumentException(
					"'omnipaxos.work.retention' must be from one minute to 100 years, such as 30d, and is " + time);
		}
		if (most < FEWEST) {
			throw new IllegalArgumentException(
					"'omnipaxos.work.max-finished' must be at least %s, and is %s".formatted(FEWEST, most));
		}
		this.time = time;
		this.most = most;
		this.settled = false;
	}

	CompletableFuture<?> tick() {
		return this.table.readLocal((works) -> {
			report(works.finished);
			return change(works).map(Keep::new);
		}).thenCompose((keep) -> RoomCommand.submit(this.table, keep));
	}

	private Optional<Retention> change(WorkTable works) {
		Retention own = new Retention(this.time.toMillis(), this.most, this.room.steadyLimit() / 2);
		Retention stored = works.retention;
		boolean large = works.footprint.of(Stage.FINISHED) > own.bytes() * 0.9;
		if (stored == null) {
			// A retention also turns the archive on, so it waits until it matters.
			boolean usual = this.time.equals(Limits.DEFAULT.kept()) && this.most == Limits.DEFAULT.ended();
			this.settled = usual;
			boolean nearFixedLimits = works.finished.needRetention() || works.percentOfLimits() >= 65;
			return (!usual || large || nearFixedLimits) ? Optional.of(own) : Optional.empty();
		}
		if (!this.settled && !own.equals(stored)) {
			return Optional.of(own);
		}
		this.settled = true;
		return (large && stored.bytes() > own.bytes())
				? Optional.of(new Retention(stored.millis(), stored.works(), own.bytes())) : Optional.empty();
	}

	private void report(FinishedWorks finished) {
		Loss loss = finished.latestLoss();
		if (loss != null && loss.time() > this.reported && this.warning.isDue()) {
			this.reported = loss.time();
			logger.warn(
					"Finished workflows are forgotten after {} instead of {}, so a repeated start with such an ID runs"
							+ " again. {}. If the shorter time is enough, set it as 'omnipaxos.work.retention'",
					Texts.of(Duration.ofMillis(loss.age())), Texts.of(finished.time()),
					loss.byNumber() ? "Raise 'omnipaxos.work.max-finished', which is " + finished.most()
							: "They fill their share of the heap. Raise the heap, or return smaller results");
		}
	}

}
