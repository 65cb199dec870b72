package io.omnipaxos.node.internal.log;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops replicas in parallel and waits for them, up to a timeout: a write or a callback
 * may never return, and the process has to end nevertheless.
 */
public final class ReplicaStops {

	private static final Logger logger = LoggerFactory.getLogger(ReplicaStops.class);

	private final Duration patience;

	/**
	 * Creates one.
	 * @param patience total time to wait
	 */
	public ReplicaStops(Duration patience) {
		this.patience = patience;
	}

	/**
	 * Stops replicas, whether they were started or not.
	 * @param replicas replicas by the names of their logs
	 */
	public void stop(Map<String, Replica> replicas) {
		Map<String, ReplicaEnd> ends = new LinkedHashMap<>();
		replicas.forEach((log, replica) -> ends.put(log, replica.stop()));
		long deadline = System.nanoTime() + this.patience.toNanos();
		ends.forEach((log, end) -> await(log, end, deadline));
	}

	/** A failure to close one part must not keep the others open. */
	private void await(String log, ReplicaEnd end, long deadline) {
		try {
			end.await(deadline - System.nanoTime());
		}
		catch (ExecutionException ex) {
			logger.warn("Log {}: its storage was not closed properly", log, ex.getCause());
		}
		catch (TimeoutException ex) {
			logger.error("Log {}: it has not stopped within {}. The node stops without waiting any longer, and"
					+ " the storage stays open", log, this.patience, end.holdUp());
		}
	}

}
