package io.omnipaxos.node.health;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;

/**
 * Why a log is not available on this node, or needs attention.
 *
 * @param code code for programs and alerts
 * @param text message for operators, without a full stop; it may change in any release
 */
public record HealthReason(HealthCode code, String text) {

	/** Returns why a log has stopped on this node. */
	static HealthReason of(Throwable failure) {
		HealthCode code = HealthCode.of(failure);
		return code.with((code == HealthCode.LOG_FAILED) ? failure : failure.getMessage());
	}

	/** Returns this reason with an additional sentence. */
	HealthReason and(String sentence) {
		return new HealthReason(this.code, "%s. %s".formatted(this.text, sentence));
	}

	/**
	 * Returns a text that names nodes.
	 * @param names returns the name of a node
	 */
	static String text(List<NodeId> nodes, Function<NodeId, String> names) {
		return nodes.stream()
			.map(names)
			.collect(Collectors.joining(", ", (nodes.size() == 1) ? "node " : "nodes ", ""));
	}

}
