package io.omnipaxos.node.internal.members;

import java.util.List;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import org.jspecify.annotations.Nullable;

/**
 * A log of this node at one moment.
 *
 * @param name name of the log
 * @param status status of its replica
 * @param report what other nodes are told of it
 * @param settled whether it has decided something since its last change of members
 * @param stopped why its replica has stopped, or {@code null} if that runs
 */
record LogView(String name, ReplicaStatus status, LogReport report, boolean settled, @Nullable String stopped) {

	static LogView of(Replica replica) {
		ReplicaView log = replica.view();
		ReplicaStatus status = log.status();
		Notice.MembersChanged change = log.members();
		LogReport report = LogReport.of(replica);
		return new LogView(log.log(), status, report, change == null || report.decided() > change.index(),
				log.isStopped() ? log.stoppedException().getMessage() : null);
	}

	ClusterConfig configuration() {
		return this.status.configuration();
	}

	List<NodeId> voters() {
		return configuration().nodes();
	}

	boolean hasEntries() {
		return this.report.decided() > 0;
	}

	boolean hasLeader() {
		return this.status.connectivity().leader();
	}

	/** Returns whether the log is in a configuration, or in a later one. */
	boolean hasReached(ClusterConfig other) {
		return configuration().configurationId() >= other.configurationId();
	}

	/** Returns whether this node leads the log, which is deciding a change of members. */
	boolean leadsChange() {
		return this.status.role().leads() && hasLeader() && this.status.stopSign() != null;
	}

}
