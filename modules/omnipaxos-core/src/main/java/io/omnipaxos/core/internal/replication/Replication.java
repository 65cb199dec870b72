package io.omnipaxos.core.internal.replication;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.internal.replication.Followers.Follower;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.message.AcceptMessage.CatchUp;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Sends each follower the entries that it lacks, or tells it to catch up if there are too
 * many.
 */
final class Replication {

	private final LocalReplica local;

	private final Ballot ballot;

	private final AdoptedLog adopted;

	private final Followers followers;

	private @Nullable AcceptDecide lastAccept;

	/**
	 * The leader's log at the start of the Accept phase. Its length is the sync point.
	 */
	private record AdoptedLog(Ballot round, long length) {
	}

	Replication(LocalReplica local, Ballot adoptedRound, Followers followers) {
		this.local = local;
		this.ballot = local.log().promise();
		this.adopted = new AdoptedLog(adoptedRound, local.log().accepted());
		this.followers = followers;
	}

	/**
	 * Sends the followers that are in sync new entries, as far as their windows allow.
	 */
	void flush() {
		for (Follower follower : this.followers.all()) {
			FollowerProgress progress = follower.progress();
			if (progress.isInStep() && !progress.isCatchingUp()) {
				sendAccepts(follower.peer(), progress);
			}
		}
		this.lastAccept = null;
	}

	/**
	 * Answers a promise with the entries from where the two logs may differ, at least up
	 * to the sync point. If these are too many, or not in memory, the follower is told to
	 * catch up first.
	 */
	void sync(NodeId peer, FollowerProgress follower, LogPosition promise) {
		ReplicaLog log = this.local.log();
		boolean sameRound = promise.acceptedRound().equals(this.adopted.round());
		long common = sameRound ? Math.min(promise.acceptedIndex(), this.adopted.length()) : 0;
		long from = Math.max(common, promise.decidedIndex());
		if (!log.isInMemory(from)) {
			tellToCatchUp(peer, follower);
			return;
		}
		List<Entry> decided = log.entries(from, log.decided(), this.local.limits().maxPieceBytes());
		if (from + decided.size() < Math.min(log.decided(), this.adopted.length())) {
			tellToCatchUp(peer, follower);
			return;
		}
		List<Entry> entries = new ArrayList<>(decided);
		entries.addAll(log.entries(Math.max(from, log.decided()), this.adopted.length(), Long.MAX_VALUE));
		this.local.outbox().send(peer, new AcceptSync(this.ballot, promise, from, entries, log.decided()));
	}

	private void sendAccepts(NodeId peer, FollowerProgress follower) {
		ReplicaLog log = this.local.log();
		Limits limits = this.local.limits();
		while (follower.next() < log.accepted() && follower.bytesUnderWay() < limits.windowBytes()) {
			if (!log.isInMemory(follower.next())) {
				tellToCatchUp(peer, follower);
				return;
			}
			AcceptDecide accept = accept(follower.next(),
					Math.min(limits.maxPieceBytes(), limits.windowBytes() - follower.bytesUnderWay()));
			sendAccept(peer, follower, accept, Entry.sizeOf(accept.entries()));
		}
	}

	/** Followers with the same progress get the same message. */
	private AcceptDecide accept(long from, long room) {
		ReplicaLog log = this.local.log();
		AcceptDecide last = this.lastAccept;
		if (last != null && last.from() == from && Entry.sizeOf(last.entries()) <= room) {
			return last;
		}
		AcceptDecide accept = new AcceptDecide(this.ballot, from, log.entries(from, log.accepted(), room),
				log.decided());
		this.lastAccept = accept;
		return accept;
	}

	void tellDecided(NodeId peer, FollowerProgress follower) {
		sendAccept(peer, follower,
				new AcceptDecide(this.ballot, follower.next(), List.of(), this.local.log().decided()), 0);
	}

	private void sendAccept(NodeId peer, FollowerProgress follower, AcceptDecide accept, long bytes) {
		this.local.outbox().send(peer, accept);
		follower.sent(accept.from() + accept.entries().size(), bytes, accept.decidedIndex());
	}

	/**
	 * Tells a follower to fetch decided entries, and names another follower that has
	 * them, if there is one: a node that was paused does not know which others are ahead.
	 */
	void tellToCatchUp(NodeId peer, FollowerProgress follower) {
		long decided = this.local.log().decided();
		NodeId source = this.followers
			.ofMost((other) -> !other.equals(peer) && this.followers.matchOf(other) >= decided)
			.orElse(this.local.self());
		follower.sentToCatchUp();
		this.local.outbox().send(peer, new CatchUp(this.ballot, decided, source));
	}

}
