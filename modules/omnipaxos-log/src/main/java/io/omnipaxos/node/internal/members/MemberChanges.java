package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.ReplicaStatus.LearnerStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.support.internal.threads.Callbacks;
import org.jspecify.annotations.Nullable;

/** Executes the changes that operators request, one after the other. Thread-safe. */
public final class MemberChanges {

	private static final Comparator<Membership> LATEST_FIRST = Comparator
		.comparingInt((Membership members) -> members.configuration().configurationId())
		.thenComparingInt((members) -> members.configuration().nodes().size())
		.reversed();

	private static final Comparator<Replica> LEADING_FIRST = Comparator.comparing(LogReport::isUntouched)
		.thenComparing((replica) -> replica.view().membership(), Comparator.nullsLast(LATEST_FIRST))
		.thenComparing((replica) -> replica.view().log());

	private final ChangeContext context;

	private final LaterLogs laterLogs;

	private final AddedLogs addedLogs;

	private final ClusterStart clusterStart;

	private final LostWrites lostWrites = new LostWrites();

	private final ForgottenVotes forgottenVotes;

	private final OlderCopies olderCopies;

	private final @Nullable VoterNames names;

	private final @Nullable ChosenVoters chosen;

	private final @Nullable String fixedVoters;

	/**
	 * In their order, including those whose proposal may still be decided although their
	 * callers no longer wait.
	 */
	private final Queue<Change<?>> changes = new ConcurrentLinkedQueue<>();

	private volatile boolean stopped;

	/**
	 * Creates an object before the logs of a node start, and answers the other nodes from
	 * then on.
	 * @param config settings of the node
	 * @param storage its storage
	 * @param replicas its logs, by name
	 * @param dropped logs in its storage that its release does not have
	 * @param transport transport of the node
	 * @param exchange asks other nodes
	 * @param transportPeers nodes that this one talks to
	 * @param remembered storages that it remembers of them
	 * @param rules how voters are chosen if nodes come and go, or {@code null} if
	 * operators name them
	 * @param fixedVoters why the voters never change, or {@code null} if they may
	 */
	public MemberChanges(OmniPaxosConfig config, StorageFactory storage, Map<String, Replica> replicas,
			Set<String> dropped, Transport transport, PeerExchange exchange, TransportPeers transportPeers,
			PeerStorageIds remembered, @Nullable VoterRules rules, @Nullable String fixedVoters) {
		this.fixedVoters = fixedVoters;
		NodeId self = config.server().pid();
		String storageId = storage.storageId();
		LastChange lastChange = new LastChange(replicas.values());
		KnownLogs known = new KnownLogs(storage, replicas.values(), dropped);
		Survey survey = new Survey(self, transport.canChangePeers(), storageId, replicas, lastChange, known, exchange,
				transportPeers);
		this.context = new ChangeContext(self, storageId, rules != null, List.copyOf(new TreeMap<>(replicas).values()),
				transport, transportPeers, remembered, survey, known, new AtomicReference<>());
		this.laterLogs = new LaterLogs(this.context);
		this.addedLogs = new AddedLogs(this.context, lastChange);
		this.clusterStart = new ClusterStart(this.context);
		boolean inMemory = storageId.startsWith(StorageFactory.IN_MEMORY_ID_PREFIX);
		boolean fixedIds = rules == null && fixedVoters == null;
		this.forgottenVotes = new ForgottenVotes(config, inMemory && fixedIds, this.lostWrites, this.context);
		String disk = (inMemory || storageId.isEmpty() || fixedVoters != null) ? null : storageId;
		this.olderCopies = new OlderCopies(disk, exchange, this.forgottenVotes, this.lostWrites, this.context);
		this.names = (rules != null && disk != null && !replicas.isEmpty()) ? new VoterNames(storage, this.context)
				: null;
		this.chosen = (rules != null && !replicas.isEmpty()) ? new ChosenVoters(rules, this::isAtWork, this.context)
				: null;
	}

	/**
	 * Returns the log that leads the others during a change of members: the first by name
	 * that has begun, among those with the latest members and the most of them. A log
	 * that only some nodes have may have fewer, or stay behind.
	 * @param replicas logs of a node, at least one
	 */
	public static Replica leading(Collection<Replica> replicas) {
		return Collections.min(replicas, LEADING_FIRST);
	}

	/**
	 * Returns whether a log is to begin once all members have it. A node that an operator
	 * has added remains a learner there until then, and has copied all logs that exist.
	 */
	public boolean isAwaited(Replica replica) {
		LogView log = LogView.of(replica);
		Replica first = this.context.first();
		boolean member = !log.report().learner() || (this.chosen == null && !LogReport.of(first).learner());
		return (log.report().waits() && member && first.view().members() != null)
				|| (this.chosen != null && !log.hasLeader() && this.context.view().awaitsRelease(log));
	}

	/**
	 * Returns whether a log accepts messages from a node. A log that waits for its first
	 * entry accepts it from members only: a removed node may have a different one,
	 * unknown to the members, and would start a second log.
	 * @param replicas all logs of this node
	 */
	public static boolean hears(Replica replica, NodeId from, Collection<Replica> replicas) {
		if (replica.view().indexes().accepted() > 0 || !LogReport.of(replica).waits()) {
			return true;
		}
		Replica first = leading(replicas);
		return replica.equals(first) || first.view().status().configuration().nodes().contains(from);
	}

	/** Returns whether this node has forgotten its votes in a log, and waits for one. */
	public static boolean abstainsIn(Replica replica) {
		return ForgottenVotes.abstainsIn(replica);
	}

	/** Returns the members that follow without a vote, because they have another disk. */
	public List<NodeId> membersWithLostStorage() {
		return this.context.replicas()
			.stream()
			.map((replica) -> replica.view().status())
			.flatMap((log) -> log.learners()
				.stream()
				.filter((learner) -> log.configuration().nodes().contains(learner.pid())))
			.filter((member) -> this.context.remembered()
				.peerStorageId(member.pid())
				.filter((known) -> !known.equals(member.storageId())
						&& !known.startsWith(StorageFactory.IN_MEMORY_ID_PREFIX))
				.isPresent())
			.map(LearnerStatus::pid)
			.distinct()
			.toList();
	}

	/** Returns the name under which a node was last seen, or else its ID. */
	public String lastNameOf(NodeId node) {
		return (this.names != null) ? this.names.of(node) : Long.toString(node.value());
	}

	/** Describes a loss of writes during the last day, or returns {@code null}. */
	public @Nullable String lostWrites() {
		return this.lostWrites.latest();
	}

	/** Returns the nodes that a log of a new cluster waits for. */
	public List<NodeId> awaitedNodes(Replica replica) {
		return this.clusterStart.awaited(replica);
	}

	/** Changes the members, or fails with the reason, as far as it is known in time. */
	public CompletableFuture<ClusterConfig> change(MemberChange wish, Duration patience) {
		String objection = objectionTo(wish);
		return (objection != null) ? CompletableFuture.failedFuture(new IllegalStateException(objection))
				: begin(new OtherMembers(wish, patience, this.context));
	}

	private @Nullable String objectionTo(MemberChange wish) {
		if (this.context.replicas().isEmpty()) {
			return "This node has no log, and only logs have members";
		}
		if (!this.context.transport().canChangePeers()) {
			return "The members can't change while the logs are running, because the transport of this node"
					+ " needs a restart for that. End the configuration instead";
		}
		for (Map.Entry<NodeId, String> added : wish.add().entrySet()) {
			String objection = (this.fixedVoters != null) ? this.fixedVoters
					: this.context.transport().objectionTo(added.getValue());
			if (objection != null) {
				return "%s can't be added at %s. %s".formatted(added.getKey(), added.getValue(), objection);
			}
			boolean named = !added.getValue().isEmpty() || added.getKey().equals(this.context.self());
			if (!named && !this.context.transport().finds(added.getKey())) {
				return ("The address of %s is not known. Add the node with the address of its web server, such"
						+ " as '%s=http://kv-%2$d:8080'")
					.formatted(added.getKey(), added.getKey().value());
			}
		}
		return null;
	}

	/**
	 * Ends the configuration of all logs.
	 * @param next configuration that follows once its nodes are started in it
	 * @param patience timeout for the logs' leaders, and again for the end
	 * @throws IllegalArgumentException if too few of the running nodes would be members
	 */
	public CompletableFuture<Void> end(ClusterConfig next, Duration patience) {
		return (this.fixedVoters != null) ? CompletableFuture.failedFuture(new IllegalStateException(this.fixedVoters))
				: begin(new ConfigurationEnd(next, patience, this.context));
	}

	private <T> CompletableFuture<T> begin(Change<T> change) {
		this.changes.add(change);
		if (this.stopped) {
			change.stop(null);
		}
		return change.answer();
	}

	/**
	 * Returns the configuration that was proposed here and may still follow, or
	 * {@code null}.
	 */
	public @Nullable ClusterConfig mayGoOnIn() {
		return this.changes.stream()
			.map(Change::proposed)
			.filter(Objects::nonNull)
			.max(Comparator.comparingInt(ClusterConfig::configurationId))
			.orElse(null);
	}

	/**
	 * Withdraws the configuration that {@link #mayGoOnIn()} returns, and all requested
	 * changes that have not been proposed yet.
	 * @return future of whether it was decided after all
	 */
	public CompletableFuture<Boolean> withdraw() {
		return Callbacks.any(this.changes.stream().map(Change::withdraw).toList());
	}

	/** Continues without the other voters, which are lost permanently. */
	public CompletableFuture<ClusterConfig> continueAlone() {
		return new LoneNode(this.context).start();
	}

	/** Returns whether nothing speaks against that. */
	public boolean canContinueAlone() {
		return new LostMajority(this.context).objection() == null;
	}

	/** Returns the nodes that should continue instead of this one. */
	public List<NodeId> nodesAhead() {
		return new LostMajority(this.context).nodesAhead();
	}

	/** Returns what chooses the voters, unless operators name them. */
	public Optional<ChosenVoters> chosen() {
		return Optional.ofNullable(this.chosen);
	}

	/** Returns whether a change that was requested at this node is in progress. */
	public boolean isAtWork() {
		return !this.changes.isEmpty();
	}

	/** Takes the steps that are possible now. Called by one thread at a time. */
	public void tick() {
		stopAllIfDiverged();
		this.clusterStart.tick();
		this.forgottenVotes.tick();
		this.olderCopies.tick();
		if (this.names != null) {
			this.names.tick();
		}
		if (this.chosen != null) {
			this.chosen.tick();
		}
		if (this.changes.isEmpty()) {
			tickLogs();
			return;
		}
		ClusterConfig open = mayGoOnIn();
		this.changes.removeIf((change) -> change.isOver(open));
		List<OtherMembers> wanted = this.changes.stream()
			.filter((change) -> !change.answer().isDone())
			.filter(OtherMembers.class::isInstance)
			.map(OtherMembers.class::cast)
			.toList();
		wanted.forEach(OtherMembers::meetMembers);
		OtherMembers sought = wanted.isEmpty() ? null : wanted.get(0);
		this.context.survey().introduce((sought != null) ? sought.added() : Map.of());
		tickLogs();
		this.changes.stream()
			.filter((change) -> change == sought || change instanceof ConfigurationEnd)
			.forEach(Change::tick);
	}

	/**
	 * A log that the lone node lacked, or had empty, may not notice the fork itself. It
	 * would confirm further writes, and attract new nodes.
	 */
	private void stopAllIfDiverged() {
		for (Replica diverged : this.context.replicas()) {
			if (diverged.view().failure() instanceof LogDivergedException) {
				this.context.replicas()
					.stream()
					.filter((other) -> !other.view().isStopped())
					.forEach((other) -> other.fail(new LogDivergedException(diverged.view().log())));
				return;
			}
		}
	}

	private void tickLogs() {
		if (!this.context.replicas().isEmpty()) {
			this.laterLogs.tick();
			this.addedLogs.tick();
		}
	}

	/** This node stops. The other nodes may still complete its changes. */
	public void stop() {
		this.stopped = true;
		ClusterConfig open = mayGoOnIn();
		this.changes.forEach((change) -> change.stop(open));
		if (this.chosen != null) {
			this.chosen.end();
		}
	}

}
