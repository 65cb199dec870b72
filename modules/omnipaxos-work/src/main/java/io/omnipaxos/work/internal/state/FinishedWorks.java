package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.base.Texts;
import io.omnipaxos.work.internal.data.Limits;
import io.omnipaxos.work.internal.data.Retention;
import io.omnipaxos.work.internal.state.Footprint.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the outcomes of the works in a table that have ended, and forgets them. The
 * table's {@link Limits} decide when, until it gets a {@link Retention}. With an
 * {@link Archive}, it forgets none, because an old row would come back.
 */
public final class FinishedWorks {

	/** So many of the latest jobs stay, because callers may ask for their results. */
	private static final int KEPT_JOBS = 1000;

	private final WorkTable table;

	private final Limits limits;

	private @Nullable Loss latestLoss;

	/** How many have generated ids, or -1 until they were counted. */
	private int jobs = -1;

	FinishedWorks(WorkTable table, Limits limits) {
		this.table = table;
		this.limits = limits;
	}

	public Duration time() {
		Retention retention = this.table.retention;
		return (retention != null) ? Duration.ofMillis(retention.millis()) : this.limits.kept();
	}

	public int most() {
		Retention retention = this.table.retention;
		return (retention != null) ? retention.works() : this.limits.ended();
	}

	/** Returns the last work that this copy has forgotten before its time. */
	public @Nullable Loss latestLoss() {
		return this.latestLoss;
	}

	/** Returns whether they take half of what is kept without a retention. */
	public boolean areHalfOfLimits() {
		return this.table.lengthOfEnded > this.limits.totalOfEnded() / 2 || this.table.ended().size() > most() / 2;
	}

	/** Returns whether jobs with generated ids would be forgotten first. */
	public boolean hasSpareJobs() {
		if (this.jobs < 0) {
			this.jobs = (int) this.table.ended().stream().filter(JobIds::isGenerated).count();
		}
		return this.jobs >= 2 * KEPT_JOBS;
	}

	private void count(String id, int sign) {
		this.table.lengthOfEnded += (long) sign * this.table.work(id).length;
		if (this.jobs >= 0 && JobIds.isGenerated(id)) {
			this.jobs += sign;
		}
	}

	/** Drops all of a work but its outcome. */
	void add(String id, Work work, Applied at) {
		this.table.history().add(work);
		this.table.incidents().ended(id);
		UnwrittenEnds ends = this.table.history().ends;
		StoredWork whole = ends.isWanted() ? StoredWork.before(id, work, this.table.history()) : null;
		long bytes = Footprint.ofCopy(work);
		work.finish(at);
		measure(id, work);
		if (whole != null) {
			whole.work = work.copy();
			ends.add(whole, bytes + work.length);
		}
		this.table.ended().add(id);
		if (this.table.old < 0) {
			beginPeriod(at);
		}
		forgetSurplus(at);
	}

	private void measure(String id, Work work) {
		this.table.grow(work, id.length() + work.lengthOfProgress()
				+ ((work.outcome != null) ? work.outcome.length() : 0) - work.length);
		this.table.footprint.recount(work);
		count(id, 1);
	}

	/** Takes a work that has come back from the database. */
	void restore(String id) {
		measure(id, this.table.work(id));
		this.table.ended().add(id);
	}

	/** Gives a stub the values of its row, which the storage tool has brought. */
	void fill(String id, Work whole) {
		Work work = this.table.works().get(id);
		if (work != null && work.stub && !whole.stub && work.revision() == whole.revision()) {
			count(id, -1);
			work.outcome = whole.outcome;
			work.progress = whole.progress;
			work.stub = false;
			measure(id, work);
		}
	}

	void evict(Set<String> ids) {
		this.table.ended().removeIf(ids::contains);
		for (String id : ids) {
			count(id, -1);
			this.table.drop(id);
		}
	}

	/** The table has lost its archive, and the limits apply again. */
	void limitAgain(Applied at) {
		evict(this.table.ended().stream().filter((id) -> this.table.work(id).stub).collect(Collectors.toSet()));
		List<String> ids = this.table.ended()
			.stream()
			.sorted(Comparator.comparingLong((id) -> this.table.work(id).since))
			.toList();
		this.table.ended().clear();
		this.table.ended().addAll(ids);
		forgetSurplus(at);
	}

	void erase(String id, Applied at) {
		Work work = this.table.work(id);
		count(id, -1);
		this.table.history().forget(work);
		this.table.incidents().forget(id);
		work.outcome = (work.state == State.CANCELLED) ? "its values were erased" : null;
		work.progress = null;
		work.stub = false;
		work.erased = true;
		work.changed = at.index();
		measure(id, work);
		this.table.history().ends.add(StoredWork.of(id, work), Footprint.ofCopy(work));
	}

	void keep(Retention retention, Applied at) {
		Retention previous = this.table.retention;
		this.table.retention = retention;
		if (previous == null || previous.millis() != retention.millis()) {
			beginPeriod(at);
		}
		forgetSurplus(at);
	}

	private void forgetSurplus(Applied at) {
		while (this.table.archive == null && (this.table.ended().size() > most() || areTooLarge())) {
			if (this.table.retention != null && hasSpareJobs()) {
				forgetOlderJobs();
			}
			else {
				forgetOldest(at.time().toEpochMilli());
			}
		}
	}

	/**
	 * No caller repeats a generated id, so jobs make room first. Half of them go at once,
	 * because finding them takes a pass over all ids.
	 */
	private void forgetOlderJobs() {
		int kept = this.jobs / 2;
		int old = this.table.old;
		int size = this.table.ended().size();
		for (int place = 0; place < size; place++) {
			String id = this.table.ended().remove();
			if (this.jobs > kept && JobIds.isGenerated(id)) {
				this.table.old -= (place < old) ? 1 : 0;
				count(id, -1);
				this.table.drop(id);
			}
			else {
				this.table.ended().add(id);
			}
		}
	}

	private void forgetOldest(long now) {
		String id = this.table.ended().element();
		Work work = this.table.work(id);
		if (!isPast(work, now) && !JobIds.isGenerated(id)) {
			this.latestLoss = new Loss(now, now - work.since, this.table.ended().size() > most());
		}
		forget(id);
	}

	private boolean areTooLarge() {
		Retention retention = this.table.retention;
		return (retention != null) ? this.table.footprint.of(Stage.FINISHED) > retention.bytes()
				: this.table.lengthOfEnded > this.limits.totalOfEnded();
	}

	/**
	 * Forgets what had ended when the period began. A timer counts how much time passes,
	 * because a wrong clock would have works run again that are done.
	 */
	void endPeriod(Applied at) {
		while (this.table.old > 0) {
			forget(this.table.ended().element());
		}
		beginPeriod(at);
	}

	private void beginPeriod(Applied at) {
		this.table.old = (this.table.archive != null) ? 0 : this.table.ended().size();
		if (this.table.retention != null) {
			at.later(time(), new RoomCommand.EndPeriod(++this.table.period));
		}
		else {
			at.later(time(), new TimerCommand.Forget());
		}
	}

	void forget(String id) {
		if (isOld(id)) {
			this.table.old--;
		}
		count(id, -1);
		this.table.ended().remove(id);
		this.table.drop(id);
	}

	private boolean isOld(String id) {
		return this.table.old > 0 && this.table.ended().stream().limit(this.table.old).anyMatch(id::equals);
	}

	/**
	 * Returns whether a work ended too long ago to count, although it is still stored. A
	 * wrong clock alone does not cause that: the work also has to be forgotten next.
	 */
	public boolean isExpired(String id, long now) {
		Work work = this.table.works().get(id);
		return work != null && isPast(work, now) && isOld(id);
	}

	/** Returns the ids of the works that have ended, and have not expired. */
	public Stream<String> kept(long now) {
		long expired = this.table.ended()
			.stream()
			.limit(Math.max(this.table.old, 0))
			.takeWhile((id) -> isPast(this.table.work(id), now))
			.count();
		return Stream.concat(this.table.ended().stream().skip(expired), this.table.unclaimed().stream());
	}

	private boolean isPast(Work work, long now) {
		return work.hasEnded() && now - work.since > time().toMillis();
	}

	/**
	 * A work was forgotten before its time.
	 *
	 * @param time when, in milliseconds
	 * @param age milliseconds since its end
	 * @param byNumber whether there were too many, and not too large ones
	 */
	public record Loss(long time, long age, boolean byNumber) {
	}

	/** Returns the refusal for an id that has no work. */
	WorkRefusedException forgotten(String id) {
		return new WorkRefusedException("There is no workflow '%s', or it ended more than %s ago%s".formatted(id,
				Texts.of(time()), (this.table.archive != null) ? "" : ", or before %s others".formatted(most())));
	}

}
