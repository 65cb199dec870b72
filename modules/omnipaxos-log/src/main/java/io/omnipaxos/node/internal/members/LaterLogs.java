package io.omnipaxos.node.internal.members;

import java.util.HashMap;
import java.util.Map;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.internal.log.Replica;

/**
 * Applies a change of the members to all logs: after one log has switched to new members,
 * the leaders of the others propose the same. So a change completes even if the node that
 * started it has failed. If a log that this node lacks has begun in that configuration,
 * the node gets it from the members. Where nodes come and go, a log may get only
 * {@linkplain ClusterView#votersOf some of the members}. For one thread.
 */
final class LaterLogs {

	private final ChangeContext context;

	private final Map<Replica, Proposal> proposed = new HashMap<>();

	/** The last configuration for which outdated answers were replaced. */
	private int askedAgainIn;

	LaterLogs(ChangeContext context) {
		this.context = context;
	}

	void tick() {
		Membership latest = this.context.first().view().membership();
		if (latest == null) {
			return;
		}
		for (Replica replica : this.context.replicas()) {
			ReplicaStatus status = replica.view().status();
			if (status.configuration().configurationId() >= latest.configuration().configurationId()) {
				continue;
			}
			if (status.indexes().accepted() == 0 && !status.connectivity().leader()) {
				replica.command((core) -> core.learnWith(latest));
				if (this.context.automatic()) {
					// A voter that lacks the log may have opened it before its holder had
					// a vote.
					replica.command((core) -> core.askAlso(latest.configuration()));
				}
			}
			if (status.role() == Role.LEADING && !status.isStopped()) {
				follow(replica, latest);
			}
		}
	}

	private void follow(Replica replica, Membership latest) {
		Proposal before = this.proposed.get(replica);
		if (this.context.automatic()) {
			followWithHolders(replica.view().log());
		}
		else if (before == null || before.isOver()) {
			this.proposed.put(replica, Proposal.make(replica, latest, Payload.EMPTY));
		}
	}

	/** A log that none of the members has stays behind, and ends with its last node. */
	private void followWithHolders(String name) {
		ClusterView view = this.context.view();
		LogView log = view.log(name).orElseThrow();
		int latest = view.present().configurationId();
		if (view.awaits(view.voters())) {
			this.context.survey().ask(view.voters());
		}
		else if (this.askedAgainIn != latest && view.voters().stream().anyMatch((one) -> view.lacksEntries(one, log))) {
			this.askedAgainIn = latest;
			this.context.survey().forget();
		}
		else {
			view.following(log).ifPresent((next) -> this.context.changeNow(name, next));
		}
	}

}
