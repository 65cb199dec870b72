package io.omnipaxos.autoconfigure.console;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.inspect.HeldLocks;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Collects what the application has, as this instance sees it. Thread-safe. */
final class Inventory {

	private static final Logger logger = LoggerFactory.getLogger(Inventory.class);

	private static final int PATIENCE_SECONDS = 1;

	private final OmniPaxosNode node;

	private final Listeners listeners;

	private final Jobs jobs;

	private final ObjectProvider<ClusterLocks> locks;

	private final boolean showsEntries;

	Inventory(OmniPaxosNode node, Listeners listeners, ConfigurableListableBeanFactory beans, boolean showsEntries) {
		this.node = node;
		this.listeners = listeners;
		this.jobs = new Jobs(beans);
		this.locks = beans.getBeanProvider(ClusterLocks.class);
		this.showsEntries = showsEntries;
	}

	Contents take() {
		Map<String, StateStatus> states = new HashMap<>();
		Replicated.allOn(this.node).forEach((state) -> states.put(state.log().name(), state.status()));
		List<LogRow> logs = this.node.logs()
			.stream()
			.map((log) -> new LogRow(log.name(), log.indexes().decided(), log.indexes().compacted(),
					states.get(log.name()), Room.of(log).size(log.name()), Room.of(log).roomOf(log.name())))
			.toList();
		// Asking for the bean would add the log of the locks.
		Locks held = states.containsKey(ClusterLocks.log().name()) ? locks() : Locks.NONE;
		return new Contents(Instant.now(), logs, this.listeners.describe(), this.jobs.describe(), held);
	}

	private @Nullable Locks locks() {
		try {
			return (this.locks.getIfUnique() instanceof HeldLocks all)
					? Locks.of(all.held().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join(), this.node::nameOf,
							this.showsEntries)
					: null;
		}
		catch (CompletionException ex) {
			logger.debug("The console can't read the locks", ex);
			return null;
		}
	}

	/**
	 * What the application has.
	 *
	 * @param now the time of this instance, as that of the browser may differ
	 * @param locks {@code null} if they can't be read
	 */
	record Contents(Instant now, List<LogRow> logs, List<Listeners.Row> listeners, List<Jobs.Row> jobs,
			@Nullable Locks locks) {
	}

	/** A log, and its state if it has one, with the bytes that it takes and may take. */
	record LogRow(String name, long decided, long compacted, @Nullable StateStatus state, long size, long room) {
	}

}
