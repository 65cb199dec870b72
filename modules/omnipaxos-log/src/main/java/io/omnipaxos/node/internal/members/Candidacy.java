package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.NodeReport.Standing;
import io.omnipaxos.node.internal.members.Survey.Answer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this node wants a vote: not yet while its application starts, and no longer
 * when it stops. Finds out when the cluster no longer needs it then. Thread-safe, except
 * for the ticks.
 */
final class Candidacy {

	private static final Logger logger = LoggerFactory.getLogger(Candidacy.class);

	/** Time that a node needs to find the voters, after its start or a pause. */
	private static final Duration RECONNECTION = Duration.ofSeconds(2);

	private final NodeId self;

	private final VoterRules rules;

	private final ChangeContext context;

	private final MissedVoters missed;

	private volatile boolean starts;

	private volatile boolean expectsSuccessor;

	private volatile long stopNanos;

	/** How long the hand-over may take. */
	private volatile Duration timeout = Duration.ZERO;

	private boolean ended;

	/** The hand-over, or {@code null} unless this node stops. */
	private volatile @Nullable CompletableFuture<Void> handOver;

	/** The latest hand-over that the ticks have seen. */
	private @Nullable CompletableFuture<Void> announced;

	/** The latest hand-over that has run out of patience. */
	private volatile @Nullable CompletableFuture<Void> impatient;

	Candidacy(NodeId self, VoterRules rules, ChangeContext context, MissedVoters missed) {
		this.self = self;
		this.rules = rules;
		this.context = context;
		this.missed = missed;
		this.starts = rules.deferred();
	}

	Standing standing() {
		KnownLogs known = this.context.known();
		return new Standing(this.starts, this.rules.machine(), known.dropped(), known.told());
	}

	boolean stops() {
		return this.handOver != null;
	}

	/**
	 * Returns whether other nodes may give this one a vote, or need to know that it
	 * stops.
	 */
	boolean isPresent() {
		return !this.starts || stops() || this.context.present().nodes().contains(this.self);
	}

	/** Lets this node get a vote, and cancels a hand-over. */
	synchronized void accept() {
		CompletableFuture<Void> open = this.handOver;
		this.handOver = null;
		this.starts = false;
		if (open != null) {
			open.cancel(false);
		}
	}

	void expectSuccessor(boolean expected) {
		this.expectsSuccessor = expected;
	}

	/**
	 * Returns the logs that a successor may want to copy before this node stops: one that
	 * has not joined or not answered yet, or whose release has the log, even if it is out
	 * of reach now.
	 */
	Set<String> offered() {
		if (!isPatient()) {
			return Set.of();
		}
		Map<NodeId, Answer> heard = this.context.survey().heard();
		boolean unknown = this.expectsSuccessor || !heard.keySet().containsAll(this.context.others());
		return this.context.replicas()
			.stream()
			.map((replica) -> replica.view().log())
			.filter((log) -> unknown || heard.values().stream().anyMatch((answer) -> answer.needs(log)))
			.collect(Collectors.toSet());
	}

	/** Patience does not return, although it is longer once the vote has moved. */
	private boolean isPatient() {
		CompletableFuture<Void> open = this.handOver;
		if (open != null && Duration.ofNanos(System.nanoTime() - this.stopNanos).compareTo(patience()) >= 0) {
			this.impatient = open;
		}
		return open != null && open != this.impatient;
	}

	/**
	 * Returns how long the hand-over waits for copies. No vote moves meanwhile, and a
	 * platform may kill this node before its timeout: Docker does so after half of the
	 * default. That must not cost the other logs their majority.
	 */
	private Duration patience() {
		ClusterConfig present = this.context.present();
		Map<NodeId, Answer> heard = this.context.survey().heard();
		long staying = present.nodes()
			.stream()
			.filter((voter) -> !voter.equals(this.self) && !isGone(voter))
			.map(heard::get)
			.filter((answer) -> answer == null || !answer.stops())
			.count();
		return this.timeout.dividedBy(4).multipliedBy((staying >= present.prepareQuorum()) ? 3 : 1);
	}

	/** A voter that has only been out of reach for a moment may still reconnect. */
	private boolean isGone(NodeId voter) {
		return !this.context.isConnected(voter) && this.missed.contains(voter, RECONNECTION);
	}

	/**
	 * Tells the others that this node stops, so that another one votes instead.
	 * @param timeout when it stops anyway
	 * @return future that completes when the cluster no longer needs this node
	 */
	synchronized CompletableFuture<Void> leave(Duration timeout) {
		CompletableFuture<Void> open = this.handOver;
		if (open == null) {
			open = this.ended ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
			this.stopNanos = System.nanoTime();
			this.timeout = timeout;
			this.handOver = open;
		}
		return open;
	}

	/** The node stops before the cluster has answered, so a copy may be unfinished. */
	synchronized void end() {
		this.ended = true;
		CompletableFuture<Void> open = this.handOver;
		if (open != null && !open.isDone()) {
			finish(open, new LogHolders(this.context)::isCopied);
		}
	}

	void tick() {
		CompletableFuture<Void> open = this.handOver;
		if (open == null || open.isDone()) {
			return;
		}
		if (open != this.announced) {
			this.announced = open;
			// Nodes that answer from now on know about the stop.
			this.context.survey().forget();
		}
		this.context.survey().ask(this.context.others());
		// Before the answers are read: one that arrives in between would be missed.
		boolean answered = !this.context.awaitsAnswers(this.context.others());
		LogHolders holders = new LogHolders(this.context);
		ClusterConfig present = this.context.present();
		if (isLast(present, holders.answers()) || (answered && (keepsVote(present, holders.answers())
				|| (isReplaced(present, holders) && endDroppedLogs(present, holders)) || hasFailed(holders)))) {
			finish(open, holders::isKept);
		}
	}

	/**
	 * If all others stop as well, none of them can replace this node. Logs in memory
	 * first wait for a successor that has not joined yet, or is out of reach.
	 */
	private boolean isLast(ClusterConfig present, Map<NodeId, Answer> answers) {
		boolean waits = !hasDisk(this.self) && (this.expectsSuccessor || !offered().isEmpty());
		return !waits && this.context.others().stream().allMatch((node) -> {
			Answer answer = answers.get(node);
			return (answer != null && answer.stops())
					|| (present.nodes().contains(node) ? isGone(node) : !this.context.isConnected(node));
		});
	}

	private boolean hasDisk(NodeId node) {
		return !this.context.withDisks(List.of(node)).isEmpty();
	}

	/**
	 * The vote of a node with a disk outlasts its stop. So it only waits if there is a
	 * successor, and the nodes that stay would be a majority.
	 */
	private boolean keepsVote(ClusterConfig present, Map<NodeId, Answer> answers) {
		Set<NodeId> disks = this.context.withDisks(present.nodes());
		if (!disks.contains(this.self)) {
			return false;
		}
		List<NodeId> staying = answers.entrySet()
			.stream()
			.filter((one) -> !one.getValue().stops() && this.context.isConnected(one.getKey()))
			.filter((one) -> present.nodes().contains(one.getKey())
					|| (one.getValue().isCandidate() && !one.getValue().starts() && hasDisk(one.getKey())))
			.map(Map.Entry::getKey)
			.toList();
		boolean surplus = disks.size() > this.rules.voters();
		int next = surplus ? this.rules.voters() : present.nodes().size();
		return (!surplus && present.nodes().containsAll(staying)) || 2 * staying.size() <= next;
	}

	/**
	 * A node whose logs have all failed has nothing to copy, and never learns that it was
	 * replaced. It only waits while the others can still move its vote: they would do so
	 * much later for a node that is just away.
	 */
	private boolean hasFailed(LogHolders holders) {
		List<Replica> begun = this.context.replicas()
			.stream()
			.filter((replica) -> replica.view().isStopped() || !LogReport.of(replica).waits())
			.toList();
		return !begun.isEmpty() && begun.stream()
			.allMatch((replica) -> replica.view().isStopped() && !holders.mayReplace(this.self, replica));
	}

	/**
	 * Returns whether other nodes vote instead of this one, and have decided something
	 * since. They also have to know that this one stops, and must not be changing the
	 * members: otherwise it might get its vote back.
	 */
	private boolean isReplaced(ClusterConfig present, LogHolders holders) {
		Map<NodeId, Answer> answers = holders.answers();
		ReplicaStatus first = this.context.first().view().status();
		NodeId leader = first.leader();
		return !present.nodes().contains(this.self) && (leader == null || answers.containsKey(leader))
				&& answers.values().stream().noneMatch((answer) -> answer.changes() || isElsewhere(answer, present))
				&& this.context.replicas().stream().allMatch((replica) -> isHandedOver(replica, present, holders));
	}

	/**
	 * A node in a later configuration shows that this one is not up to date. One in an
	 * earlier configuration may have joined a moment ago, and know no other node.
	 */
	private boolean isElsewhere(Answer answer, ClusterConfig present) {
		LogReport log = answer.report().logs().get(this.context.first().view().log());
		boolean recent = System.nanoTime() - this.stopNanos < RECONNECTION.toNanos();
		return log != null && log.runs() && (log.configurationId() > present.configurationId()
				|| (log.configurationId() < present.configurationId() && !answer.stops() && recent));
	}

	private boolean isHandedOver(Replica replica, ClusterConfig present, LogHolders holders) {
		boolean behind = holders.isPaused(replica) || holders.staysOnDisks(replica, present.nodes())
				|| (!replica.equals(this.context.first()) && holders.isLeftBehind(replica, present, isPatient()));
		return behind || replica.view().isStopped() || LogReport.of(replica).waits()
				|| Readiness.decidesIn(present, replica);
	}

	/**
	 * Says which logs end with this node, so that a later release may begin them again.
	 * @return whether the voters know it
	 */
	private boolean endDroppedLogs(ClusterConfig present, LogHolders holders) {
		List<Replica> ending = this.context.replicas().stream().filter(holders::ends).toList();
		if (!ending.isEmpty() && holders.lacksAnswer()) {
			return false;
		}
		ending.forEach((replica) -> this.context.known().end(replica.view().log()));
		return ending.isEmpty() || this.context.known().areKnownTo(present.nodes(), holders.answers());
	}

	/** Ends the hand-over, and warns of the logs that it has not saved. */
	private synchronized void finish(CompletableFuture<Void> open, Predicate<String> saved) {
		List<String> lost = this.context.replicas()
			.stream()
			.filter((replica) -> replica.view().indexes().decided() > 0)
			.map((replica) -> replica.view().log())
			.filter(saved.negate())
			.toList();
		if (!open.isDone() && !lost.isEmpty() && !hasDisk(this.self)) {
			logger.warn("The logs {} are in memory, and no node that stays has reported a copy of all entries."
					+ " Unless one out of reach has them, they are lost when this node stops", lost);
		}
		open.complete(null);
	}

}
