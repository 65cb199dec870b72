package io.omnipaxos.autoconfigure.internal;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node early if it reaches no majority, for example because it is the last one.
 * Otherwise, requests and tasks that wait for a decision would block the end of the
 * application.
 */
final class CutOffNode {

	private static final Logger logger = LoggerFactory.getLogger(CutOffNode.class);

	private static final long LOOK_MILLIS = 100;

	private final OmniPaxosNode node;

	private final Duration patience;

	/**
	 * Creates the observer.
	 * @param patience time without a majority that is tolerated, as during an election
	 */
	CutOffNode(OmniPaxosNode node, Duration patience) {
		this.node = node;
		this.patience = patience;
	}

	/** Checks the node regularly from now on, until it has stopped. */
	void watch() {
		look(System.nanoTime());
	}

	private void look(long reached) {
		boolean reaches = this.node.logs()
			.stream()
			.map((log) -> log.status().connectivity())
			.anyMatch((now) -> now.leader() || now.prepareQuorum());
		long latest = reaches ? System.nanoTime() : reached;
		if (System.nanoTime() - latest <= this.patience.toNanos()) {
			DaemonThread.after(LOOK_MILLIS, TimeUnit.MILLISECONDS).execute(() -> look(latest));
		}
		else {
			// Otherwise the node has stopped meanwhile.
			logger.debug("This node reaches no majority, and stops before the application has completed its work");
			NodeEnd.apart(() -> this.node.stop(this.patience));
		}
	}

}
