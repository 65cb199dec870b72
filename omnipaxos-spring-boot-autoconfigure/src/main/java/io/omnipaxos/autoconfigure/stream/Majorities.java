package io.omnipaxos.autoconfigure.stream;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Finds the sources for which this node has lost the majority. Their streams would only
 * be silent. For the thread of the hub.
 */
final class Majorities {

	/** An election takes fewer. Ticks are counted, so a pause of this process is none. */
	private static final int PATIENCE_TICKS = 5;

	private final Map<ChangeSource, Probe> probes = new HashMap<>();

	/** Asks for the sources that have clients, and returns the lost ones. */
	Set<ChangeSource> tick(Set<ChangeSource> used) {
		this.probes.forEach((source, probe) -> {
			if (!used.contains(source)) {
				probe.answer.cancel(false);
			}
		});
		this.probes.keySet().retainAll(used);
		return used.stream()
			.filter((source) -> this.probes.computeIfAbsent(source, (key) -> new Probe()).tick(source) > PATIENCE_TICKS)
			.collect(Collectors.toSet());
	}

	private static final class Probe {

		private CompletableFuture<?> answer = CompletableFuture.completedFuture(true);

		private int silence;

		int tick(ChangeSource source) {
			boolean done = this.answer.isDone();
			this.silence = (done && !this.answer.isCompletedExceptionally()) ? 1 : this.silence + 1;
			if (done) {
				this.answer = source.confirm();
			}
			return this.silence;
		}

	}

}
