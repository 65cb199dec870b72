package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.NodeReport.Presence;
import io.omnipaxos.node.internal.members.Readiness.Obstacle;
import io.omnipaxos.node.wire.Repetitions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps enough voters in a cluster whose nodes come and go. Each node records which
 * voters it can't reach. Each leader of a log asks all nodes, and makes the same
 * {@link VoterChoice}. The leader of the first log that all present and next voters have
 * then changes the members, and {@link LaterLogs} the other logs. Thread-safe, except for
 * the ticks.
 */
final class Autopilot {

	private static final Logger logger = LoggerFactory.getLogger(Autopilot.class);

	private static final Duration LONGEST_PERIOD = Duration.ofSeconds(1);

	/** Time until a proposal shows in the status of its log, unless it was dropped. */
	private static final Duration PROPOSING = Duration.ofSeconds(1);

	/**
	 * An obstacle that passes within this time is not logged. A voter of an earlier
	 * release waits no longer for a copy.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private final NodeId self;

	private final VoterRules rules;

	private final long periodNanos;

	private final BooleanSupplier operated;

	private final ChangeContext context;

	private final MissedVoters missed = new MissedVoters();

	private final Candidacy candidacy;

	private final Repetitions repetitions = new Repetitions();

	/** Set to an earlier time when a node reports that it stops. */
	private volatile long dueNanos = System.nanoTime();

	/** Set before the answers are read, so that a node that stops later waits. */
	private volatile boolean choosing;

	private volatile @Nullable Proposed proposed;

	/** Whether the answers are from the time since which this node leads a log. */
	private boolean asked;

	/** The nodes that were stopping at the last choice. */
	private Set<NodeId> stopping = Set.of();

	private long unblockedNanos = System.nanoTime();

	/**
	 * Creates the autopilot of a node.
	 * @param operated returns whether an operator is changing the members at this node
	 */
	Autopilot(NodeId self, VoterRules rules, BooleanSupplier operated, ChangeContext context) {
		this.self = self;
		this.rules = rules;
		this.periodNanos = Math.min(LONGEST_PERIOD.toNanos(), rules.replaceAfter().toNanos() / 10);
		this.operated = operated;
		this.context = context;
		this.candidacy = new Candidacy(self, rules, context, this.missed);
		context.survey().attend(this::presence, this.candidacy::standing, () -> this.dueNanos = System.nanoTime());
	}

	Candidacy candidacy() {
		return this.candidacy;
	}

	private @Nullable Presence presence() {
		return this.candidacy.isPresent() ? new Presence(this.candidacy.stops(), this.choosing || isChanging(),
				this.missed.millis(), this.candidacy.offered()) : null;
	}

	/** A leader also completes a change that the previous one has begun. */
	private boolean isChanging() {
		return this.proposed != null || this.operated.getAsBoolean() || led().anyMatch((log) -> log.stopSign() != null);
	}

	private Stream<ReplicaStatus> led() {
		return this.context.replicas()
			.stream()
			.map((replica) -> replica.view().status())
			.filter((log) -> log.role().leads() && log.connectivity().leader());
	}

	void tick() {
		settle();
		this.candidacy.tick();
		this.context.known().tick(this.candidacy.stops());
		long now = System.nanoTime();
		if (now - this.dueNanos < 0 && !this.candidacy.stops()) {
			return;
		}
		this.dueNanos = now + this.periodNanos;
		ClusterConfig present = this.context.present();
		this.missed.note(present.nodes(), (voter) -> voter.equals(this.self) || this.context.survey().hears(voter));
		boolean leads = this.context.replicas().stream().anyMatch((log) -> log.view().status().role().leads());
		if (leads && !this.asked) {
			this.context.survey().forget();
			this.unblockedNanos = now;
		}
		else if (leads && !isChanging() && !this.context.awaitsAnswers(this.context.others())) {
			this.choosing = true;
			try {
				LogHolders holders = new LogHolders(this.context);
				if (!asksAgain(present, holders)) {
					choose(present, holders);
				}
			}
			finally {
				this.choosing = false;
			}
		}
		this.asked = leads;
		this.context.survey().retain(this.context.others());
		if (leads || !this.context.replicas().stream().allMatch(Autopilot::hasLeader)) {
			this.context.survey().ask(this.context.others());
		}
	}

	private static boolean hasLeader(Replica replica) {
		return replica.view().status().connectivity().leader();
	}

	/**
	 * Returns whether a log can't run before more nodes have its release. An update only
	 * gets there if the first of them count as healthy. On disks, such a log may have
	 * entries from before a rollback.
	 */
	boolean isAwaited(Replica replica) {
		if (hasLeader(replica) || this.context.replicas().stream().noneMatch(Autopilot::hasLeader)) {
			return false;
		}
		LogHolders holders = new LogHolders(this.context);
		String log = replica.view().log();
		return (LogReport.of(replica).waits() && holders.isNew(log, this.context.present()))
				|| !this.context.withDisks(holders.without(log)).isEmpty();
	}

	private void settle() {
		Proposed open = this.proposed;
		if (open == null) {
			return;
		}
		ReplicaStatus log = open.log().view().status();
		if (log.configuration().configurationId() >= open.next().configurationId()) {
			this.proposed = null;
			if (log.configuration().isSameAs(open.next()) && open.differs()) {
				logger.info("The voters are now {}, because nodes have started or stopped",
						this.context.names(open.next().nodes()));
			}
		}
		else if (System.nanoTime() - open.sinceNanos() > PROPOSING.toNanos()
				&& (log.stopSign() == null || !log.role().leads() || !log.connectivity().leader())) {
			this.proposed = null;
		}
	}

	/**
	 * Once a voter stops, the majority may depend on each other node. The last answer and
	 * the connection of a node outlast the failure of its machine by some seconds, so
	 * only answers since the stop count.
	 */
	private boolean asksAgain(ClusterConfig present, LogHolders holders) {
		Set<NodeId> before = this.stopping;
		this.stopping = holders.stopping();
		boolean news = present.nodes().stream().anyMatch((one) -> this.stopping.contains(one) && !before.contains(one));
		if (news) {
			this.context.survey().forgetAllBut(this.stopping);
		}
		return news;
	}

	private void choose(ClusterConfig present, LogHolders holders) {
		Candidates all = new Candidates(this.self, this.context, present, holders, this.rules.replaceAfter());
		Optional<Set<NodeId>> voters = VoterChoice.next(all.voters(), all.others(), this.rules.voters());
		Obstacle obstacle = null;
		if (voters.isPresent()) {
			boolean sameSize = voters.get().size() == present.nodes().size();
			obstacle = change(present, new ClusterConfig(Math.addExact(present.configurationId(), 1),
					List.copyOf(voters.get()), sameSize ? present.flexibleQuorum() : null), holders);
		}
		else if (this.context.replicas().stream().anyMatch((log) -> hasOtherVoters(log, present, holders))) {
			obstacle = change(present, present.next(), holders);
		}
		if (obstacle == null) {
			this.unblockedNanos = System.nanoTime();
		}
		else if (isOutOfPatience() && this.repetitions.isDue(this.self, "obstacle")) {
			logger.warn("The voters {} can't change yet: {}", this.context.names(present.nodes()), obstacle.reason());
		}
	}

	private boolean isOutOfPatience() {
		return System.nanoTime() - this.unblockedNanos > PATIENCE.toNanos();
	}

	/**
	 * Returns whether a log needs another configuration although the voters are right:
	 * its leader had no answer from one of them, or two leaders have chosen differently.
	 */
	private static boolean hasOtherVoters(Replica replica, ClusterConfig present, LogHolders holders) {
		ReplicaStatus log = replica.view().status();
		if (log.configuration().configurationId() != present.configurationId() || log.configuration().isSameAs(present)
				|| !log.connectivity().leader()) {
			return false;
		}
		Set<NodeId> right = new TreeSet<>(holders.votersOf(replica, present.nodes()));
		return !right.isEmpty() && !right.equals(new TreeSet<>(log.configuration().nodes()));
	}

	/** Returns what keeps this node from proposing a change that is its to propose. */
	private @Nullable Obstacle change(ClusterConfig present, ClusterConfig next, LogHolders holders) {
		List<Replica> shared = holders.shared(present, next.nodes());
		if (shared.isEmpty()) {
			return Obstacle.passing("they have no log in common with " + this.context.names(next.nodes()));
		}
		Replica first = shared.get(0);
		if (first.view().status().role() != Role.LEADING) {
			return null;
		}
		List<NodeId> added = next.nodes().stream().filter((node) -> !present.nodes().contains(node)).toList();
		Obstacle obstacle = this.context.readiness().obstacle(names(shared), present, next, added, holders.answers());
		if (obstacle != null) {
			return obstacle;
		}
		if (!this.context.known().areKnownTo(next.nodes(), holders.answers())) {
			return Obstacle.passing(this.context.names(next.nodes()) + " have not stored which logs exist");
		}
		List<String> uncopied = holders.uncopied(present, next, !isOutOfPatience());
		if (!uncopied.isEmpty()) {
			return Obstacle.passing("no successor has copied the logs " + uncopied);
		}
		ClusterConfig step = next;
		for (String log : holders.unknown(present, next)) {
			Optional<ClusterConfig> running = withQuorum(log);
			boolean empty = !holders.holds(present.nodes(), log);
			if (empty && running.filter(present::isSameAs).isPresent()) {
				// A change that keeps the voters gives each log an entry.
				step = present.next();
			}
			else if (!empty || running.isPresent()) {
				return Obstacle.passing("no node of %s has log %s".formatted(this.context.names(next.nodes()), log));
			}
		}
		this.proposed = new Proposed(first, step, !step.hasSameNodes(present), System.nanoTime());
		this.context.changeNow(first, step);
		return null;
	}

	/** Returns the configuration of a log, if this node has it and reaches a quorum. */
	private Optional<ClusterConfig> withQuorum(String log) {
		return this.context.replicas()
			.stream()
			.filter((replica) -> replica.view().log().equals(log))
			.map((replica) -> replica.view().status())
			.filter((status) -> status.connectivity().prepareQuorum())
			.map(ReplicaStatus::configuration)
			.findFirst();
	}

	private static Set<String> names(Collection<Replica> replicas) {
		return replicas.stream().map((replica) -> replica.view().log()).collect(Collectors.toCollection(TreeSet::new));
	}

	/**
	 * A change that this node has proposed.
	 *
	 * @param log log that decides it
	 * @param next its configuration
	 * @param differs whether that has other voters
	 * @param sinceNanos time of the proposal
	 */
	private record Proposed(Replica log, ClusterConfig next, boolean differs, long sinceNanos) {
	}

}
