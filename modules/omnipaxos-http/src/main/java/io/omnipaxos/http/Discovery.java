package io.omnipaxos.http;

import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.Optional;

/**
 * Finds the web servers at which instances of an application may run. It need not know
 * which of them do.
 */
@FunctionalInterface
public interface Discovery {

	/**
	 * Returns the addresses, without the path of the peer streams. Called again and
	 * again, on a thread that may wait.
	 * @throws IOException if they are not known at present; those that were found before
	 * still count
	 */
	Collection<URI> addresses() throws IOException;

	/**
	 * Returns the address that {@link #addresses()} will have for this instance, if that
	 * is known in advance. The instance then joins a running cluster without waiting for
	 * a slow registry. Called before each lookup.
	 */
	default Optional<URI> ownAddress() {
		return Optional.empty();
	}

	/**
	 * Returns whether instances that have ended may be named for an unlimited time. If
	 * so, an address that has not answered for 90 seconds no longer prevents the founding
	 * of a cluster.
	 */
	default boolean namesEndedInstances() {
		return false;
	}

}
