package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogReader;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.internal.follow.SubscriptionFeed.Step;
import io.omnipaxos.node.internal.log.PatientLog;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.support.internal.copy.Ancestry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a listener through the log: over entries that were decided lately as the replica
 * passes them on, and over all others as they are read from the storage. For one thread
 * at a time; any thread may ask for the position.
 *
 * @param <T> type of the entries
 */
final class Delivery<T> {

	private static final Logger logger = LoggerFactory.getLogger(LogSubscription.class);

	private static final long PIECE_BYTES = 1 << 20;

	/** Keeps the turns of a watch short, and the memory of many watches small. */
	private static final long PIECE_BYTES_OF_WATCH = 64 << 10;

	private static final Duration RETRY = Duration.ofSeconds(1);

	private final LogListener<T> target;

	private final RetryingListener<T> listener;

	private final SubscriptionFeed feed;

	private final CurrentCall call;

	private final Supplier<ReplicaView> view;

	private volatile long position;

	private volatile boolean live;

	Delivery(long from, LogListener<T> target, RetryingListener<T> listener, SubscriptionFeed feed, CurrentCall call,
			Supplier<ReplicaView> view) {
		this.position = from;
		this.target = target;
		this.listener = listener;
		this.feed = feed;
		this.call = call;
		this.view = view;
	}

	long position() {
		return this.position;
	}

	/**
	 * Returns whether it has come to an entry of this process, which no replay includes.
	 */
	boolean isLive() {
		return this.live;
	}

	void take(Step step) {
		// Only the listener or a query can have left the thread interrupted.
		Thread.interrupted();
		if (step instanceof Step.Recent recent) {
			deliver(recent.from(), recent.entries());
		}
		else if (step instanceof Step.Stored stored) {
			deliverStored(stored.to());
		}
	}

	/** Returns the stored log, whose reads wait while the storage is unavailable. */
	LogSource stored() {
		return new PatientLog(this.view.get().stored(), this::pause);
	}

	private void deliverStored(long to) {
		if (this.target instanceof StateFollower<T>) {
			give(new LogEntry.Trimmed<>(to), to);
			return;
		}
		if (this.target instanceof ResumingListener<T> resuming && skipToCheckpoint(resuming, to)) {
			return;
		}
		List<Entry> entries = stored().entries(this.position, to,
				(this.target instanceof Watch<T>) ? PIECE_BYTES_OF_WATCH : PIECE_BYTES);
		if (entries.isEmpty()) {
			deliverCompacted();
		}
		else {
			deliver(this.position, entries);
		}
	}

	/** Returns whether there were entries to skip. */
	private boolean skipToCheckpoint(ResumingListener<T> resuming, long to) {
		if (resuming.checkpoint().get().isEmpty()) {
			// The listener reads and checks its checkpoint in its first call.
			give(new LogEntry.Trimmed<>(this.position), this.position);
		}
		long end = Math.min(to, resuming.checkpoint().get().orElse(0));
		boolean skips = end > this.position;
		if (skips) {
			give(new LogEntry.Trimmed<>(end), end);
		}
		return skips;
	}

	private void deliverCompacted() {
		LogReader compacted = new LogReader(stored(), this.view.get()::indexes);
		Optional<SnapshotInput> snapshot = compacted.openSnapshot(this.position);
		if (this.target instanceof PieceListener<T> state && snapshot.isPresent()) {
			deliver(snapshot.get(), state);
			return;
		}
		LogEntry<Payload> entry = compacted.read(this.position)
			.orElseThrow(() -> new IllegalStateException("There is no entry " + this.position));
		if (entry instanceof LogEntry.Trimmed<Payload> trimmed) {
			giveCompacted(trimmed, trimmed.index());
		}
		else if (entry instanceof LogEntry.Snapshotted<Payload> snapshotted) {
			giveCompacted(snapshotted, snapshotted.index());
		}
	}

	private void deliver(SnapshotInput snapshot, PieceListener<?> reader) {
		try {
			if (this.listener.give(reader::onSnapshot, snapshot, this.position)) {
				pass(snapshot.id().index());
			}
		}
		catch (RuntimeException ex) {
			// A newer snapshot may have replaced it, which is then passed on instead.
			if (!(snapshot.failure() instanceof StorageUnavailableException)) {
				throw ex;
			}
		}
	}

	private void deliver(long from, List<Entry> entries) {
		try {
			for (int i = (int) (this.position - from); i < entries.size() && this.feed.ended() == null; i++) {
				Entry entry = entries.get(i);
				if (entry instanceof Entry.StopSign stopSign && stopSign.goesOn()) {
					// The log continues, so listeners need not know about its new
					// members.
					pass(from + i + 1);
				}
				else {
					if (!this.live && this.view.get().hasProposed(entry.id())) {
						this.live = true;
					}
					name(from + i + 1, entry.id());
					give(decided(from + i, entry), from + i + 1);
				}
			}
		}
		finally {
			if (this.target instanceof PieceListener<T> state) {
				this.call.make(state::pieceTaken, this.position);
			}
		}
	}

	private void pause(StorageUnavailableException reason) {
		logger.warn("Log {}: the entries from index {} on can't be read, which is tried again: {}",
				this.view.get().log(), this.position, reason.getMessage());
		// No caller may conclude from an answer that the position of a watch is accepted.
		boolean unproven = this.target instanceof Watch<T> watch && !watch.isProven();
		this.feed.pause(RETRY, unproven ? -1 : this.position);
		RuntimeException end = this.feed.ended();
		if (end != null) {
			throw end;
		}
	}

	private static LogEntry<Payload> decided(long index, Entry entry) {
		if (entry instanceof Entry.StopSign stopSign) {
			return new LogEntry.StopSign<>(index, stopSign.next(), stopSign.metadata(), true);
		}
		return new LogEntry.Decided<>(index, ((Entry.Command) entry).payload());
	}

	private void giveCompacted(LogEntry<Payload> entry, long next) {
		name(next, Ancestry.standIn(this.view.get().compacted().sessionsAt(next)));
		give(entry, next);
	}

	private void name(long next, ProposalId last) {
		if (this.target instanceof Watch<T> watch) {
			watch.leadsTo(new Position(next, this.view.get().lineage().log(), last));
		}
	}

	private void give(LogEntry<Payload> entry, long next) {
		if (this.listener.deliver(entry, this.position)) {
			pass(next);
		}
	}

	private void pass(long next) {
		this.position = next;
		this.feed.answerReached(next);
	}

}
