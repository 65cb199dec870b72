package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogReader;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.internal.follow.SubscriptionFeed.Step;
import io.omnipaxos.node.internal.log.PatientLog;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.support.internal.copy.Ancestry;
import org.jspecify.annotations.Nullable;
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

	private static final Duration RETRY = Duration.ofSeconds(1);

	private final ListenerProfile<T> profile;

	private final RetryingListener<T> listener;

	private final SubscriptionFeed feed;

	private final CurrentCall call;

	private final Supplier<ReplicaView> view;

	private final StorageAccess access;

	private volatile long position;

	/** Whether the log has shown that it contains the first position. */
	private boolean proven;

	private volatile boolean live;

	Delivery(long from, ListenerProfile<T> profile, RetryingListener<T> listener, SubscriptionFeed feed,
			CurrentCall call, Supplier<ReplicaView> view, StorageAccess access) {
		this.position = from;
		this.profile = profile;
		this.access = access;
		this.proven = !profile.needsProof();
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

	boolean isProven() {
		return this.proven;
	}

	/** Checks the first position of a watch, and returns false if that has to wait. */
	boolean prove() {
		Watch<T> entries = this.profile.entryWatch();
		Boolean done = (entries != null) ? this.access.tryRun(() -> {
			entries.prove(new History(this.view.get(), stored()));
			return true;
		}) : this.call.awaitNode(() -> {
			Objects.requireNonNull(this.profile.eventWatch()).prove();
			return true;
		});
		this.proven = done != null;
		return this.proven;
	}

	/** Takes a step, and returns false if a watch has to wait for the storage. */
	boolean take(Step step) {
		// Only the listener or a query can have left the thread interrupted.
		Thread.interrupted();
		if (step instanceof Step.Recent recent) {
			deliver(recent.from(), recent.entries());
		}
		else if (step instanceof Step.Stored stored) {
			return skipEntries(stored.to()) || deliverStored(stored.to());
		}
		return true;
	}

	/** Returns the stored log, whose reads wait while the storage is unavailable. */
	private LogSource stored() {
		return new PatientLog(this.view.get().stored(), this::pause);
	}

	/** Moves a listener on that does not need the next entries, and returns if it did. */
	private boolean skipEntries(long to) {
		EventWatch<T> events = this.profile.eventWatch();
		if (events != null) {
			deliver(this.call.awaitNode(() -> events.next(to)));
			return true;
		}
		if (this.profile.follower() != null) {
			give(new LogEntry.Trimmed<>(to), to);
			return true;
		}
		Supplier<OptionalLong> checkpoint = this.profile.checkpoint();
		return checkpoint != null && skipToCheckpoint(checkpoint, to);
	}

	private boolean skipToCheckpoint(Supplier<OptionalLong> checkpoint, long to) {
		if (checkpoint.get().isEmpty()) {
			// The listener reads and checks its checkpoint in its first call.
			give(new LogEntry.Trimmed<>(this.position), this.position);
		}
		long end = Math.min(to, checkpoint.get().orElse(0));
		boolean skips = end > this.position;
		if (skips) {
			give(new LogEntry.Trimmed<>(end), end);
		}
		return skips;
	}

	private void deliver(EventWatch.Piece piece) {
		for (Runnable event : piece.calls()) {
			if (!this.listener.give(Runnable::run, event, this.position)) {
				return;
			}
		}
		pass(piece.end());
	}

	private boolean deliverStored(long to) {
		List<Entry> entries = this.access.tryRun(() -> stored().entries(this.position, to, this.profile.pieceBytes()));
		if (entries == null) {
			return false;
		}
		if (entries.isEmpty()) {
			return deliverCompacted();
		}
		deliver(this.position, entries);
		return true;
	}

	private boolean deliverCompacted() {
		LogReader compacted = new LogReader(stored(), this.view.get()::indexes);
		Optional<SnapshotInput> snapshot = compacted.openSnapshot(this.position);
		PieceListener<T> state = this.profile.state();
		if (state != null && snapshot.isPresent()) {
			deliver(snapshot.get(), state);
			return true;
		}
		LogEntry<Payload> entry = this.access.tryRun(() -> compacted.read(this.position)
			.orElseThrow(() -> new IllegalStateException("There is no entry " + this.position)));
		if (entry instanceof LogEntry.Trimmed<Payload> trimmed) {
			giveCompacted(trimmed, trimmed.index());
		}
		else if (entry instanceof LogEntry.Snapshotted<Payload> snapshotted) {
			giveCompacted(snapshotted, snapshotted.index());
		}
		return entry != null;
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
			PieceListener<T> state = this.profile.state();
			if (state != null) {
				this.call.make(state::pieceTaken, this.position);
			}
		}
	}

	private void pause(StorageUnavailableException reason) {
		logger.warn("Log {}: the entries from index {} on can't be read, which is tried again: {}",
				this.view.get().log(), this.position, reason.getMessage());
		// No caller may conclude from an answer that the position of a watch is accepted.
		this.feed.pause(RETRY, this.proven ? this.position : -1);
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
		Watch<T> watch = this.profile.entryWatch();
		if (watch != null) {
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

	/** Runs the reads of the storage. */
	interface StorageAccess {

		/** For a listener with its own thread. */
		StorageAccess DIRECT = Supplier::get;

		/** Returns the result, or {@code null} if the listener is woken to try again. */
		<R> @Nullable R tryRun(Supplier<R> read);

	}

}
