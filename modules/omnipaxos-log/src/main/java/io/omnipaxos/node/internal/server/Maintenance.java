package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import org.jspecify.annotations.Nullable;

/** Has this node take the lead of a log, or leave it to others. Thread-safe. */
final class Maintenance {

	/** An election takes far less; a follower that lags behind may take longer. */
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	/** Other nodes catch up with a new leader in far less time. */
	private static final Duration PATIENCE_FOR_STEP = Duration.ofSeconds(1);

	private final ServerConfig server;

	private final Map<String, Replica> replicas;

	/**
	 * Concurrent, because a caller may add the next request in the callback of the last.
	 */
	private final Queue<Wish> wishes = new ConcurrentLinkedQueue<>();

	/** The logs whose lead this node leaves to others; empty unless it is drained. */
	private volatile List<Retreat> retreats = List.of();

	/**
	 * Creates the maintenance of a node.
	 * @param server settings of the node
	 * @param replicas its replicas by the names of their logs
	 */
	Maintenance(ServerConfig server, Map<String, Replica> replicas) {
		this.server = server;
		this.replicas = replicas;
	}

	NodeId pid() {
		return this.server.pid();
	}

	/**
	 * Takes the lead of a log.
	 * @return future that completes when this node leads, and fails with
	 * {@link IllegalStateException} if it can't, or has not within five seconds
	 */
	CompletableFuture<Void> lead(String log) {
		Replica replica = this.replicas.get(log);
		String objection = (replica != null) ? objection(replica.view().status())
				: "%s has no log %s".formatted(this.server.pid(), log);
		if (replica == null || objection != null) {
			return CompletableFuture.failedFuture(new IllegalStateException(objection));
		}
		return inStep(replica).thenCompose((ready) -> take(replica, log));
	}

	private CompletableFuture<Void> inStep(Replica replica) {
		ReplicaStatus status = replica.view().status();
		if (isInStep(status)) {
			return CompletableFuture.completedFuture(null);
		}
		long ahead = status.peers().stream().mapToLong(PeerStatus::decidedIndex).max().orElse(0);
		return await(() -> isInStep(replica.view().status()), PATIENCE_FOR_STEP,
				"%s is not up to date: it lacks %s entries, and writes would wait for it".formatted(status.pid(),
						Math.max(0, ahead - status.indexes().decided())));
	}

	private static boolean isInStep(ReplicaStatus status) {
		return status.role() == Role.FOLLOWING || status.role() == Role.LEADING;
	}

	private CompletableFuture<Void> take(Replica replica, String log) {
		if (!leads(replica)) {
			replica.command(OmniPaxos::tryBecomeLeader);
		}
		return await(() -> leads(replica), PATIENCE, "%s has not become the leader of %s within %s seconds"
			.formatted(this.server.pid(), log, PATIENCE.toSeconds()));
	}

	private @Nullable String objection(ReplicaStatus status) {
		if (isDrained()) {
			return "%s is drained: send 'takeBack' first".formatted(status.pid());
		}
		if (status.isStopped()) {
			return "the log has ended in this configuration";
		}
		if (status.learner()) {
			return "%s has no vote in this log".formatted(status.pid());
		}
		return null;
	}

	/**
	 * Hands over the logs that this node leads. From then on, the node leads a log only
	 * if no other node can.
	 * @return future that completes when this node leads no log, and fails with
	 * {@link IllegalStateException} if it still leads one after five seconds. The node
	 * keeps trying to hand over in that case
	 */
	CompletableFuture<Void> drain() {
		int wait = Math.max(5, this.server.electionTickTimeout());
		this.retreats = this.replicas.values().stream().map((replica) -> new Retreat(replica, wait)).toList();
		return await(() -> this.replicas.values().stream().noneMatch(Maintenance::leadsOrAspires), PATIENCE,
				("%s still leads after %s seconds, because no other node is up to date. It hands over as soon as"
						+ " one is")
					.formatted(this.server.pid(), PATIENCE.toSeconds()));
	}

	/** Ends {@link #drain()}. */
	void takeBack() {
		this.retreats = List.of();
		this.replicas.values()
			.forEach((replica) -> replica.command((core) -> core.setPriority(this.server.leaderPriority())));
	}

	boolean isDrained() {
		return !this.retreats.isEmpty();
	}

	/** Returns whether a request is pending. */
	boolean isAtWork() {
		return !this.wishes.isEmpty() || isDrained();
	}

	/** Checks the results of the requests. Called by one thread at a time. */
	void tick() {
		this.wishes.removeIf(Wish::isSettled);
		this.retreats.forEach(Retreat::tick);
	}

	private static boolean leads(Replica replica) {
		ReplicaStatus status = replica.view().status();
		return status.role() == Role.LEADING && status.connectivity().leader();
	}

	private static boolean leadsOrAspires(Replica replica) {
		return replica.view().status().role().leads();
	}

	private CompletableFuture<Void> await(BooleanSupplier fulfilled, Duration patience, String objection) {
		CompletableFuture<Void> future = new CompletableFuture<>();
		this.wishes.add(new Wish(fulfilled, future));
		return future.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS).exceptionallyCompose((failure) -> {
			boolean late = failure instanceof TimeoutException;
			return CompletableFuture.failedFuture(late ? new IllegalStateException(objection) : failure);
		});
	}

	/** A condition, and the caller that waits for it. */
	private record Wish(BooleanSupplier fulfilled, CompletableFuture<Void> future) {

		boolean isSettled() {
			if (!this.future.isDone() && this.fulfilled.getAsBoolean()) {
				this.future.complete(null);
			}
			return this.future.isDone();
		}

	}

}
