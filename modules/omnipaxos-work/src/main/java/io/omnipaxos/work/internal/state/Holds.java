package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.lock.internal.LockLoop;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.state.RunCommand.Begin;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import org.jspecify.annotations.Nullable;

/**
 * Keeps new works from running until their caller has evicted its caches. The works exist
 * meanwhile, so the callbacks of the commit can use them. A hold travels in the trace of
 * a start, and its release in a {@link Begin} that belongs to no turn, so neither rules
 * out a rollback. The releases are no part of the state. For the thread of the state.
 */
public final class Holds {

	private static final String KEY = "omnipaxos-hold";

	private static final String NAME = Names.internal("end of hold");

	/** The caller may have crashed, or a snapshot may have replaced the release. */
	private static final long LONGEST_MILLIS = 5000;

	private static final int KEPT = 5000;

	/** By the latest holds. */
	private final Map<String, CompletableFuture<Boolean>> releases = new LinkedHashMap<>();

	public static Start add(Start start, String hold) {
		Map<String, String> trace = new HashMap<>(Objects.requireNonNullElse(start.trace(), Map.of()));
		trace.put(KEY, hold);
		return new Start(start.id(), start.method(), start.argument(), trace);
	}

	/** Returns a trace as the application has made it. */
	public static Map<String, String> without(Map<String, String> trace) {
		Map<String, String> own = new HashMap<>(trace);
		own.remove(KEY);
		return own;
	}

	public static Begin release(String hold) {
		return new Begin(hold, Work.NONE, NAME, 0);
	}

	/** Applies a release, and ignores all other commands. */
	void receive(Begin command) {
		if (command.turn() == Work.NONE && command.name().equals(NAME)) {
			releaseOf(command.id()).complete(true);
		}
	}

	/** Returns the hold of a work. A child only has that of its parent. */
	public @Nullable Hold of(Work work) {
		String hold = (work.trace != null && work.parent == null && !work.hasBegun()) ? work.trace.get(KEY) : null;
		return (hold != null && work.started != null) ? new Hold(releaseOf(hold), work.started) : null;
	}

	private CompletableFuture<Boolean> releaseOf(String hold) {
		if (this.releases.size() > KEPT) {
			this.releases.remove(this.releases.keySet().iterator().next());
		}
		return this.releases.computeIfAbsent(hold, (first) -> new CompletableFuture<>());
	}

	/** What a run waits for. Its times are in milliseconds. */
	public record Hold(CompletableFuture<?> released, long since) {

		public void await(long now) {
			long rest = LONGEST_MILLIS - Math.max(0, now - this.since);
			if (rest > 0) {
				LockLoop.await(this.released, Duration.ofMillis(rest));
			}
		}

	}

}
