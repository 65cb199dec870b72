package io.omnipaxos.node.internal.members;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.internal.members.NodeReport.Standing;
import io.omnipaxos.node.internal.members.Survey.Answer;

/**
 * What a node knows about its cluster at one moment. Immutable.
 * <p>
 * Releases add and drop logs, so during an update the voters may have different ones. The
 * logs that all of them have decide a change. Each other log follows with those voters
 * that have it, and so keeps a majority as long as one of them stays. A log on disks
 * stays with its voters instead.
 *
 * @param self this node
 * @param logs its logs, sorted by their names
 * @param first the one of them that decides between concurrent changes
 * @param known its counts of {@link KnownLogs}
 * @param others nodes that it talks to
 * @param connections their connections
 * @param pending those of them that have neither answered nor failed to
 * @param answers recent answers, that of this node included
 * @param heard last answer of each other node, however old
 * @param disks nodes whose logs are known to outlast their processes
 * @param addresses addresses of the nodes
 */
record ClusterView(NodeId self, List<LogView> logs, LogView first, Map<String, Integer> known, Set<NodeId> others,
		Map<NodeId, PeerConnection> connections, Set<NodeId> pending, Map<NodeId, Answer> answers,
		Map<NodeId, Answer> heard, Set<NodeId> disks, Map<NodeId, String> addresses) {

	ClusterConfig present() {
		return this.first.configuration();
	}

	List<NodeId> voters() {
		return this.first.voters();
	}

	Optional<LogView> log(String name) {
		return this.logs.stream().filter((log) -> log.name().equals(name)).findFirst();
	}

	boolean leads() {
		return this.logs.stream().anyMatch((log) -> log.status().role().leads());
	}

	/** Returns whether a node is this one, or has a connection to it. */
	boolean reaches(NodeId node) {
		PeerConnection connection = this.connections.get(node);
		return node.equals(this.self) || (connection != null && connection.connected());
	}

	/** Returns whether a node is this one, or answers the heartbeats of any log. */
	boolean hears(NodeId node) {
		Stream<PeerStatus> peers = this.logs.stream().flatMap((log) -> log.status().peers().stream());
		return node.equals(this.self) || peers.anyMatch((peer) -> peer.pid().equals(node) && peer.connected());
	}

	/** Returns whether a connected node among these has not answered its question yet. */
	boolean awaits(Collection<NodeId> nodes) {
		return nodes.stream().anyMatch((node) -> this.pending.contains(node) && reaches(node));
	}

	Stream<Answer> answersOf(Collection<NodeId> nodes) {
		return nodes.stream().filter(this.answers::containsKey).map(this.answers::get);
	}

	/** Returns whether a node has answered, and its answer meets a condition. */
	boolean says(NodeId node, Predicate<Answer> condition) {
		return answersOf(List.of(node)).anyMatch(condition);
	}

	/** Returns the nodes whose answers meet a condition. */
	List<NodeId> saying(Predicate<Answer> condition) {
		return this.answers.keySet().stream().filter((node) -> says(node, condition)).toList();
	}

	/** Returns the nodes that have answered, and whose releases lack a log. */
	List<NodeId> without(LogView log) {
		return saying((answer) -> !answer.knows(log.name()));
	}

	/** Returns whether one of some nodes has an entry of a log. */
	boolean holds(Collection<NodeId> nodes, String log) {
		return answersOf(nodes).anyMatch((answer) -> answer.holds(log));
	}

	/** Returns whether a log has begun on one of some nodes. */
	boolean hasBegun(Collection<NodeId> nodes, String log) {
		return answersOf(nodes).anyMatch((answer) -> answer.hasBegun(log));
	}

	/** Returns whether a node that can get a vote has data of a log. */
	boolean isStored(String log) {
		return !saying((answer) -> answer.isCandidate() && answer.stored().contains(log)).isEmpty();
	}

	/** Returns whether most voters have answered, and none has begun a log. */
	boolean isNew(String log) {
		return answersOf(voters()).count() >= present().prepareQuorum() && !hasBegun(voters(), log);
	}

	/** Returns the missing logs. While answers are due, only those that were before. */
	List<String> missing(List<String> before) {
		Predicate<String> missing = awaits(this.others) ? before::contains : this::isMissing;
		Stream<String> waiting = this.logs.stream().filter((log) -> log.report().waits()).map(LogView::name);
		return waiting.filter((log) -> KnownLogs.exists(log, this.known)).filter(missing).toList();
	}

	/**
	 * Returns whether no node has a log, although a majority of the voters knows that it
	 * exists. Answers from before its beginning don't say so.
	 */
	boolean isMissing(String log) {
		long knowing = answersOf(voters()).filter((answer) -> KnownLogs.exists(log, answer.standing().known())).count();
		return knowing >= present().prepareQuorum() && isNew(log) && !isStored(log);
	}

	/**
	 * Returns whether a log without a leader can't run before more nodes have its
	 * release. An update only gets there if the first of them count as healthy. On disks,
	 * such a log may have entries from before a rollback.
	 */
	boolean awaitsRelease(LogView log) {
		return this.logs.stream().anyMatch(LogView::hasLeader)
				&& ((log.report().waits() && isNew(log.name())) || !Collections.disjoint(this.disks, without(log)));
	}

	/** Returns whether most of those nodes that have answered know which logs exist. */
	boolean areLogsKnownTo(Collection<NodeId> nodes) {
		List<Standing> all = answersOf(nodes).filter(Answer::isCandidate).map(Answer::standing).toList();
		Predicate<Standing> knows = (node) -> this.known.entrySet()
			.stream()
			.allMatch((log) -> node.known().getOrDefault(log.getKey(), 0) >= log.getValue());
		return all.isEmpty() || 2 * all.stream().filter(knows).count() > all.size();
	}

	/**
	 * Returns the names of the logs that run here with the present voters, and that none
	 * of these or of some more nodes is known to lack.
	 */
	List<String> shared(Collection<NodeId> more) {
		return this.logs.stream()
			.filter((log) -> log.stopped() == null && log.configuration().isSameAs(present()))
			.filter((log) -> without(log).stream().noneMatch((node) -> voters().contains(node) || more.contains(node)))
			.map(LogView::name)
			.filter((log) -> hasBegun(voters(), log))
			.toList();
	}

	/**
	 * Returns those of the voters that vote in a log. Only nodes in memory are left out:
	 * they never get another log, whereas a node with a disk may restart with one, and
	 * would then take itself for a voter.
	 */
	List<NodeId> votersOf(LogView log) {
		// The last answer of a node outlasts its crash by some seconds.
		Predicate<NodeId> runs = (node) -> reaches(node) && says(node, (answer) -> answer.knows(log.name()));
		// Without an entry, it might leave or skip this configuration before it votes.
		Predicate<NodeId> able = runs.and((node) -> log.voters().contains(node) || !lacksEntries(node, log))
			.or(this.disks::contains);
		List<NodeId> voters = voters().stream()
			.filter(able.or((node) -> log.voters().contains(node) && !without(log).contains(node)))
			.toList();
		List<NodeId> there = voters.stream().filter(able).toList();
		// Among fewer voters, one that is away may be needed for each decision.
		return (voters.size() == voters().size() || 2 * there.size() > voters.size()) ? voters : there;
	}

	/** Returns whether the release of a node has a log, and the node no entry of it. */
	boolean lacksEntries(NodeId node, LogView log) {
		return log.hasEntries() && says(node, (answer) -> answer.knows(log.name()) && !answer.holds(log.name()));
	}

	/**
	 * Returns whether a log on disks keeps its voters, because a present voter lacks it.
	 * That one would open it in a later configuration, and could not vote in this one.
	 */
	boolean staysOnDisks(LogView log) {
		return this.disks.containsAll(log.voters()) && !Collections.disjoint(without(log), voters());
	}

	/**
	 * Returns the configuration in which a log follows the first one. It stays behind
	 * while no voter has an entry of it, as voters only fetch it from each other.
	 */
	Optional<ClusterConfig> following(LogView log) {
		List<NodeId> voters = votersOf(log);
		if (voters.isEmpty() || staysOnDisks(log) || (log.hasEntries() && !holds(voters(), log.name()))) {
			return Optional.empty();
		}
		int id = present().configurationId();
		return Optional.of(voters.equals(voters()) ? present() : new ClusterConfig(id, voters, null));
	}

}
