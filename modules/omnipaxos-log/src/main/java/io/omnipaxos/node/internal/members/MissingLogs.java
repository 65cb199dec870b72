package io.omnipaxos.node.internal.members;

import java.util.List;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.wire.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs of this node that {@linkplain KnownLogs exist}, and that no node within reach has.
 * They wait for such a node, or for an operator. Thread-safe, except for the checks.
 */
final class MissingLogs {

	private static final Logger logger = LoggerFactory.getLogger(MissingLogs.class);

	private final ChangeContext context;

	private final Repetitions repetitions = new Repetitions();

	private volatile List<String> found = List.of();

	MissingLogs(ChangeContext context) {
		this.context = context;
	}

	List<String> names() {
		return this.found.stream().filter(this.context.known()::exists).toList();
	}

	/** Lets them begin again, and returns their names. */
	List<String> giveUp() {
		List<String> logs = names();
		logs.forEach(this.context.known()::end);
		return logs;
	}

	void check() {
		List<String> empty = this.context.replicas()
			.stream()
			.filter((replica) -> LogReport.isUntouched(replica) && LogReport.of(replica).waits())
			.map((replica) -> replica.view().log())
			.filter(this.context.known()::exists)
			.toList();
		if (empty.isEmpty()) {
			this.found = empty;
		}
		else {
			ClusterView view = this.context.view();
			if (!view.awaits(view.others())) {
				this.found = empty.stream().filter(view::isMissing).toList();
			}
		}
		if (!this.found.isEmpty() && this.repetitions.isDue(NodeId.NONE, "missing")) {
			logger.error("An earlier release had the logs {}, and no node that can be reached has them. They wait for"
					+ " such a node. If none can return, accept an empty start: as health describes, or without"
					+ " Actuator by calling OmniPaxosNode.acceptEmptyStart()", this.found);
		}
	}

}
