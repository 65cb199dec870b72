package io.omnipaxos.node.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.WriteBarrier;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Replicated;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a node can serve, and if not, why. It can if every log can decide and is
 * up to date, and its replicated state or its listeners have replayed it. Once a log was
 * healthy, a problem has to last for the node's {@linkplain OmniPaxosNode#tolerance()
 * tolerance}, so that an election is not reported. Thread-safe; no method waits.
 * <p>
 * Without Spring Boot, do this after the node has started: <pre class="code">
 * NodeHealth health = new NodeHealth(node);
 * scheduler.scheduleAtFixedRate(health::check, 0, health.checkInterval().toNanos(), NANOSECONDS);
 * </pre>
 */
public final class NodeHealth {

	/** The tolerance of a node is six heartbeat rounds. */
	private static final int CHECKS_PER_TOLERANCE = 6;

	private final OmniPaxosNode node;

	private final Duration tolerance;

	private final Map<String, LogHealth> logs = new ConcurrentHashMap<>();

	/** States by the names of their logs. */
	private final Map<String, Replicated<?>> states = new ConcurrentHashMap<>();

	private final Map<String, ReplayCheck> replays = new ConcurrentHashMap<>();

	/** When logs were last found to wait for an upgrade, by their names. */
	private final Map<String, Long> awaitedAt = new ConcurrentHashMap<>();

	private final Map<String, PeerAbsence> absences = new ConcurrentHashMap<>();

	private final List<Function<ReplicatedLog<?>, @Nullable HealthReason>> derived = new CopyOnWriteArrayList<>();

	private final LongSupplier clock;

	private volatile long startedAt;

	/**
	 * Creates the health of a node. Until the first check, it reports
	 * {@link HealthCode#NOT_STARTED}.
	 */
	public NodeHealth(OmniPaxosNode node) {
		this(node, System::nanoTime);
	}

	NodeHealth(OmniPaxosNode node, LongSupplier clock) {
		this.node = node;
		this.clock = clock;
		this.tolerance = node.tolerance();
	}

	/**
	 * Includes a state with another implementation of {@link Replicated}. Those that were
	 * created on the node are included anyway.
	 */
	public void include(Replicated<?> state) {
		this.states.putIfAbsent(state.log().name(), state);
	}

	/**
	 * Includes data that are derived from the logs, such as tables.
	 * @param check returns their problem, or {@code null}. Any thread calls it for a log
	 * that is otherwise up, and it must not wait
	 */
	public void includeDerived(Function<ReplicatedLog<?>, @Nullable HealthReason> check) {
		this.derived.add(check);
	}

	/**
	 * Also waits for the replay of the listeners that were added after the first check.
	 * Call it once, when the application has finished its start. Later listeners are not
	 * {@linkplain io.omnipaxos.node.FollowOptions#asState() the node's state} unless they
	 * say so.
	 */
	public void includeNewListeners() {
		this.replays.values().forEach(ReplayCheck::includeNewListeners);
		for (ReplicatedLog<?> log : this.node.logs()) {
			if (log instanceof DefaultReplicatedLog<?> own) {
				own.followers().applicationReady();
			}
		}
	}

	/** Returns how often {@link #check()} is to be called: once per heartbeat round. */
	public Duration checkInterval() {
		return this.tolerance.dividedBy(CHECKS_PER_TOLERANCE);
	}

	/**
	 * Records the progress of the logs, so that a reason does not depend on when it was
	 * last requested. To be called {@linkplain #checkInterval() regularly} once the node
	 * has started, by one thread at a time.
	 */
	public void check() {
		if (this.logs.isEmpty()) {
			this.startedAt = this.clock.getAsLong();
			Replicated.allOn(this.node).forEach(this::include);
		}
		for (ReplicatedLog<?> log : this.node.logs()) {
			LogHealth watch = this.logs.computeIfAbsent(log.name(),
					(name) -> new LogHealth(log::status, this.clock, this.node::nameOf));
			if (isAwaitedNow(log)) {
				watch.excuse();
			}
			watch.check();
			reason(log);
		}
	}

	/**
	 * Returns whether no log has a reason that is {@linkplain HealthCode#isDown() down}.
	 */
	public boolean isUp() {
		return this.node.logs()
			.stream()
			.map(this::reason)
			.noneMatch((reason) -> reason != null && reason.code().isDown());
	}

	/**
	 * The end of a wait only counts after the tolerance, too: a node can't tell that a
	 * log waits while the other logs elect a leader, and listeners need a moment once it
	 * has started.
	 */
	private boolean isAwaited(ReplicatedLog<?> log) {
		Long last = this.awaitedAt.get(log.name());
		return isAwaitedNow(log) || (last != null && this.clock.getAsLong() - last <= this.tolerance.toNanos());
	}

	/** While a node starts, any log may seem to wait for a moment. */
	private boolean isAwaitedNow(ReplicatedLog<?> log) {
		boolean awaited = waitsForUpgrade(log);
		if (awaited && this.logs.values().stream().anyMatch(LogHealth::hasServed)) {
			this.awaitedAt.put(log.name(), this.clock.getAsLong());
		}
		return awaited;
	}

	/**
	 * Returns whether a new log only waits for the upgrade of the application on most
	 * nodes, or on all nodes if the members have changed before. Health does not report
	 * such a log, as a rolling upgrade would otherwise stop at the first node. The log
	 * may contain entries if the release was rolled back and is deployed again.
	 */
	private boolean waitsForUpgrade(ReplicatedLog<?> log) {
		if (this.node.isAwaited(log.name())) {
			return true;
		}
		Replica replica = (log instanceof DefaultReplicatedLog<?> own) ? own.replica() : null;
		PeerAbsence absence = this.absences.computeIfAbsent(log.name(),
				(name) -> new PeerAbsence(this.node.config().server().electionTickTimeout()));
		return replica != null && absence.confirm(peersSeemToLack(log), replica.ticksTaken())
				&& this.clock.getAsLong() - this.startedAt >= this.tolerance.toNanos();
	}

	private boolean peersSeemToLack(ReplicatedLog<?> log) {
		if (!this.node.awaitedNodes(log.name()).isEmpty()) {
			return false;
		}
		ReplicaStatus status = log.status();
		// After a restart, a node follows its last known leader until it has a new one.
		boolean serves = status.role() == Role.LEADING
				|| (status.role() == Role.FOLLOWING && status.connectivity().leader());
		LogHealth watch = this.logs.get(log.name());
		boolean used = status.indexes().accepted() > 0 && (watch == null || watch.hasServed());
		if (status.learner() || serves || used) {
			return false;
		}
		int without = peersWithout(log).size();
		long heard = status.peers().stream().filter(PeerStatus::connected).count();
		return (without > 0 || !status.connectivity().prepareQuorum())
				&& 1 + heard + without >= status.configuration().prepareQuorum();
	}

	/**
	 * Returns the peers that take part in other logs of this node, but don't have this
	 * one. A peer with a different log of this name is no reason to wait.
	 */
	private List<NodeId> peersWithout(ReplicatedLog<?> log) {
		Set<NodeId> elsewhere = this.node.logs()
			.stream()
			.flatMap((other) -> other.status().peers().stream())
			.filter(PeerStatus::connected)
			.map(PeerStatus::pid)
			.collect(Collectors.toSet());
		return log.status()
			.peers()
			.stream()
			.filter((peer) -> !peer.connected() && !peer.holdsAnotherLog() && elsewhere.contains(peer.pid()))
			.map(PeerStatus::pid)
			.toList();
	}

	/**
	 * Returns why a log, its state or its listeners are not available. If all are,
	 * returns what needs attention, or {@code null}.
	 */
	public @Nullable HealthReason reason(ReplicatedLog<?> log) {
		HealthReason reason = ownReason(log);
		for (Function<ReplicatedLog<?>, @Nullable HealthReason> check : this.derived) {
			boolean serves = reason == null || !(reason.code().isDown() || reason.code() == HealthCode.NEW_LOG);
			HealthReason found = serves ? check.apply(log) : null;
			if (found != null) {
				reason = (reason == null || found.code().isDown()) ? found : reason.and(found.text());
			}
		}
		return reason;
	}

	private @Nullable HealthReason ownReason(ReplicatedLog<?> log) {
		Throwable failure = this.node.failure(log.name());
		HealthReason reason = (failure != null) ? HealthReason.of(failure) : reasonAgainstLog(log);
		HealthReason further = reasonAgainstReplay(log, reason == null && !isAwaited(log));
		if (reason == null && (further == null || !further.code().isDown())) {
			reason = notice(log);
		}
		return (reason != null) ? reason : (further != null) ? further : lostWrites(log);
	}

	private @Nullable HealthReason reasonAgainstReplay(ReplicatedLog<?> log, boolean healthy) {
		ReplayCheck replay = this.replays.computeIfAbsent(log.name(),
				(name) -> new ReplayCheck(this.tolerance, this.clock));
		Replicated<?> state = this.states.get(log.name());
		if (state != null) {
			return replay.reason(state, healthy);
		}
		return (log instanceof DefaultReplicatedLog<?> own) ? replay.reason(own, healthy) : null;
	}

	private @Nullable HealthReason lostWrites(ReplicatedLog<?> log) {
		List<String> losses = Participants.of(log).losses();
		String loss = losses.isEmpty() ? this.node.lostWrites() : losses.get(losses.size() - 1);
		return (loss != null) ? HealthCode.WRITES_LOST.with(loss) : null;
	}

	private @Nullable HealthReason notice(ReplicatedLog<?> log) {
		Replica replica = (log instanceof DefaultReplicatedLog<?> own) ? own.replica() : null;
		String damage = (replica != null) ? replica.damage() : null;
		if (damage != null) {
			return HealthCode.STORAGE_DAMAGED.with(damage);
		}
		if (Participants.of(log).isTableBlocked()) {
			return HealthCode.WORKFLOW_TABLE_BLOCKED.with();
		}
		if (isAwaited(log)) {
			List<NodeId> without = peersWithout(log);
			return HealthCode.NEW_LOG.with(without.isEmpty() ? "all members" : text(without));
		}
		ReplicaStatus status = log.status();
		// Instances that share a log need no vote.
		if (status.learner() && !this.node.hasFixedVoters()) {
			boolean member = status.configuration().nodes().contains(status.pid());
			return (member ? HealthCode.VOTE_LOST : HealthCode.NO_VOTE).with(status.configuration());
		}
		return null;
	}

	private @Nullable HealthReason reasonAgainstLog(ReplicatedLog<?> log) {
		LogHealth watch = this.logs.get(log.name());
		if (watch == null) {
			return HealthCode.NOT_STARTED.with();
		}
		// During a write, the status of the log does not change.
		Duration writing = this.node.writing(log.name());
		if (writing.compareTo(this.tolerance) > 0) {
			return HealthCode.STORAGE_STALLED.with(writing.toMillis());
		}
		Duration heldUp = this.node.heldUp(log.name());
		if (!heldUp.isZero()) {
			return HealthCode.THREAD_BLOCKED.with(heldUp.toMillis());
		}
		if (this.node.missingLogs().contains(log.name())) {
			return HealthCode.EMPTY_START
				.with("An earlier release had this log, and no instance that can be reached has"
						+ " it. It waits for one. If they are lost permanently, start it empty: POST {\"acceptEmptyStart\":"
						+ " true} to /actuator/omnipaxos, on this machine or with the header OmniPaxos-Secret");
		}
		HealthReason reason = watch.reasonAgainst(this.tolerance);
		if (reason != null) {
			return explained(log, reason);
		}
		if (this.node.abstainsIn(log.name()) && (log.status().connectivity().leader() || !isAwaited(log))) {
			return HealthCode.CATCHING_UP.with().and("It has forgotten its votes, and gets a new one automatically");
		}
		String refused = this.node.writesRefused();
		if (refused != null) {
			return HealthCode.SECOND_CLUSTER.with(refused);
		}
		return (log instanceof DefaultReplicatedLog<?> own) ? reasonAgainstWrites(log, own.gate().barrier()) : null;
	}

	private @Nullable HealthReason reasonAgainstWrites(ReplicatedLog<?> log, WriteBarrier barrier) {
		if (barrier.refusal() instanceof MissingDataException missing) {
			return missing.code().with(missing.getMessage());
		}
		return (barrier.isHolding() && !isAwaited(log))
				? HealthCode.NOT_STARTED.with().and("It checks whether another cluster of its name has left data")
				: null;
	}

	private HealthReason explained(ReplicatedLog<?> log, HealthReason reason) {
		if (Participants.of(log).shareStorage() && !log.status().connectivity().leader()) {
			String problem = Participants.of(log).problem();
			return (problem != null) ? HealthCode.DATABASE_UNAVAILABLE.with(problem) : HealthCode.CATCHING_UP.with();
		}
		List<NodeId> missing = this.node.awaitedNodes(log.name());
		if (!missing.isEmpty() && (reason.code() == HealthCode.NO_QUORUM || reason.code() == HealthCode.NO_LEADER)) {
			return withConnections(log, missing, HealthCode.NEW_CLUSTER.with(text(missing)));
		}
		if (reason.code() == HealthCode.CONFIGURATION_UNKNOWN) {
			return reason.and(
					"If the log was created in a later configuration than the first, set 'omnipaxos.cluster.begun-in.%s' to its number"
						.formatted(log.name()));
		}
		if (reason.code() == HealthCode.NO_QUORUM && this.node.isInMemory()
				&& this.node.logs().stream().anyMatch((any) -> any.indexes().decided() > 0)) {
			return withWayOut(log, withVotersAway(log, reason)
				.and("Don't restart this node: its logs are in memory, and may be the last copy"));
		}
		return withPeersWithout(log, (reason.code() == HealthCode.NO_QUORUM) ? withVotersAway(log, reason) : reason);
	}

	private HealthReason withVotersAway(ReplicatedLog<?> log, HealthReason reason) {
		List<NodeId> away = away(log);
		HealthReason named = away.isEmpty() ? reason
				: withConnections(log, away, reason.and("It misses the vote of " + text(away)));
		return (this.node.abstainsIn(log.name()) && !this.node.isInMemory())
				? named.and("Its own storage is an older copy, and has no vote. See docs/log/lost-disk.md") : named;
	}

	private static List<NodeId> away(ReplicatedLog<?> log) {
		return log.status().peers().stream().filter((peer) -> !peer.connected()).map(PeerStatus::pid).toList();
	}

	/**
	 * Only the transport can tell a peer that has stopped from one that refuses this
	 * node.
	 */
	private HealthReason withConnections(ReplicatedLog<?> log, List<NodeId> peers, HealthReason reason) {
		Map<NodeId, PeerConnection> connections = this.node.transport().connections();
		List<NodeId> reached = peersWithout(log);
		HealthReason explained = reason;
		for (NodeId peer : peers) {
			PeerConnection connection = connections.get(peer);
			if (connection != null && !reached.contains(peer)) {
				String cause = connection.connected()
						? "accepts messages, but sends none. See 'disconnectedPeers' in its health"
						: connection.detail().replaceFirst("\\.$", "");
				explained = explained.and("Node %s: %s".formatted(this.node.nameOf(peer), cause));
			}
		}
		return explained;
	}

	private HealthReason withWayOut(ReplicatedLog<?> log, HealthReason reason) {
		if (this.node.canContinueAlone()) {
			return reason.and("If the others are lost permanently, it can continue alone, without their last writes."
					+ " If several remain, choose the one with most decided entries: a node that has more stops the"
					+ " log, and needs a restart. POST {\"alone\": true} to /actuator/omnipaxos, on this machine or"
					+ " with the header OmniPaxos-Secret");
		}
		List<NodeId> ahead = this.node.nodesAhead();
		return ahead.isEmpty() ? withPeersWithout(log, reason)
				: reason.and("It can't continue alone, as it is behind %s. Follow the advice of health there"
					.formatted(text(ahead)));
	}

	private HealthReason withPeersWithout(ReplicatedLog<?> log, HealthReason reason) {
		List<NodeId> without = peersWithout(log);
		return without.isEmpty() ? reason
				: reason.and("This node reaches %s for other logs, but not for this one".formatted(text(without)));
	}

	private String text(List<NodeId> nodes) {
		return HealthReason.text(nodes, this.node::nameOf);
	}

}
