package io.omnipaxos.node.internal.members;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.Survey.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes have which logs, by their last answers. Releases add and drop logs, so
 * during an update the voters may have different ones. The logs that all of them have
 * decide a change. Each other log follows with those voters that have it, and so keeps a
 * majority as long as one of them stays. A log on disks stays with its voters instead.
 */
final class LogHolders {

	private final ChangeContext context;

	private final Map<NodeId, Answer> answers;

	LogHolders(ChangeContext context) {
		this.context = context;
		this.answers = context.survey().answers();
	}

	/** Returns the answers, that of this node included. */
	Map<NodeId, Answer> answers() {
		return this.answers;
	}

	/**
	 * Returns the logs of this node, by name, that run with the present voters, and that
	 * none of these or of some other nodes is known to lack.
	 */
	List<Replica> shared(ClusterConfig present, Collection<NodeId> others) {
		List<Answer> voters = answersOf(present.nodes());
		List<Answer> more = answersOf(others);
		return this.context.replicas().stream().filter((replica) -> {
			String log = replica.view().log();
			return !replica.view().isStopped() && replica.view().status().configuration().isSameAs(present)
					&& voters.stream().allMatch((answer) -> answer.knows(log))
					&& more.stream().allMatch((answer) -> answer.knows(log))
					&& voters.stream().anyMatch((answer) -> hasBegun(answer.report().logs().get(log)));
		}).toList();
	}

	/** Returns the logs in which some node votes. */
	Set<String> inUse() {
		Set<String> logs = new TreeSet<>();
		this.answers.values().forEach((answer) -> answer.report().logs().forEach((log, report) -> {
			if (report.votes() && !report.untouched()) {
				logs.add(log);
			}
		}));
		return logs;
	}

	/**
	 * Returns whether a majority of the voters has answered, and none has begun a log.
	 */
	boolean isNew(String log, ClusterConfig present) {
		List<Answer> voters = answersOf(present.nodes());
		return voters.size() >= present.prepareQuorum()
				&& voters.stream().noneMatch((answer) -> hasBegun(answer.report().logs().get(log)));
	}

	/**
	 * Returns whether no node has a log, although a majority of the voters knows that it
	 * exists. Answers from before its beginning don't say so.
	 */
	boolean isMissing(String log, ClusterConfig present) {
		long knowing = answersOf(present.nodes()).stream().filter((answer) -> KnownLogs.exists(log, answer)).count();
		return knowing >= present.prepareQuorum() && isNew(log, present) && !isStored(log);
	}

	/**
	 * Returns the logs that have begun on a present voter, and on none of the next voters
	 * that have them. These would take such a log for a new one, and begin it again.
	 */
	Set<String> unknown(ClusterConfig present, ClusterConfig next) {
		Set<String> logs = new TreeSet<>();
		answersOf(present.nodes()).forEach((answer) -> answer.report().logs().forEach((log, report) -> {
			if (report.runs() && hasBegun(report)) {
				logs.add(log);
			}
		}));
		List<Answer> voters = answersOf(next.nodes());
		logs.removeIf((log) -> voters.stream().noneMatch((answer) -> answer.knows(log))
				|| voters.stream().anyMatch((answer) -> hasBegun(answer.report().logs().get(log))));
		return logs;
	}

	/** Returns whether one of some nodes has an entry of a log. */
	boolean holds(Collection<NodeId> nodes, String log) {
		return answersOf(nodes).stream().anyMatch((answer) -> answer.holds(log));
	}

	/**
	 * Returns those of the members that vote in a log. Only nodes in memory are left out:
	 * they never get another log, whereas a node with a disk may restart with one, and
	 * would then take itself for a voter.
	 */
	List<NodeId> votersOf(Replica replica, List<NodeId> members) {
		String log = replica.view().log();
		List<NodeId> before = replica.view().status().configuration().nodes();
		Set<NodeId> disks = this.context.withDisks(members);
		// The last answer of a node outlasts its crash by some seconds.
		Predicate<NodeId> reached = (node) -> node.equals(replica.view().status().pid())
				|| this.context.isConnected(node);
		// Without an entry, it might leave or skip this configuration before it votes.
		Predicate<NodeId> able = (node) -> disks.contains(node)
				|| (knows(node, log) && reached.test(node) && (before.contains(node) || !lacksEntries(node, replica)));
		List<NodeId> voters = members.stream()
			.filter(able.or((node) -> before.contains(node) && !without(log).contains(node)))
			.toList();
		List<NodeId> there = voters.stream().filter(able).toList();
		// Among fewer voters, one that is away may be needed for each decision.
		return (voters.size() == members.size() || 2 * there.size() > voters.size()) ? voters : there;
	}

	/**
	 * Returns whether the release of a node has a log, and the node none of its entries.
	 */
	boolean lacksEntries(NodeId node, Replica replica) {
		String log = replica.view().log();
		return replica.view().indexes().decided() > 0 && knows(node, log) && !holds(List.of(node), log);
	}

	/**
	 * Returns whether a log on disks keeps its voters, because one of the members lacks
	 * it. That one would open it in a later configuration, and could not vote in this
	 * one.
	 */
	boolean staysOnDisks(Replica replica, List<NodeId> members) {
		return isOnDisks(replica) && without(replica.view().log()).stream().anyMatch(members::contains);
	}

	/**
	 * Returns whether a log has to wait until one of the members has an entry: these only
	 * fetch it from each other.
	 */
	boolean awaitsHolder(Replica replica, List<NodeId> members) {
		return replica.view().indexes().decided() > 0 && !holds(members, replica.view().log());
	}

	private boolean isOnDisks(Replica replica) {
		List<NodeId> voters = replica.view().status().configuration().nodes();
		return this.context.withDisks(voters).containsAll(voters);
	}

	/** Returns whether a node that can get a vote has data of a log. */
	boolean isStored(String log) {
		return this.answers.values()
			.stream()
			.anyMatch((answer) -> answer.isCandidate() && answer.stored().contains(log));
	}

	/** Returns whether a node that is not stopping has begun a log. */
	boolean isKept(String log) {
		return this.answers.values()
			.stream()
			.anyMatch((answer) -> hasBegun(answer.report().logs().get(log)) && !answer.stops());
	}

	/** Returns whether a node that is not stopping has all entries of a log. */
	boolean isCopied(String log) {
		return this.answers.values().stream().anyMatch((answer) -> answer.has(log) && !answer.stops());
	}

	/**
	 * Returns whether no node that stays takes a log over. A successor may have copied a
	 * part of it since its last answer, and can only get the rest from the earlier
	 * voters.
	 * @param patient whether this node still waits for nodes that are out of reach
	 */
	boolean isLeftBehind(Replica replica, ClusterConfig present, boolean patient) {
		String log = replica.view().log();
		boolean moves = replica.view().status().configuration().configurationId() >= present.configurationId()
				|| present.nodes().stream().anyMatch((voter) -> mayTakeOver(voter, log, patient));
		return !isKept(log) && (!moves || isOnDisks(replica) || replica.view().indexes().decided() == 0);
	}

	/**
	 * A new voter has answered the node that chose it, but perhaps not this one. One that
	 * is out of reach may also have crashed.
	 */
	private boolean mayTakeOver(NodeId voter, String log, boolean patient) {
		boolean connected = this.context.isConnected(voter);
		Answer last = this.answers.getOrDefault(voter, this.context.survey().heard().get(voter));
		return (last != null) ? last.knows(log) && !last.stops() && (connected || patient) : connected;
	}

	/**
	 * Returns the logs that would end with voters in memory that stop, although these
	 * wait for a successor. That one has to copy them first, and can only do so from a
	 * voter.
	 * @param patient whether voters of earlier releases wait, which don't say so
	 */
	List<String> uncopied(ClusterConfig present, ClusterConfig next, boolean patient) {
		Set<NodeId> disks = this.context.withDisks(present.nodes());
		return answersOf(present.nodes().stream().filter((voter) -> !disks.contains(voter)).toList()).stream()
			.filter(Answer::stops)
			.flatMap((voter) -> voter.stored().stream().filter((log) -> {
				Set<String> offered = voter.offered();
				return (offered != null) ? offered.contains(log) : patient && isNeeded(log, this.answers);
			}))
			.filter((log) -> !holds(next.nodes(), log))
			.distinct()
			.toList();
	}

	private static boolean isNeeded(String log, Map<NodeId, Answer> answers) {
		return answers.values().stream().anyMatch((answer) -> answer.needs(log));
	}

	/** A node that is connected and silent may need any log. A new JVM is often slow. */
	boolean lacksAnswer() {
		return this.context.others()
			.stream()
			.anyMatch((node) -> !this.answers.containsKey(node) && this.context.isConnected(node));
	}

	/**
	 * Returns whether a log certainly ends, and no node will miss its entries: it is in
	 * memory, and all its voters stop.
	 */
	boolean ends(Replica replica) {
		String log = replica.view().log();
		ClusterConfig own = replica.view().status().configuration();
		List<Answer> voters = answersOf(own.nodes());
		boolean missed = replica.view().indexes().decided() > 0 && isNeeded(log, this.context.survey().heard());
		return !LogReport.isUntouched(replica) && !isKept(log) && !missed
				&& this.context.withDisks(own.nodes()).isEmpty() && voters.size() == own.nodes().size()
				&& voters.stream().allMatch((voter) -> {
					LogReport report = voter.report().logs().get(log);
					return voter.stops() && report != null && report.configurationId() <= own.configurationId();
				});
	}

	/** Returns the nodes that have answered that they stop. */
	Set<NodeId> stopping() {
		return this.answers.entrySet()
			.stream()
			.filter((one) -> one.getValue().stops())
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	/** Returns the nodes that have answered, and lack a log. */
	List<NodeId> without(String log) {
		return this.answers.keySet().stream().filter((node) -> !knows(node, log)).toList();
	}

	/** Returns whether so many voters of a log lack it that it can't decide. */
	boolean isPaused(Replica replica) {
		ClusterConfig own = replica.view().status().configuration();
		long lacking = without(replica.view().log()).stream().filter(own.nodes()::contains).count();
		return own.nodes().size() - lacking < own.prepareQuorum();
	}

	/**
	 * Returns whether a node votes in the configuration that a log has here, and a
	 * majority may still run the log there. A voter that is connected and silent counts.
	 */
	boolean mayReplace(NodeId node, Replica replica) {
		ClusterConfig own = replica.view().status().configuration();
		long running = own.nodes().stream().filter((voter) -> {
			Answer answer = this.answers.get(voter);
			if (answer == null) {
				return this.context.isConnected(voter);
			}
			LogReport report = answer.report().logs().get(replica.view().log());
			return report != null && report.runs() && report.configurationId() <= own.configurationId();
		}).count();
		return own.nodes().contains(node) && running >= own.prepareQuorum();
	}

	/** Returns whether a node has answered, and has a log. */
	boolean knows(NodeId node, String log) {
		Answer answer = this.answers.get(node);
		return answer != null && answer.knows(log);
	}

	private List<Answer> answersOf(Collection<NodeId> nodes) {
		return nodes.stream().filter(this.answers::containsKey).map(this.answers::get).toList();
	}

	private static boolean hasBegun(@Nullable LogReport report) {
		return report != null && !report.untouched();
	}

}
