package io.omnipaxos.autoconfigure;

import java.util.List;

import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.MissingTransportException;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.Environment;

/**
 * The transport and the storage of a node, which fit its settings.
 *
 * @param transport the transport, or {@code null} for a node without peers that has none
 * @param storage the storage
 */
record NodeParts(@Nullable Transport transport, StorageFactory storage) {

	static NodeParts checked(ListableBeanFactory beans, Environment environment, OmniPaxosProperties properties,
			OmniPaxosConfig config, ClusterFormation formation, @Nullable Transport transport,
			ObjectProvider<StorageFactory> storages) {
		List<NodeId> peers = config.cluster().peersOf(config.server().pid());
		if (transport == null && !peers.isEmpty()) {
			throw new MissingTransportException(peers);
		}
		StorageFactory storage = storages.getIfAvailable();
		if (storage == null) {
			throw new StorageAdvice(beans, environment).unavailableType();
		}
		new FormerStorages(beans, environment, properties, formation, storage).check(config.server().pid());
		return new NodeParts(transport, storage);
	}

}
