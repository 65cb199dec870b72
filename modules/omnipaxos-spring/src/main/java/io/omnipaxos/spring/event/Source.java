package io.omnipaxos.spring.event;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.node.internal.place.LogPlace;
import io.omnipaxos.node.internal.place.ProjectedLog;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.StateCopy;
import org.jspecify.annotations.Nullable;

/** The source of a projection: the events of a state, or the entries of a log. */
interface Source {

	/** Shorter than the time that closing a subscription may take. */
	int PATIENCE_SECONDS = 5;

	/** Returns the log to which the positions refer. */
	ProjectedLog<?> log();

	/** Returns what passes its events to the projection. */
	Projector projector();

	/**
	 * Returns whether the log drops old entries by itself, so that none may be skipped
	 * unasked.
	 */
	default boolean hasRetention() {
		return PlainLogs.hasRetention(log());
	}

	/** Returns the names of the cluster and the log, as a position has them. */
	default String owner() {
		return ownerOf(log());
	}

	static String ownerOf(ReplicatedLog<?> log) {
		return StoredText.plain(log.clusterName() + "/" + log.name());
	}

	/**
	 * Returns what distinguishes a position from the same one in another history.
	 * @param index index up to which everything is decided
	 */
	LogPlace place(long index);

	/**
	 * Returns what distinguishes the position after the last entry or event from the same
	 * one in another history.
	 */
	default LogPlace placeAfterEntry(Position position) {
		return place(position.afterEntry());
	}

	/**
	 * Returns what distinguishes the position after some events from others: the entry at
	 * that position.
	 */
	String entryAfter(List<? extends Event<?>> events);

	/** Returns whether events are sufficient to fill the tables of a new projection. */
	boolean isComplete();

	/**
	 * Returns the copy with which tables can be filled, or {@code null} if there is none.
	 */
	@Nullable StateCopy<?> copy();

	/**
	 * Returns the earliest copy with which the projection can start over, after reading
	 * what follows it.
	 * @param length length of the log
	 * @throws IllegalStateException with the reason, if there is none
	 */
	StateCopy<?> checkedCopy(long length);

	/** Returns whether the copy at an index stands for any events. */
	boolean hasEventsBefore(long index);

	/** Begins to pass events to the projection. */
	Subscription subscribe(FollowOptions options);

	/**
	 * Returns whether an index is beyond the end of the log. Only asks the other nodes if
	 * this one has fewer entries.
	 */
	default boolean isBeyond(long index) {
		return index > log().indexes().decided() && index > answer(log().readBarrier());
	}

	/** Waits until this node has caught up, and returns the length of the log. */
	default long catchUp() {
		return answer(log().readBarrier());
	}

	/** Waits for an answer that requires other nodes. */
	static <R> R answer(CompletableFuture<R> asked) {
		try {
			return asked.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
		}
		catch (CompletionException ex) {
			throw new PositionUnavailableException("The position where to continue is not known yet", ex.getCause());
		}
	}

}
