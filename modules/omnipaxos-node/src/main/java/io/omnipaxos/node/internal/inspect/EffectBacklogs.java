package io.omnipaxos.node.internal.inspect;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Implemented by the library's own {@code StateEffects}. */
public interface EffectBacklogs {

	/** Returns what each effect of a state has to do, on whichever node it runs. */
	CompletableFuture<List<Backlog>> backlogs();

	/**
	 * The open events of an effect.
	 *
	 * @param first index of the command that has published the oldest one, or -1
	 */
	record Backlog(String effect, int events, long first, boolean paused) {
	}

}
