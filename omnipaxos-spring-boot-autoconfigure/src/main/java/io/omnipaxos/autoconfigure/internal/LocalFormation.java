package io.omnipaxos.autoconfigure.internal;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.Transport;
import io.omnipaxos.spring.internal.LocalCluster;

/** A formation without other machines, which brings its own storage and transport. */
public interface LocalFormation extends ClusterFormation, LocalCluster, AutoCloseable {

	/** Returns the storage of this instance's node. */
	StorageFactory storage();

	/** Creates the transport of this instance's node, once. */
	Transport openTransport(Limits limits);

	@Override
	void close();

}
