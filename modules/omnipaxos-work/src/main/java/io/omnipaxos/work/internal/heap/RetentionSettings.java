package io.omnipaxos.work.internal.heap;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.base.RareWarning;
import io.omnipaxos.work.internal.base.Texts;
import io.omnipaxos.work.internal.data.Limits;
import io.omnipaxos.work.internal.data.Retention;
import io.omnipaxos.work.internal.state.FinishedWorks;
import io.omnipaxos.work.internal.state.FinishedWorks.Loss;
import io.omnipaxos.work.internal.state.RoomCommand;
import io.omnipaxos.work.internal.state.RoomCommand.Keep;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the table the {@link Retention} of this node, and warns if works are forgotten
 * before their time. The node that has started last decides, but one that lacks a setting
 * never lowers what is stored. Thread-safe.
 */
public final class RetentionSettings {

	private static final Logger logger = LoggerFactory.getLogger(RetentionSettings.class);

	private static final Duration SHORTEST = Duration.ofMinutes(1);

	private static final Duration LONGEST = Duration.ofDays(36_500);

	/** A repeated start of a committed transaction has to find its work. */
	private static final int FEWEST = 100;

	private final Replicated<WorkTable> table;

	private final RareWarning warning = new RareWarning();

	private volatile @Nullable Duration time;

	private volatile @Nullable Integer most;

	/** The table has had the settings of this node. */
	private volatile boolean settled;

	/** Losses up to this time are no news. */
	private volatile long reported;

	public RetentionSettings(Replicated<WorkTable> table, InstantSource clock) {
		this.table = table;
		this.reported = clock.millis();
	}

	public void time(Duration time) {
		if (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0) {
			throw new IllegalArgumentException(
					"'omnipaxos.work.retention' must be from one minute to 100 years, such as 30d, and is " + time);
		}
		this.time = time;
		this.settled = false;
	}

	public void most(int most) {
		if (most < FEWEST) {
			throw new IllegalArgumentException(
					"'omnipaxos.work.max-finished' must be at least %s, and is %s".formatted(FEWEST, most));
		}
		this.most = most;
		this.settled = false;
	}

	public CompletableFuture<?> tick() {
		return this.table.readLocal((works) -> {
			report(works.finished);
			return change(works).map(Keep::new);
		}).thenCompose((keep) -> RoomCommand.submit(this.table, keep));
	}

	private Optional<Retention> change(WorkTable works) {
		Retention present = Retention.of(works.finished.time().toMillis(), works.finished.most());
		if (!this.settled) {
			Retention own = own(present);
			if (!own.equals(present)) {
				return Optional.of(own);
			}
			this.settled = true;
			tellWhatStays(present);
		}
		// The first retention also turns the archive on, so it waits until it matters.
		boolean needed = (works.retention != null) ? !present.equals(works.retention)
				: works.finished.areHalfOfLimits() || works.percentOfLimits() >= 65;
		return needed ? Optional.of(present) : Optional.empty();
	}

	private Retention own(Retention present) {
		Duration time = this.time;
		Integer most = this.most;
		return Retention.of(
				(time != null) ? time.toMillis() : Math.max(present.millis(), Limits.DEFAULT.kept().toMillis()),
				(most != null) ? most : Math.max(present.works(), Limits.DEFAULT.ended()));
	}

	private void tellWhatStays(Retention present) {
		String message = "This instance has no '{}', so the cluster keeps its stored value of {}. Set it on every instance";
		if (this.time == null && present.millis() > Limits.DEFAULT.kept().toMillis()) {
			logger.warn(message, "omnipaxos.work.retention", Texts.of(Duration.ofMillis(present.millis())));
		}
		if (this.most == null && present.works() > Limits.DEFAULT.ended()) {
			logger.warn(message, "omnipaxos.work.max-finished", present.works());
		}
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
							: "Their IDs alone fill the heap, so raise it");
		}
	}

}
