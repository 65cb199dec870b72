package io.omnipaxos.node.internal.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.repair.Witnesses.Report;
import io.omnipaxos.node.internal.repair.Witnesses.Stage;
import io.omnipaxos.support.internal.text.ForeignText;

/**
 * Decides from the reports of the other voters whether a node may give up its storage.
 *
 * @param reports of those that have answered
 * @param names returns the name of a node
 */
record Consent(NodeId self, ClusterConfig configuration, Map<NodeId, Report> reports, Function<NodeId, String> names) {

	/** Returns the other voters that have not answered. */
	List<NodeId> silent() {
		return this.configuration.peersOf(this.self)
			.stream()
			.filter((voter) -> !this.reports.containsKey(voter))
			.toList();
	}

	/**
	 * Returns why the node has to wait.
	 * @param patient whether a silent voter may still be restarting for its own repair
	 */
	Optional<String> objection(boolean patient) {
		return lackOfQuorum().or(() -> first((voter, report) -> report.trimmed() != null, "node %s has trimmed a log"))
			.or(() -> first(this::goesFirst, "node %s repairs itself first"))
			.or(() -> silent().stream()
				.filter((voter) -> patient)
				.findFirst()
				.map((voter) -> "node %s is away, and may be repairing itself".formatted(this.names.apply(voter))));
	}

	private boolean goesFirst(NodeId voter, Report report) {
		return report.stage() == Stage.UNDER_WAY
				|| (report.stage() == Stage.WANTED && voter.value() < this.self.value());
	}

	private Optional<String> first(BiPredicate<NodeId, Report> condition, String text) {
		return this.reports.entrySet()
			.stream()
			.filter((one) -> condition.test(one.getKey(), one.getValue()))
			.findFirst()
			.map((one) -> text.formatted(this.names.apply(one.getKey())));
	}

	private Optional<String> lackOfQuorum() {
		List<NodeId> others = this.configuration.peersOf(this.self);
		List<String> problems = new ArrayList<>();
		for (NodeId voter : others) {
			Report report = this.reports.get(voter);
			String problem = (report != null) ? report.problem() : "is down, or runs without repair";
			if (problem != null) {
				problems.add("node %s %s".formatted(this.names.apply(voter), ForeignText.of(problem)));
			}
		}
		int quorum = Logs.quorumOf(this.configuration);
		return (others.size() - problems.size() >= quorum) ? Optional.empty()
				: Optional.of("%s other voters have to report a clean scrub, but %s".formatted(quorum,
						String.join(", and ", problems)));
	}

}
