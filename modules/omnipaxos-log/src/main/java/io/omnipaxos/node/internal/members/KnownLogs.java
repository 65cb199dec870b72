package io.omnipaxos.node.internal.members;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.Survey.Answer;
import io.omnipaxos.support.internal.text.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs that exist in the cluster, also those that the release of this node lacks. One
 * that exists never begins again, as nodes that are away may have it.
 * <p>
 * Each log has a count of its beginnings and ends, so it exists while that is odd. Nodes
 * tell each other their counts, and keep the highest. A node that has data of a log
 * contradicts its end. Thread-safe, except for the ticks.
 */
final class KnownLogs {

	private static final Logger logger = LoggerFactory.getLogger(KnownLogs.class);

	private final StorageFactory storage;

	private final Collection<Replica> replicas;

	private final Set<String> dropped;

	private final Map<String, Integer> counts;

	private final Repetitions repetitions = new Repetitions();

	/** Logs of other releases that a warning has named. */
	private final Set<String> named = new HashSet<>();

	private volatile Map<String, Integer> told;

	/**
	 * Begins with the stored counts.
	 * @param dropped logs in the storage that the release does not have
	 */
	KnownLogs(StorageFactory storage, Collection<Replica> replicas, Set<String> dropped) {
		this.storage = storage;
		this.replicas = replicas;
		this.dropped = dropped;
		this.told = Map.copyOf(storage.knownLogs());
		this.counts = new ConcurrentHashMap<>(this.told);
	}

	Set<String> dropped() {
		return this.dropped;
	}

	/** Returns the counts that others may rely on, as they were stored. */
	Map<String, Integer> told() {
		return this.told;
	}

	Map<String, Integer> counts() {
		return Map.copyOf(this.counts);
	}

	boolean exists(String log) {
		return exists(log, this.counts);
	}

	static boolean exists(String log, Map<String, Integer> counts) {
		return isOdd(counts.getOrDefault(log, 0));
	}

	private static boolean isOdd(int count) {
		return count % 2 == 1;
	}

	/** Warns if a log that begins has had an end. */
	void begins(String log) {
		if (this.counts.getOrDefault(log, 0) > 1 && this.repetitions.isDue(NodeId.NONE, "begins " + log)) {
			logger.warn("Log {} starts empty. An earlier release had it, and its entries have ended with the last node"
					+ " that had them", log);
		}
	}

	/** Records that a log exists, unless more is known of it. */
	void presume(String log) {
		this.counts.putIfAbsent(log, 1);
	}

	/** Records that a log may begin again. */
	void end(String log) {
		this.counts.computeIfPresent(log, (name, count) -> isOdd(count) ? count + 1 : count);
	}

	void learn(Map<String, Integer> others) {
		others.forEach((log, count) -> this.counts.merge(log, count, Math::max));
	}

	/** A node reports a log that has begun before it has stored its count. */
	void learn(Answer answer) {
		learn(answer.standing().known());
		answer.logs((log) -> !log.untouched()).forEach(this::presume);
	}

	/**
	 * Adds the logs of this node, and stores all changes.
	 * @param stops whether this node is stopping, so that its data contradicts no end
	 */
	void tick(boolean stops) {
		for (Replica replica : this.replicas) {
			if (!LogReport.isUntouched(replica)) {
				has(replica.view().log(), !stops && replica.view().indexes().decided() > 0);
			}
		}
		this.dropped.forEach((log) -> has(log, !stops));
		if (!this.counts.equals(this.told)) {
			Map<String, Integer> changed = Map.copyOf(this.counts);
			warnOfRenaming(changed);
			store(changed);
		}
	}

	/**
	 * A release that adds one log and drops another may have renamed a class. An empty
	 * storage doesn't show that, and the data is only there until the update has ended.
	 */
	private void warnOfRenaming(Map<String, Integer> known) {
		List<String> own = this.replicas.stream().map((replica) -> replica.view().log()).toList();
		if (own.stream().allMatch((log) -> isOdd(known.getOrDefault(log, 0)))) {
			return;
		}
		known.forEach((log, count) -> {
			if (isOdd(count) && !own.contains(log) && !this.dropped.contains(log) && !log.startsWith("omnipaxos.")
					&& this.named.add(log)) {
				logger.warn("This cluster has the log {}, but no type of the application has this name. If a class was"
						+ " renamed, stop the update: a log in memory is lost with the last node that has it. Keep the"
						+ " name with @ReplicatedState(name = \"{}\") or @ReplicatedEntry(name = \"{}\")", log, log,
						log);
			}
		});
	}

	private void has(String log, boolean keepsData) {
		this.counts.merge(log, 1, (count, first) -> (keepsData && !isOdd(count)) ? count + 1 : count);
	}

	private void store(Map<String, Integer> changed) {
		try {
			this.storage.rememberLogs(changed);
			this.told = changed;
		}
		catch (StorageException ex) {
			if (this.repetitions.isDue(NodeId.NONE, "store")) {
				logger.warn("This node can't store which logs its cluster has, and tries again", ex);
			}
		}
	}

}
