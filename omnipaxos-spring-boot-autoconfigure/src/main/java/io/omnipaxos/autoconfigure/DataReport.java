package io.omnipaxos.autoconfigure;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.DataSafety;
import io.omnipaxos.node.OmniPaxosNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator where the data is when a node starts. */
final class DataReport {

	private static final Logger logger = LoggerFactory.getLogger(DataReport.class);

	private DataReport() {
	}

	/** Logs one line with the mode, the place of the data, and what it survives. */
	static void log(OmniPaxosNode node, ClusterMode mode, DataSafety safety) {
		logger.info("Cluster mode '{}', as {} of cluster '{}'. The data is {}. It survives {}", mode,
				node.config().server().pid(), node.clusterName(), safety.place(), safety.survives());
	}

}
