package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.support.internal.copy.Forks;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from voting that has forgotten its votes, and then gets its vote back.
 * <p>
 * The node follows as a learner. A read barrier shows the last configuration in which it
 * can have voted, and it proposes the next one with the same members. That stop-sign is
 * ordered after all earlier votes. If too few voters remain to decide it, a log in memory
 * continues with what is left of it. Other nodes need not know any of this. Thread-safe,
 * except for the ticks.
 */
final class ForgottenVotes {

	private static final Logger logger = LoggerFactory.getLogger(ForgottenVotes.class);

	private static final Duration PERIOD = Duration.ofMillis(200);

	/** So many periods outlast an outdated answer. */
	private static final int CONFIRMATIONS = 15;

	private final ChangeContext context;

	private final boolean inMemory;

	private final LostWrites lostWrites;

	private final AtomicBoolean forgotten = new AtomicBoolean();

	private final Map<Replica, CompletableFuture<Void>> barriers = new HashMap<>();

	private final Map<Replica, Seen> seen = new HashMap<>();

	/** The last configuration of each log in which this node was up to date. */
	private final Map<Replica, ClusterConfig> reached = new HashMap<>();

	private @Nullable Proposal proposal;

	private long dueNanos = System.nanoTime();

	/**
	 * Creates the rule before the logs start.
	 * @param inMemory whether this node has a fixed ID, and its logs are in memory
	 */
	ForgottenVotes(OmniPaxosConfig config, boolean inMemory, LostWrites lostWrites, ChangeContext context) {
		this.context = context;
		this.inMemory = inMemory;
		this.lostWrites = lostWrites;
		// A configuration that begins with a restart can't begin without its empty nodes.
		boolean first = config.cluster().configurationId() <= config.server().firstConfigurationId();
		if (inMemory && first && context.replicas().stream().allMatch(LogReport::isUntouched)) {
			context.replicas().forEach((replica) -> replica.abstention().watchBeginning(true));
			if (!config.cluster().nodes().contains(context.self())) {
				abstain();
			}
		}
	}

	/** Gives up the vote in all logs, and returns whether this is the first call. */
	boolean abstain() {
		boolean first = this.forgotten.compareAndSet(false, true);
		if (first) {
			this.context.replicas().forEach((replica) -> replica.abstention().begin());
		}
		return first;
	}

	/** Returns whether this node is a member that waits for its vote in a log. */
	static boolean abstainsIn(Replica replica) {
		ReplicaStatus log = replica.view().status();
		return replica.abstention().covers(log.configuration()) && log.learner() && !log.isStopped()
				&& log.configuration().nodes().contains(log.pid());
	}

	boolean isAtWork() {
		return this.context.replicas().stream().anyMatch(ForgottenVotes::isUnsettled);
	}

	private static boolean isUnsettled(Replica replica) {
		return !replica.view().isStopped() && (replica.abstention().isOpen() || abstainsIn(replica));
	}

	void tick() {
		List<Replica> logs = this.context.replicas();
		if (this.inMemory && logs.stream().anyMatch((log) -> log.abstention().isOpen()) && abstain()) {
			logger.info("This node has restarted with its logs in memory. It votes again once it has caught up");
		}
		if (this.forgotten.get() && isAtWork()) {
			logs.stream().filter(ForgottenVotes::catchesUp).forEach(this::findLastConfiguration);
			proposeNextConfiguration();
		}
		if (System.nanoTime() - this.dueNanos >= 0) {
			this.dueNanos = System.nanoTime() + PERIOD.toNanos();
			logs.forEach(this::check);
		}
	}

	private static boolean catchesUp(Replica replica) {
		ReplicaStatus log = replica.view().status();
		return replica.abstention().isOpen() && log.leader() != null && log.missingFrom() < 0 && !log.isStopped();
	}

	private void findLastConfiguration(Replica replica) {
		CompletableFuture<Void> asked = this.barriers.get(replica);
		if (asked == null || asked.isCompletedExceptionally()) {
			CompletableFuture<Long> current = replica.reads().readBarrier().thenCompose(replica.reads()::awaitDecided);
			this.barriers.put(replica, current.thenRun(() -> replica.command((core) -> {
				Membership latest = core.lineage().latest();
				endAfter(replica, (latest != null) ? latest.configuration() : core.status().configuration());
			})));
		}
	}

	private static void endAfter(Replica replica, ClusterConfig last) {
		if (replica.abstention().isOpen()) {
			replica.abstention().endAfter(last.configurationId());
		}
	}

	/** One change serves all logs, as the others follow the first. */
	private void proposeNextConfiguration() {
		Replica first = this.context.first();
		ClusterConfig present = first.view().status().configuration();
		List<Replica> led = this.context.replicas().stream().filter((log) -> LogView.of(log).hasLeader()).toList();
		boolean needed = led.stream()
			.anyMatch((log) -> abstainsIn(log) && !log.abstention().isOpen() && log.abstention().covers(present));
		if (needed && led.contains(first) && led.stream().noneMatch(ForgottenVotes::catchesUp)
				&& (this.proposal == null || this.proposal.isOver())) {
			this.proposal = Proposal.make(first, this.context.sameMembers(present.next()), Payload.EMPTY);
		}
	}

	private void check(Replica replica) {
		Seen before = this.seen.remove(replica);
		if (this.forgotten.get() && isUnsettled(replica) && !LogView.of(replica).hasLeader()) {
			ClusterView view = this.context.view();
			LogView log = view.log(replica.view().log()).orElseThrow();
			this.context.survey().ask(view.others());
			Set<NodeId> answered = view.answers().keySet();
			if (answered.containsAll(view.voters()) && !view.hasBegun(answered, log.name())) {
				replica.abstention().endAfter(0);
			}
			else if (this.context.survey().isInvited() && isNewcomer(view, log)) {
				endAfter(replica, log.configuration());
			}
			else if (this.inMemory && abstainsIn(replica)) {
				Remains.of(view, log).ifPresent((remains) -> continueWith(remains, before, replica));
			}
		}
		if (this.inMemory && !replica.abstention().isOpen()) {
			noticeLoss(replica);
		}
	}

	/**
	 * A node that is being added may only be accepted by the member that adds it, and so
	 * reach no leader. It then relies on that member's configuration.
	 */
	private static boolean isNewcomer(ClusterView view, LogView log) {
		int own = log.configuration().configurationId();
		return !log.voters().contains(view.self()) && view.answersOf(view.voters()).findAny().isPresent()
				&& view.saying((answer) -> answer.reports(log.name(), (there) -> there.configurationId() > own))
					.isEmpty();
	}

	private void continueWith(Remains remains, @Nullable Seen before, Replica replica) {
		ClusterConfig present = remains.configuration();
		endAfter(replica, present);
		int times = (before != null && before.remains().equals(remains)) ? before.times() + 1 : 1;
		this.seen.put(replica, new Seen(remains, times));
		if (times == CONFIRMATIONS && remains.areContinuedBy(this.context.self())) {
			// Should two nodes continue, their logs must not share a configuration.
			int id = Math.max(present.configurationId(), replica.view().status().promise().configurationId())
					+ Forks.LEAP + present.nodes().indexOf(this.context.self());
			Membership next = this.context
				.sameMembers(new ClusterConfig(id, present.nodes(), present.flexibleQuorum()));
			replica.command((core) -> {
				if (core.status().configuration().isSameAs(present)) {
					core.continueAlone(next, System.currentTimeMillis(), this.context.others());
				}
			});
		}
	}

	private void noticeLoss(Replica replica) {
		ClusterConfig present = replica.view().status().configuration();
		ClusterConfig before = LogReport.isUntouched(replica) ? null : this.reached.put(replica, present);
		if (before != null && present.hasSameNodes(before)
				&& present.configurationId() - before.configurationId() >= Forks.LEAP) {
			this.lostWrites.report(("Most nodes have restarted with log %s in memory. It continues with the entries"
					+ " that were left, and may lack the latest writes. Restart one node at a time, and wait until it"
					+ " is healthy")
				.formatted(replica.view().log()));
		}
	}

	/** For how many periods in a row the answers have been the same. */
	private record Seen(Remains remains, int times) {
	}

}
