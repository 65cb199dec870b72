package io.omnipaxos.autoconfigure;

import java.util.List;

import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.DataSafety;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator where the data is when a node starts, and warns when the last copy
 * in memory ends.
 */
final class DataReport {

	private static final Logger logger = LoggerFactory.getLogger(DataReport.class);

	private final ClusterMode mode;

	private final StorageFactory storage;

	private final DataSafety safety;

	DataReport(ClusterMode mode, ClusterFormation formation, StorageFactory storage) {
		this.mode = mode;
		this.storage = storage;
		this.safety = formation.safety(storage);
	}

	/**
	 * Logs one line with the mode, the place of the data, and what it survives.
	 * @param memoryChosen whether the settings ask for logs in memory
	 */
	void starting(OmniPaxosNode node, boolean memoryChosen) {
		String line = "Cluster mode '%s', as %s of cluster '%s'. The data is %s. It survives %s".formatted(this.mode,
				node.config().server().pid(), node.clusterName(), this.safety.place(), this.safety.survives());
		if (this.safety.remedy() == null || memoryChosen) {
			logger.info("{}", line);
		}
		else {
			logger.warn("{}. {}. If the data may be lost, set 'omnipaxos.storage.type' to 'memory'", line,
					this.safety.remedy());
		}
	}

	/** Has to be called after the node has tried to hand over its vote. */
	void stopping(OmniPaxosNode node) {
		if (this.safety.remedy() == null || this.storage.usedLogs().isEmpty()) {
			return;
		}
		if (isLast(node)) {
			logger.warn(
					"This node stops, and no other node takes over. The data of cluster '{}' is in memory only:"
							+ " if this is the last copy, it is lost now. {}",
					node.clusterName(), this.safety.remedy());
		}
		else if (this.mode == ClusterMode.STATIC) {
			// Without a hand-over, nodes that stop together each see a majority.
			logger.warn("This node stops, and loses its copy. The data of cluster '{}' is in memory only: if the other"
					+ " nodes stop, too, it is lost. {}", node.clusterName(), this.safety.remedy());
		}
	}

	private static boolean isLast(OmniPaxosNode node) {
		return node.configuration().nodes().equals(List.of(node.config().server().pid())) || node.logs()
			.stream()
			.map((log) -> log.status().connectivity())
			.noneMatch((reached) -> reached.leader() || reached.prepareQuorum());
	}

}
