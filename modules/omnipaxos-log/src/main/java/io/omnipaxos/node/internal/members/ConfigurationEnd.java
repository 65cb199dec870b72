package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.internal.log.Replica;
import org.jspecify.annotations.Nullable;

/**
 * The end of the configuration: all logs stop, and continue in the same next one. The log
 * that leads the changes stops first, and thereby decides between concurrent requests.
 * The others have to follow, because it can't be reversed. No log stops before each has a
 * leader: those that have stopped would wait for the others.
 */
final class ConfigurationEnd extends Change<Void> {

	private final ClusterConfig next;

	private final ChangeContext context;

	/** One barrier for each log, which shows that the log has a leader. */
	private final List<CompletableFuture<Long>> barriers;

	/** The last stop-sign of each log. */
	private final Map<Replica, Proposal> proposals = new HashMap<>();

	private volatile boolean begun;

	/** Completes with whether the configuration has ended in this way. */
	private final CompletableFuture<Boolean> outcome = new CompletableFuture<>();

	/**
	 * Creates an end.
	 * @throws IllegalArgumentException if too few of the running nodes would be members
	 */
	ConfigurationEnd(ClusterConfig next, Duration patience, ChangeContext context) {
		super(patience);
		this.next = next;
		this.context = context;
		context.replicas()
			.stream()
			.filter((replica) -> !replica.view().status().isStopped())
			.forEach(this::checkCarriedOn);
		this.barriers = context.replicas().stream().map((replica) -> replica.reads().readBarrier()).toList();
		this.barriers.forEach((barrier) -> barrier.whenComplete((index, refusal) -> refused(refusal)));
		answer().whenComplete((nothing, failure) -> this.barriers.forEach((barrier) -> barrier.cancel(false)));
	}

	/**
	 * New nodes can't get trimmed entries, so there must be enough nodes that have them.
	 * The others may have trimmed entries that this node has in a snapshot.
	 */
	private void checkCarriedOn(Replica replica) {
		ReplicaStatus status = replica.view().status();
		List<NodeId> running = Stream
			.concat(Stream.of(status.pid()), status.peers().stream().filter(this::isRunning).map(PeerStatus::pid))
			.toList();
		long staying = running.stream().filter(this.next.nodes()::contains).count();
		if (staying == 0) {
			throw new IllegalArgumentException(
					"None of the current nodes would be in %s, and all decided entries would be lost"
						.formatted(this.next));
		}
		LogIndexes indexes = replica.view().indexes();
		boolean brings = this.next.nodes().contains(status.pid()) && indexes.hasSnapshot()
				&& indexes.snapshotBase() == 0;
		if (indexes.compacted() > 0 && !brings && staying < this.next.prepareQuorum()) {
			throw new IllegalArgumentException(
					("New nodes can't get trimmed entries, and only %s of the current nodes would be in %s. At"
							+ " least %s are required")
						.formatted(staying, this.next, this.next.prepareQuorum()));
		}
		int spare = Math.min(Math.min(2, running.size()), this.next.nodes().size());
		if (staying < spare) {
			throw new IllegalArgumentException(("Only %s of the current nodes would be in %s. If it lost its"
					+ " storage before the others have the log, no node could continue. Keep %s of %s, and"
					+ " remove the others the next time")
				.formatted(staying, this.next, spare, running.stream().map(NodeId::value).toList()));
		}
	}

	/**
	 * Checks the connection as well: a peer that has just died still answered in the last
	 * heartbeat round.
	 */
	private boolean isRunning(PeerStatus peer) {
		return peer.connected() && this.context.isConnected(peer.pid());
	}

	@Override
	@Nullable ClusterConfig proposed() {
		return (this.begun && !this.outcome.isDone()) ? this.next : null;
	}

	@Override
	void proceed() {
		List<Replica> going = new ArrayList<>();
		for (Replica replica : this.context.replicas()) {
			ClusterConfig follows = replica.view().status().next();
			if (follows == null) {
				going.add(replica);
			}
			else if (!follows.isSameAs(this.next)) {
				fail(new IllegalStateException(
						"Log %s has already ended, and continues in %s".formatted(replica.view().log(), follows)));
				return;
			}
		}
		if (going.isEmpty()) {
			this.outcome.complete(true);
			answer().complete(null);
		}
		else if (this.begun || mayBegin()) {
			Replica leading = this.context.first();
			(going.contains(leading) ? List.of(leading) : going).forEach(this::end);
		}
	}

	private boolean mayBegin() {
		// In this order, as an answer cancels the barriers, which then count as done.
		if (!this.barriers.stream().allMatch(CompletableFuture::isDone) || answer().isDone()) {
			return false;
		}
		this.begun = true;
		allowMoreTime();
		return true;
	}

	/**
	 * The leading log is asked once, and its answer is the result. The others have to
	 * follow it, and are asked repeatedly.
	 */
	private void end(Replica replica) {
		Proposal last = this.proposals.get(replica);
		if (last != null && !(hasEnded() && last.isOver())) {
			return;
		}
		Proposal made = Proposal.make(replica, new Membership(this.next, Map.of()), Payload.EMPTY);
		this.proposals.put(replica, made);
		made.stopSign().whenComplete((where, refusal) -> {
			// A snapshot may contain a stop-sign that was not decided.
			boolean lost = refusal == null && !where.isIndexKnown() && !replica.view().status().isStopped();
			refused(lost ? new IllegalStateException("Log %s continues".formatted(replica.view().log())) : refusal);
		});
	}

	/** If a log has ended meanwhile, its next configuration tells the result. */
	private void refused(@Nullable Throwable reason) {
		boolean passing = reason instanceof OverloadedException && hasEnded();
		if (reason != null && !passing && !(reason instanceof LogSealedException)) {
			fail(reason);
		}
	}

	private void fail(Throwable reason) {
		this.outcome.complete(hasEnded());
		answer().completeExceptionally(reason);
	}

	/** Whether the other logs have to follow. */
	private boolean hasEnded() {
		ClusterConfig follows = this.context.first().view().status().next();
		return follows != null && follows.isSameAs(this.next);
	}

	@Override
	CompletableFuture<Boolean> takeBack() {
		if (!this.begun) {
			fail(new IllegalStateException("The end of the configuration was cancelled"));
		}
		else if (!hasEnded()) {
			this.proposals.values().forEach(Proposal::withdraw);
		}
		return this.outcome.copy();
	}

	@Override
	Exception unfinished(String when, @Nullable ClusterConfig open) {
		return (open != null)
				? new OutcomeUnknownException(
						"The configuration may still end for %s: a majority has not answered".formatted(open))
				: new TimeoutException(
						"Nothing has ended: %s, not every log had a leader with a majority".formatted(when));
	}

	@Override
	void stop(@Nullable ClusterConfig open) {
		if (open == null) {
			answer().completeExceptionally(new ReplicaStoppedException("This node is stopping"));
		}
		super.stop(open);
	}

}
