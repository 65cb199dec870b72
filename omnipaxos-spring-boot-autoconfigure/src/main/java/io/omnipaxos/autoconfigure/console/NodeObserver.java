package io.omnipaxos.autoconfigure.console;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.console.ConsoleReport.Follower;
import io.omnipaxos.autoconfigure.console.ConsoleReport.LogSummary;
import io.omnipaxos.autoconfigure.console.ConsoleReport.Problem;
import io.omnipaxos.autoconfigure.internal.Lookout;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.LearnerStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import org.jspecify.annotations.Nullable;

/** Records the last minutes of this node, and reports them. Thread-safe. */
final class NodeObserver extends Lookout {

	/** Precision of the reported pauses. */
	private static final int LOOK_MILLIS = 50;

	private static final int LOOKS_PER_SAMPLE = LogHistory.PERIOD_MILLIS / LOOK_MILLIS;

	private static final int FOLLOWERS = 25;

	private static final int PROBLEMS = 12;

	private static final int MAX_TEXT = 400;

	private final OmniPaxosNode node;

	private final LeaderChanges changes;

	private final NodeHealth health;

	private final VoterHistory voters = new VoterHistory();

	private int looks;

	/**
	 * Creates an observer.
	 * @param node node to observe
	 * @param scheduler runs the observation
	 * @param changes receives changes of the leader
	 * @param health finds the problems of a log
	 */
	NodeObserver(OmniPaxosNode node, ScheduledExecutorService scheduler, LeaderChanges changes, NodeHealth health) {
		super(scheduler, Duration.ofMillis(LOOK_MILLIS));
		this.node = node;
		this.changes = changes;
		this.health = health;
	}

	@Override
	protected void look() {
		this.looks++;
		this.voters.look(this.node.configuration(), this.node::nameOf, System.nanoTime());
		for (ReplicatedLog<?> log : this.node.logs()) {
			LogHistory history = this.changes.historyOf(log.name());
			history.look(log.indexes().decided(), System.nanoTime());
			if (this.looks % LOOKS_PER_SAMPLE == 0) {
				history.sample(this.node.metrics(log.name()));
			}
		}
	}

	VoterHistory voters() {
		return this.voters;
	}

	ConsoleReport report(String log) {
		LogSummary report = this.node.logs()
			.stream()
			.filter((candidate) -> candidate.name().equals(log))
			.findFirst()
			.map(this::report)
			.orElse(null);
		return new ConsoleReport(this.node.isDrained(), report,
				this.node.logs()
					.stream()
					.flatMap(this::problems)
					.sorted(Comparator.comparing((problem) -> !problem.severe()))
					.limit(PROBLEMS)
					.toList());
	}

	private Stream<Problem> problems(ReplicatedLog<?> log) {
		Stream<Problem> own = Stream.ofNullable(this.health.reason(log))
			.map((reason) -> new Problem(log.name(), null, reason.code().toString(), cut(reason.text()),
					reason.code().isDown()));
		return Stream.concat(own,
				log.subscriptions()
					.stream()
					.filter((status) -> status.reason() != null)
					.map((status) -> new Problem(log.name(), cut(status.name()), status.condition().name(),
							cut(String.valueOf(status.reason())),
							status.condition() == Condition.WAITING || status.condition() == Condition.FAILED)));
	}

	private LogSummary report(ReplicatedLog<?> log) {
		// Read first, because they might otherwise be ahead of the log.
		List<Follower> followers = followers(log);
		ReplicaStatus status = log.status();
		LogHistory history = this.changes.historyOf(log.name());
		ClusterConfig next = status.next();
		HealthReason reason = reasonAgainst(log);
		return new LogSummary(status.learner() ? "learner" : status.role().part(), status.role().phase(),
				status.connectivity().leader(), (reason != null) ? cut(reason.text()) : null,
				this.node.failure(log.name()) != null, (next != null) ? next.toString() : null, log.indexes().decided(),
				status.indexes().compacted(), status.indexes().hasSnapshot(), heard(status), history.samples(),
				history.changes(this.node::nameOf, System.nanoTime()), followers,
				(reason != null) ? reason.code().toString() : null);
	}

	/** A warning does not make a log unhealthy. */
	private @Nullable HealthReason reasonAgainst(ReplicatedLog<?> log) {
		HealthReason reason = this.health.reason(log);
		return (reason != null && reason.code().isDown()) ? reason : null;
	}

	/**
	 * Returns the peers from which messages arrive. Heartbeats arrive once in each round,
	 * even if the peer does not receive the answers.
	 */
	private List<Long> heard(ReplicaStatus status) {
		long rounds = 3L * this.node.config().server().electionTickTimeout();
		Stream<NodeId> members = status.peers()
			.stream()
			.filter((peer) -> peer.ticksSinceHeard() >= 0 && peer.ticksSinceHeard() <= rounds)
			.map(PeerStatus::pid);
		Stream<NodeId> learners = status.learners().stream().map(LearnerStatus::pid);
		return Stream.concat(members, learners).map(NodeId::value).distinct().toList();
	}

	/** Only those that are furthest behind, because the size of a message is limited. */
	private static List<Follower> followers(ReplicatedLog<?> log) {
		return log.subscriptions()
			.stream()
			.sorted(Comparator.comparingLong(SubscriptionStatus::position))
			.limit(FOLLOWERS)
			.map((status) -> new Follower(cut(status.name()), status.position(), cutIfAny(status.reason()),
					status.late().toMillis()))
			.toList();
	}

	private static @Nullable String cutIfAny(@Nullable String text) {
		return (text != null) ? cut(text) : null;
	}

	static String cut(String text) {
		return (text.length() > MAX_TEXT) ? text.substring(0, MAX_TEXT) + " …" : text;
	}

}
