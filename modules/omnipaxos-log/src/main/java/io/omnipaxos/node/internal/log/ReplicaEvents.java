package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.TakeOver;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.NodeListener;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.text.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Tells listeners and subscriptions about events of a log. Logs their exceptions. */
public final class ReplicaEvents {

	private static final Logger logger = LoggerFactory.getLogger(ReplicaEvents.class);

	private final String log;

	private final List<NodeListener> listeners;

	private final Taps taps;

	private final Taps watches;

	/** Time of the last log line about invalid messages. For the replica's thread. */
	private final Repetitions repetitions = new Repetitions();

	private final Standstill standstill = new Standstill();

	private final ForgetfulTrim forgetfulTrim;

	private final Supplier<Map<NodeId, String>> names;

	private Level elections = Level.INFO;

	/**
	 * Creates an object without subscriptions.
	 * @param names returns names of nodes that are better than their numbers
	 */
	public ReplicaEvents(String log, List<NodeListener> listeners, ForgetfulTrim forgetfulTrim,
			Supplier<Map<NodeId, String>> names) {
		this.log = log;
		this.names = names;
		this.taps = new Taps("omnipaxos-listeners-%s".formatted(log));
		this.watches = new Taps("omnipaxos-watchers-%s".formatted(log));
		this.forgetfulTrim = forgetfulTrim;
		this.listeners = List.copyOf(listeners);
	}

	/** The log has the same voter permanently. To be called before the replica starts. */
	public void hideElections() {
		this.elections = Level.DEBUG;
	}

	/** Returns the name of the log. */
	String log() {
		return this.log;
	}

	public void add(DecidedTap tap) {
		this.taps.add(tap);
	}

	/** Adds one of the many taps for which the node's own must not wait. */
	public void addWatch(DecidedTap tap) {
		this.watches.add(tap);
	}

	public void remove(DecidedTap tap) {
		this.taps.remove(tap);
		this.watches.remove(tap);
	}

	/**
	 * Returns whether the configuration has ended, which is reported once it is on the
	 * disk. A loop, because this runs for every event.
	 */
	static boolean hasEnded(List<Notice> notices) {
		for (Notice notice : notices) {
			if (notice instanceof Notice.Stopped) {
				return true;
			}
		}
		return false;
	}

	void tell(Notice notice) {
		switch (notice) {
			case Notice.Decided decided -> {
				this.taps.decided(decided.from(), decided.entries());
				this.watches.decided(decided.from(), decided.entries());
			}
			case Notice.SnapshotInstalled installed -> forEachTap((tap) -> tap.decided(installed.snapshot().index()));
			case Notice.LeaderChanged change -> leaderChanged(change);
			case Notice.Stopped stopped -> {
				logger.info("Log {}: the configuration was ended by {}, the next one is {}", this.log,
						stopped.stopSign().id(), stopped.stopSign().next());
				forEachTap((tap) -> tap.sealed(stopped.index() + 1));
				tellListeners((listener) -> listener.configurationStopped(this.log, stopped));
			}
			case Notice.MembersChanged change -> membersChanged(change);
			case Notice.CatchUpImpossible lack -> catchUpImpossible(lack);
			case Notice.Compacted done when this.forgetfulTrim.begins(done) -> {
				logger.warn("Log {}: it is in memory, and was trimmed up to {}. A node that restarts is empty, and"
						+ " can no longer get the trimmed entries, so it can't catch up. Take snapshots instead",
						this.log, done.index());
			}
			case Notice.MessageRefused refused -> logRefused(refused);
			case Notice.ProposalRefused _, Notice.ProposalUnknown _, Notice.BarrierReached _, Notice.Compacted _,
					Notice.CompactionFailed _, Notice.Renewed _, Notice.StorageAway _ -> {
				// These need no line in the log, and no listener.
			}
		}
	}

	private void leaderChanged(Notice.LeaderChanged change) {
		NodeId leader = change.leader();
		logger.atLevel(this.elections)
			.log("Log {}: {} leads with ballot {}", this.log, (leader != null) ? name(leader) : "no node",
					change.ballot());
		tellListeners((listener) -> listener.leaderChanged(this.log, change));
	}

	private void membersChanged(Notice.MembersChanged change) {
		logger.info("Log {}: continues in {}, where this node {}, from index {}", this.log,
				change.membership().configuration().describe(this::name), change.member() ? "votes" : "has no vote",
				change.index());
		this.forgetfulTrim.members(change.membership().configuration().nodes().size());
		tellListeners((listener) -> listener.membersChanged(this.log, change));
	}

	private void catchUpImpossible(Notice.CatchUpImpossible lack) {
		logger.error("Log {}: this node lacks the entries from {} on, and the other nodes have trimmed them up to"
				+ " {}. It can't catch up", this.log, lack.from(), lack.availableFrom());
		tellListeners((listener) -> listener.catchUpImpossible(this.log, lack));
	}

	private String name(NodeId node) {
		return this.names.get().getOrDefault(node, node.toString());
	}

	void tookOver(Ballot ballot, TakeOver reason) {
		logger.info("Log {}: this node becomes the leader: {}", this.log, reason);
		tellListeners((listener) -> listener.tookOver(this.log, ballot, reason));
	}

	/** Checks the replica from time to time. For the replica's thread. */
	void look(ReplicaStatus status) {
		if (this.standstill.begins(status, System.nanoTime())) {
			logger.warn("Log {}: the storage is full, and appends wait. Take a snapshot. A trim can only drop"
					+ " entries that all nodes have: {}", this.log, decidedByEach(status));
		}
	}

	private static String decidedByEach(ReplicaStatus status) {
		return Stream
			.concat(Stream.of("%s has decided %s".formatted(status.pid(), status.indexes().decided())),
					status.peers().stream().map((peer) -> "%s %s".formatted(peer.pid(), peer.decidedIndex())))
			.collect(Collectors.joining(", "));
	}

	/** A peer must not be able to fill the log file. */
	private void logRefused(Notice.MessageRefused refused) {
		if (refused.nonsense().equals(Notice.MessageRefused.ANOTHER_LOG)) {
			logger.error("Log {}: {} has another log than this node, and they ignore each other. The storage of"
					+ " one of them was used in another cluster. Start that node with its previous storage, or"
					+ " with an empty one, and add it again", this.log, name(refused.from()));
			return;
		}
		if (this.repetitions.isDue(refused.from(), "nonsense")) {
			logger.warn("Log {}: an invalid message from {} was ignored: a {} with {}. This is logged once per minute",
					this.log, name(refused.from()), refused.message(), refused.nonsense());
		}
	}

	/**
	 * The replica has failed.
	 * @param cause cause of the failure
	 * @param stopping whether it was stopping anyway: its storage may have been removed
	 * first
	 */
	void failed(Throwable cause, boolean stopping) {
		if (stopping) {
			logger.warn("Log {}: this node's replica has stopped before it had completed all requests. The stored"
					+ " log is consistent", this.log, cause);
			return;
		}
		if (cause instanceof LogDivergedException) {
			logger.error("Log {}: {}", this.log, cause.getMessage());
		}
		else {
			logger.error("Log {}: this node's replica has failed and stopped. The stored log is consistent. Fix the"
					+ " cause, and restart the node", this.log, cause);
		}
		tellListeners((listener) -> listener.replicaFailed(this.log, cause));
	}

	void stopped(ReplicaStoppedException reason) {
		forEachTap((tap) -> tap.stopped(reason));
	}

	void closeTaps() {
		this.taps.close();
		this.watches.close();
	}

	private void forEachTap(Consumer<DecidedTap> action) {
		this.taps.forEach(action);
		this.watches.forEach(action);
	}

	private void tellListeners(Consumer<NodeListener> event) {
		for (NodeListener listener : this.listeners) {
			try {
				event.accept(listener);
			}
			// Also catches errors: the system may be unable to start a thread for a
			// listener.
			catch (Throwable ex) {
				logger.error("Log {}: {} threw an exception", this.log, listener, LogLines.escape(ex));
			}
		}
	}

}
