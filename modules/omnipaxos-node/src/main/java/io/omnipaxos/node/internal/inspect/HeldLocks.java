package io.omnipaxos.node.internal.inspect;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Implemented by the library's own {@code ClusterLocks}. */
public interface HeldLocks {

	/** Returns the locks of the cluster that are not free, as far as this node knows. */
	CompletableFuture<List<Held>> held();

	/**
	 * A lock that is not free.
	 *
	 * @param session is the same for the locks that share the lease of a node; zero if
	 * the lock was released before its minimum time
	 * @param own whether this node holds it
	 * @param since when it was acquired or extended
	 */
	record Held(String name, long session, boolean own, Instant since) {
	}

}
