package io.omnipaxos.sample.kv;

import java.time.Duration;
import java.util.Random;

/**
 * A fault that is injected into a cluster while clients use all of its nodes.
 *
 * @param name name in the report
 * @param leastNodes size of the smallest cluster for which it is useful
 * @param length duration
 * @param strike starts the fault
 */
record Fault(String name, int leastNodes, Duration length, Strike strike) {

	/** Begins a fault. */
	interface Strike {

		/** Starts the fault, and returns how to end it. */
		Relief on(SampleCluster cluster, Random random);

	}

	/** Ends a fault; nodes may still be starting after the call. */
	interface Relief {

		void come();

	}

}
