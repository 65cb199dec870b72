package io.omnipaxos.node.internal.members;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.Survey.Answer;

/**
 * What is left of a log when too many of its members have forgotten their votes.
 *
 * @param configuration configuration in which all of them are
 * @param members reports of the members whose releases have the log
 */
record Remains(ClusterConfig configuration, Map<NodeId, LogReport> members) {

	/** Returns nothing if the log can still decide, or a member has not answered. */
	static Optional<Remains> of(ClusterView view, LogView log) {
		ClusterConfig present = log.configuration();
		Map<NodeId, LogReport> members = new TreeMap<>();
		for (NodeId member : present.nodes()) {
			Answer answer = view.answers().get(member);
			if (answer == null || answer.reports(log.name(),
					(one) -> !one.runs() || one.configurationId() != present.configurationId())) {
				return Optional.empty();
			}
			members.computeIfAbsent(member, (node) -> answer.report().logs().get(log.name()));
		}
		int quorum = Math.max(present.prepareQuorum(), present.writeQuorum());
		long voters = members.values().stream().filter((member) -> !member.learner()).count();
		return (voters < quorum && members.size() >= quorum) ? Optional.of(new Remains(present, members))
				: Optional.empty();
	}

	/**
	 * Returns whether a node is the first without a vote that has all decided entries.
	 * The remaining voters only have to answer.
	 */
	boolean areContinuedBy(NodeId node) {
		long most = this.members.values().stream().mapToLong(LogReport::decided).max().orElse(0);
		return this.members.entrySet()
			.stream()
			.filter((member) -> member.getValue().learner() && member.getValue().decided() == most)
			.limit(1)
			.anyMatch((member) -> member.getKey().equals(node));
	}

}
