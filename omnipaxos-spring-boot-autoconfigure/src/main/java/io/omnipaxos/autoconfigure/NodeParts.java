package io.omnipaxos.autoconfigure;

import java.util.List;

import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.DataSafety;
import io.omnipaxos.autoconfigure.internal.MissingTransportException;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties.Storage;
import io.omnipaxos.autoconfigure.internal.StorageChecks;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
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
			ObjectProvider<StorageFactory> storages, List<String> logs) {
		List<NodeId> peers = config.cluster().peersOf(config.server().pid());
		if (transport == null && !peers.isEmpty()) {
			throw new MissingTransportException(peers);
		}
		StorageFactory storage = storages.getIfAvailable();
		if (storage == null) {
			throw new StorageAdvice(beans, environment).unavailableType();
		}
		StorageChecks checks = new StorageChecks(
				(stored) -> new FormerStorages(beans, environment, properties, formation, stored)
					.check(config.server().pid()),
				new RenamedLogs(logs, properties.storage().givenUp())::check);
		// An instance that follows the writer of a directory only gets its storage later.
		if (beans.getBean(ClusterMode.class) == ClusterMode.DIRECTORY && storage instanceof MemoryStorageFactory) {
			formation.checkBeforeTakeOver(checks);
		}
		else {
			checks.place().accept(storage);
			checks.names().accept(storage);
		}
		// A directory only counts as memory if a backup was restored to it for that.
		Storage.Type type = properties.storage().type();
		if ((type == null || type == Storage.Type.JDBC) && !beans.getBean(Surroundings.class).isForTests()) {
			refuseMemory(formation.safety(storage), environment);
		}
		return new NodeParts(transport, storage);
	}

	private static void refuseMemory(DataSafety safety, Environment environment) {
		if (safety.remedy() != null) {
			throw new InvalidConfigurationPropertyValueException(StorageAdvice.TYPE,
					environment.getProperty(StorageAdvice.TYPE),
					"does not ask for memory, but the data would be %s. %s. If the data may be lost, set '%s' to 'memory'"
						.formatted(safety.place(), safety.remedy(), StorageAdvice.TYPE));
		}
	}

}
