package io.omnipaxos.core.internal.dispatch;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.internal.log.Fork;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.ElectionMessage.Forks;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.SessionTable;

/**
 * Stops a replica whose decided entries may not be a prefix of a log that another node
 * has continued alone. A log that has {@linkplain Fork forks} names them in every request
 * for decided entries and in every piece, so entries never pass from one branch to
 * another.
 */
public final class SameBranch {

	private final LocalReplica local;

	private final Set<NodeId> connected = new TreeSet<>();

	/**
	 * The forks of the node that has sent the last decided entries. These may end between
	 * the beginning of a fork and its stop-sign.
	 */
	private List<Fork> followed = List.of();

	/** Decided index after those entries. */
	private long followedTo;

	public SameBranch(LocalReplica local) {
		this.local = local;
	}

	/** Warns a node now, and in each heartbeat round. */
	public void connected(NodeId node) {
		this.connected.add(node);
		warn(node);
	}

	public void disconnected(NodeId node) {
		this.connected.remove(node);
	}

	/** A warning may be lost, and a node of another branch has no reason to ask. */
	void warnAgain() {
		this.connected.forEach(this::warn);
	}

	/** Tells a node the forks of this log, if it has any. */
	public void warn(NodeId node) {
		SessionTable own = forks();
		if (!own.last().isEmpty() && !node.equals(this.local.self())) {
			this.local.outbox().send(node, new Forks(own));
		}
	}

	/**
	 * Returns the forks that this log names: its own, and those whose entries it has
	 * begun to fetch, as other nodes may fetch these from here.
	 */
	public SessionTable forks() {
		ReplicaLog log = this.local.log();
		List<Fork> own = Fork.in(log.sessions());
		if (!this.followed.isEmpty() && log.decided() == this.followedTo) {
			Stream<Fork> begun = this.followed.stream().filter((fork) -> fork.common() < this.followedTo);
			own = Stream.concat(own.stream(), begun).toList();
		}
		return Fork.table(own, log.sessions());
	}

	/**
	 * Handles a message of a log with forks. If each of two logs has a fork that the
	 * other lacks, the later one counts: its operator has given up all other nodes.
	 * @param handling handles the message, unless the sender is on another branch
	 * @throws LogDivergedException if this replica is the one that has to stop
	 */
	void onMessage(NodeId from, SessionTable forks, Runnable handling) {
		ReplicaLog log = this.local.log();
		long decided = log.decided();
		List<Fork> theirs = Fork.in(forks);
		List<Fork> lacking = theirs.stream().filter((fork) -> !fork.isIn(log.sessions())).toList();
		List<Fork> onlyHere = Fork.in(log.sessions()).stream().filter((fork) -> !fork.isNamedIn(forks)).toList();
		if (!lacking.isEmpty() && onlyHere.stream().anyMatch((own) -> lacking.stream().allMatch(own::isAfter))) {
			warn(from);
			return;
		}
		if (lacking.stream().anyMatch((fork) -> !onlyHere.isEmpty() || hasPassed(fork))) {
			long common = Stream.concat(lacking.stream(), onlyHere.stream())
				.mapToLong(Fork::common)
				.min()
				.orElseThrow();
			throw new LogDivergedException(common, decided);
		}
		handling.run();
		if (log.decided() > decided) {
			this.followed = theirs;
			this.followedTo = log.decided();
		}
	}

	private boolean hasPassed(Fork fork) {
		long decided = this.local.log().decided();
		return decided > fork.common() && !(decided == this.followedTo && this.followed.contains(fork));
	}

}
