package io.omnipaxos.spring.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.node.internal.place.LogPlace;
import io.omnipaxos.node.internal.place.ProjectedLog;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.StateCopy;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Passes the entries of a log to a projection. It is called for each entry, and reads all
 * entries that the projection has not processed, so the batches grow with the lag.
 *
 * @param <T> type of the entries
 */
final class LogEvents<T> implements LogListener<T>, Source {

	private static final int MAX_BATCH = 10_000;

	private static final long MAX_BYTES = 4 << 20;

	private final ProjectedLog<T> log;

	private final EventMethods methods;

	private final Projector projector;

	/** Index of the next entry, or -1 before it is known. */
	private long next = -1;

	LogEvents(ReplicatedLog<T> log, EventMethods methods, Function<Source, Projector> projector) {
		this.log = ProjectedLog.of(log);
		this.methods = methods;
		this.projector = projector.apply(this);
	}

	@Override
	public Subscription subscribe(FollowOptions options) {
		return this.log.follow(0, PlainLogs.resuming(this, this.projector::checkpoint),
				options.keepingEntries().inBackground());
	}

	@Override
	public void onEntry(LogEntry<T> entry) {
		long end = endOf(entry);
		this.next = this.projector.from(this.next);
		while (this.next < end) {
			long compacted = this.log.indexes().compacted();
			if (this.next >= compacted) {
				take(read(this.next));
			}
			else {
				this.next = this.log.place(this.next).complete() ? compacted : this.projector.missed(compacted);
			}
			this.next = this.projector.from(this.next);
		}
	}

	private static long endOf(LogEntry<?> entry) {
		if (entry instanceof LogEntry.Snapshotted<?> snapshotted) {
			return snapshotted.index();
		}
		if (entry instanceof LogEntry.Trimmed<?> trimmed) {
			return trimmed.index();
		}
		return ((entry instanceof LogEntry.Decided<?> decided) ? decided.index()
				: ((LogEntry.StopSign<?>) entry).index()) + 1;
	}

	private void take(List<LogEntry<T>> entries) {
		if (isCompacted(entries.get(0))) {
			// The entry was decided just after the check.
			return;
		}
		List<Event<T>> events = eventsOf(entries);
		long end = endOf(entries.get(entries.size() - 1));
		if (!events.isEmpty()) {
			this.projector.take(events);
		}
		this.next = end;
	}

	private static boolean isCompacted(LogEntry<?> entry) {
		return entry instanceof LogEntry.Snapshotted<?> || entry instanceof LogEntry.Trimmed<?>;
	}

	/**
	 * Their keys are unique across all logs, if this node knows the identity of its log.
	 */
	private List<Event<T>> eventsOf(List<LogEntry<T>> entries) {
		String identity = this.log.place(0).log();
		List<Event<T>> events = new ArrayList<>();
		for (LogEntry<T> entry : entries) {
			if (entry instanceof LogEntry.Decided<T> decided) {
				Event<T> event = new Event<>(decided.index(), 0, decided.value());
				events.add(identity.isEmpty() ? event
						: new Event<>(event.index(), 0, event.value(), event.key() + "-" + identity));
			}
		}
		return events;
	}

	/** Stops before an entry that can't be read. */
	private List<LogEntry<T>> read(long from) {
		try {
			return read(from, Math.min(this.log.indexes().decided(), from + MAX_BATCH));
		}
		catch (IllegalArgumentException ex) {
			return read(from, from + 1);
		}
	}

	private List<LogEntry<T>> read(long from, long to) {
		return this.log.read(from, to, MAX_BYTES).orElseThrow();
	}

	@Override
	public ProjectedLog<?> log() {
		return this.log;
	}

	@Override
	public Projector projector() {
		return this.projector;
	}

	@Override
	public LogPlace place(long index) {
		Source.answer(this.log.awaitDecided(index));
		return this.log.place(index);
	}

	/** The position of an entry does not distinguish it from one in another history. */
	@Override
	public String entryAfter(List<? extends Event<?>> events) {
		return this.log.place(events.get(events.size() - 1).index() + 1).entry();
	}

	@Override
	public boolean isComplete() {
		return this.log.place(0).complete();
	}

	@Override
	public boolean hasEventsBefore(long index) {
		return index > 0;
	}

	@Override
	public StateCopy<?> checkedCopy(long length) {
		long compacted = this.log.indexes().compacted();
		StateCopy<?> copy = isComplete() ? emptyCopy() : snapshot();
		long index = compacted;
		while (index < length) {
			this.projector.progress().checkRunning();
			List<LogEntry<T>> entries = read(index, Math.min(length, index + MAX_BATCH));
			index = endOf(entries.get(entries.size() - 1));
		}
		Assert.state(compacted == this.log.indexes().compacted(), "the log has just been compacted");
		return copy;
	}

	private StateCopy<?> emptyCopy() {
		if (this.methods.canEmpty()) {
			return new StateCopy<>(0, EventMethods.NOTHING);
		}
		Optional<Object> empty = this.methods.takesCopy() ? this.log.fold(List.of()) : Optional.empty();
		return new StateCopy<>(0, empty.orElseThrow(() -> new IllegalStateException(
				"the projection needs a method with @StartOver and no parameter, which deletes its rows")));
	}

	private StateCopy<?> snapshot() {
		if (!(read(0, 1).get(0) instanceof LogEntry.Snapshotted<T> snapshotted)) {
			throw new IllegalStateException("the first entries of the log have expired, or were trimmed");
		}
		Assert.state(this.methods.takesCopy(), "the projection needs a method with @StartOver that takes the snapshot");
		return new StateCopy<>(snapshotted.index(), snapshotted.snapshot());
	}

	/** A log that is still short has no snapshot. */
	@Override
	public @Nullable StateCopy<?> copy() {
		List<LogEntry<T>> entries = read(0);
		if (entries.get(0) instanceof LogEntry.Snapshotted<T> snapshotted) {
			return new StateCopy<>(snapshotted.index(), snapshotted.snapshot());
		}
		if (entries.get(0) instanceof LogEntry.Trimmed<T>) {
			return null;
		}
		List<T> values = eventsOf(entries).stream().map(Event::value).toList();
		long end = endOf(entries.get(entries.size() - 1));
		return this.log.fold(values).<StateCopy<?>>map((snapshot) -> new StateCopy<>(end, snapshot)).orElse(null);
	}

}
