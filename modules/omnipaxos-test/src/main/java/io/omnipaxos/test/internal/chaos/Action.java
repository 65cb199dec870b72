package io.omnipaxos.test.internal.chaos;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.DiskFaults;
import io.omnipaxos.test.internal.simulation.LinkFaults;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulatedNode;
import org.jspecify.annotations.Nullable;

/** An action on a cluster at a certain time of a run. */
public sealed interface Action {

	/** Executes the action. */
	void on(SimulatedCluster cluster);

	/** Appends an entry. */
	record Append(NodeId node, String text) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.append(this.node, this.text);
		}

	}

	/** Requests a read barrier. */
	record Barrier(NodeId node) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.readBarrier(this.node);
		}

	}

	/** Proposes a stop-sign. */
	record Reconfigure(NodeId node, ClusterConfig next) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.reconfigure(this.node, this.next, "");
		}

	}

	/** Ends the configuration of a node, with the same nodes in the next one. */
	record EndConfiguration(NodeId node) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.reconfigure(this.node, cluster.node(this.node).cluster().next(), "");
		}

	}

	/** Starts a node in the next configuration, if there is one. */
	record GoOn(NodeId node, boolean anew) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.goOn(this.node, this.anew);
		}

	}

	/** Trims a part of a node's log, or as much as possible. */
	record Trim(NodeId node, double share) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.compact(this.node, "trim " + this.share, false,
					(replica) -> replica.trim(upTo(replica, this.share)));
		}

	}

	/** Replaces a part of a node's decided entries, or all of them, by a snapshot. */
	record Snapshot(NodeId node, double share, boolean localOnly) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.compact(this.node, "snapshot " + this.share + (this.localOnly ? " here" : " everywhere"), true,
					(replica) -> replica.snapshot(upTo(replica, this.share), this.localOnly));
		}

	}

	/** Changes a node's priority. */
	record Priority(NodeId node, int priority) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.tell(this.node, "priority " + this.priority, (replica) -> replica.setPriority(this.priority));
		}

	}

	/** Tells a node to take over. */
	record TakeOver(NodeId node) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.tell(this.node, "take over", OmniPaxos::tryBecomeLeader);
		}

	}

	/** Tells the leader to hand over. */
	record HandOver() implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			SimulatedNode leader = cluster.leader();
			if (leader != null) {
				cluster.tell(leader.pid(), "hand over", OmniPaxos::handOver);
			}
		}

	}

	/** Cuts or restores one direction of a link. */
	record Cut(NodeId from, NodeId to, boolean cut) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			if (this.cut) {
				cluster.links().cutOneWay(this.from, this.to);
			}
			else {
				cluster.links().healOneWay(this.from, this.to);
			}
		}

	}

	/** Keeps some links and cuts all others. */
	record Partition(Graph graph) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.links().keepOnly(this.graph::links);
		}

	}

	/** Restores every link. */
	record Heal() implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.links().keepOnly((from, to) -> true);
		}

	}

	/** Tells every node which of its links are available. */
	record Announce() implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.links().announce();
		}

	}

	/** Tells every node which of its connections are lost. */
	record AnnounceLosses() implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.links().announceLosses();
		}

	}

	/** Tells a node that it has lost a peer, which may not be true. */
	record AnnounceLoss(NodeId node, NodeId peer) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.links().announceLoss(this.node, this.peer);
		}

	}

	/** Changes the faults of all links. */
	record BadLinks(LinkFaults faults) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.links().faults(this.faults);
		}

	}

	/** Changes the faults of one direction of a link. */
	record BadLink(NodeId from, NodeId to, LinkFaults faults) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.links().faults(this.from, this.to, this.faults);
		}

	}

	/** Changes the speed of a disk. */
	record SlowDisk(NodeId node, DiskFaults faults) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.node(this.node).diskFaults(this.faults);
		}

	}

	/** Makes a disk fail after some calls. */
	record FailDisk(NodeId node, int calls, boolean done) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.node(this.node).storage().failAfter(this.calls, this.done);
		}

	}

	/** Makes a snapshotter fail after some calls. */
	record FailSnapshotter(NodeId node, int calls) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.failSnapshotter(this.node, this.calls);
		}

	}

	/** Makes a storage full, or frees its space again. */
	record FillStorage(NodeId node, boolean full) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.node(this.node).storage().fill(this.full);
		}

	}

	/** Makes a storage unavailable for reads, or available again. */
	record TakeStorageAway(NodeId node, boolean away) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.node(this.node).storage().away(this.away);
		}

	}

	/** Cuts the power of a node. */
	record Crash(NodeId node, boolean writeSurvives) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			if (this.writeSurvives) {
				cluster.crashAfterWriting(this.node);
			}
			else {
				cluster.crash(this.node);
			}
		}

	}

	/** Cuts the power of the leader. */
	record CrashLeader(boolean writeSurvives) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			SimulatedNode leader = cluster.leader();
			if (leader != null) {
				new Crash(leader.pid(), this.writeSurvives).on(cluster);
			}
		}

	}

	/** Stops a node and deletes its storage, if the others do not need it. */
	record LoseStorage(NodeId node) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.loseStorage(this.node);
		}

	}

	/** Starts a node if it is not running. */
	record Restart(NodeId node) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			cluster.restart(this.node);
		}

	}

	/** Pauses a node, or resumes it. */
	record Pause(NodeId node, boolean paused) implements Action {

		@Override
		public void on(SimulatedCluster cluster) {
			if (this.paused) {
				cluster.pause(this.node);
			}
			else {
				cluster.resume(this.node);
			}
		}

	}

	/**
	 * Returns {@code null} for the whole share, as the node knows best how far it can go.
	 */
	private static @Nullable Long upTo(OmniPaxos replica, double share) {
		if (share == 1) {
			return null;
		}
		long compacted = replica.indexes().compacted();
		return compacted + Math.round(share * (replica.indexes().decided() - compacted));
	}

}
