package io.omnipaxos.released;

import java.io.IOException;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.storage.Storage;

/**
 * Loads the protocol from the jar of the previous release. Messages, entries and storages
 * are those of this release, so that both can exchange them.
 */
final class PreviousCore extends PreviousRelease {

	PreviousCore() throws IOException {
		super("core\\.(OmniPaxos|LogReader|internal\\.)|released\\.CoreOfARelease");
	}

	Core start(ClusterConfig cluster, ServerConfig server, Storage storage) {
		return (Core) create(CoreOfARelease.class, cluster, server, storage);
	}

}
