package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.support.internal.copy.Forks;

/**
 * Continues all logs with this node alone, after the majority of the voters is lost
 * permanently.
 */
record LoneNode(ChangeContext context) {

	/**
	 * Of two forks, the later one counts. But a node that keeps a majority in some logs
	 * has no fork there, and stops for any fork that it lacks. Its other logs must not
	 * stop the node that has made that one, so their forks are dated back. Not further:
	 * logs forget the oldest forks first.
	 */
	private static final Duration YIELDING = Duration.ofDays(1);

	/** Returns a future that completes once each log has decided something again. */
	CompletableFuture<ClusterConfig> start() {
		LostMajority loss = new LostMajority(this.context);
		String objection = loss.objection();
		if (objection != null) {
			return CompletableFuture.failedFuture(new IllegalStateException(objection));
		}
		ClusterConfig alone = nextConfiguration();
		Membership next = ChangeContext.membership(alone, Map.of(this.context.self(), this.context.storageId()),
				this.context.addresses());
		List<Replica> replicas = new ArrayList<>(this.context.replicas());
		List<Replica> missing = replicas.stream().filter(loss::mayBeMissing).toList();
		missing.forEach((replica) -> this.context.known().presume(replica.view().log()));
		replicas.removeAll(missing);
		if (!this.context.automatic()) {
			// Logs only compare if their nodes connect, and no discovery finds these.
			this.context.transportPeers().keep(this.context.voters());
		}
		List<Replica> deciding = replicas.stream().filter(loss::hasMajority).toList();
		long time = System.currentTimeMillis() - (deciding.isEmpty() ? 0 : YIELDING.toMillis());
		for (Replica replica : replicas) {
			if (deciding.contains(replica)) {
				Proposal.make(replica, next, Payload.EMPTY);
			}
			else {
				fork(replica, next, time);
			}
		}
		return CompletableFuture.allOf(
				replicas.stream().map((replica) -> replica.reads().readBarrier()).toArray(CompletableFuture<?>[]::new))
			.thenApply((decided) -> alone);
	}

	/** Another request may have got there since this one has looked at the log. */
	private void fork(Replica replica, Membership next, long time) {
		replica.command((core) -> {
			if (core.status().configuration().configurationId() < next.configuration().configurationId()) {
				core.continueAlone(next, time, this.context.others());
			}
		});
	}

	private ClusterConfig nextConfiguration() {
		int last = this.context.replicas()
			.stream()
			.mapToInt((replica) -> replica.view().status().configuration().configurationId())
			.max()
			.orElse(0);
		return new ClusterConfig(last + Forks.LEAP, List.of(this.context.self()), null);
	}

}
