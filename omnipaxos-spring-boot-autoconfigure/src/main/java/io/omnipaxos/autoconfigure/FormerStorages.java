package io.omnipaxos.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.autoconfigure.FormerStorage.Kind;
import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.LogsElsewhereException;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties.Storage.Type;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.move.MoveStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * Keeps a node from silently starting empty next to existing logs, as after an additional
 * data source or a changed setting. It is refused if they are its own, and otherwise
 * warns: it may have had another name or node ID.
 */
final class FormerStorages {

	private static final Logger logger = LoggerFactory.getLogger(FormerStorages.class);

	/** The storage, if a setting or the class path has selected it, and not a bean. */
	static final String CHOSEN = "omniPaxosStorageFactory";

	private final ListableBeanFactory beans;

	private final Environment environment;

	private final OmniPaxosProperties properties;

	private final ClusterFormation formation;

	private final StorageFactory storage;

	FormerStorages(ListableBeanFactory beans, Environment environment, OmniPaxosProperties properties,
			ClusterFormation formation, StorageFactory storage) {
		this.beans = beans;
		this.environment = environment;
		this.properties = properties;
		this.formation = formation;
		this.storage = storage;
	}

	/**
	 * Checks that a node does not leave its logs behind.
	 * @throws LogsElsewhereException if its storage is empty, and its logs are in another
	 * @throws StorageException if that is empty, and a directory that may have them can't
	 * be read
	 */
	void check(NodeId node) {
		if (mode() == ClusterMode.TEST || isUsed()) {
			return;
		}
		List<FormerStorage> found = find();
		// In the mode 'database', another instance may have written just now.
		if (found.isEmpty() || isUsed()) {
			return;
		}
		List<String> others = new ArrayList<>();
		for (FormerStorage former : found) {
			if (!mayBeOwn(former.kind())) {
				others.add(former.name());
				continue;
			}
			former.owner().get().filter((owner) -> !isGivenUp(owner.storageId())).ifPresent((owner) -> {
				if (isOwn(former.kind(), owner, node)) {
					throw new LogsElsewhereException(former.name(), owner.storageId(), remedy(former, owner));
				}
				others.add(former.name());
			});
		}
		if (!others.isEmpty()) {
			logger.warn("This node starts with an empty storage, and does not use the logs in {}. If it should, stop it"
					+ " before it takes writes. Then restore the previous name and settings, or move the logs, as"
					+ " docs/advanced/moving.md describes", String.join(", nor in ", others));
		}
	}

	private boolean isUsed() {
		try {
			return !this.storage.usedLogs().isEmpty();
		}
		catch (StorageException ex) {
			// There is a log, and the node will report what is wrong with it.
			return true;
		}
	}

	private List<FormerStorage> find() {
		ApplicationName name = ApplicationName.of(this.properties.cluster().name(), this.environment, this.beans);
		List<FormerStorage> found = new ArrayList<>();
		// A node in memory is always empty, so each start would wait for the databases.
		if (mayBeOwn(Kind.NODE_TABLES) || mayBeOwn(Kind.SHARED_TABLES)) {
			found.addAll(new FormerDatabases(this.beans, this.environment, name.cluster()).find());
		}
		found.addAll(new FormerDirectories(this.environment, this.properties.storage().type(), name)
			.find(this.beans.getBean(Surroundings.class)));
		found.removeIf((former) -> mode() == ClusterMode.DIRECTORY && former.kind() == Kind.SHARED_DIRECTORY);
		return found;
	}

	private boolean mayBeOwn(Kind kind) {
		boolean durable = mode() == ClusterMode.DATABASE
				|| !this.storage.storageId().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX);
		boolean fixedId = mode() == ClusterMode.STATIC;
		return switch (kind) {
			// With a fixed ID, memory may be what is left if no data source is selected.
			case NODE_TABLES, NODE_DIRECTORY ->
				fixedId ? this.beans.containsBean(CHOSEN) && this.properties.storage().type() != Type.MEMORY : durable;
			case SHARED_TABLES -> durable;
			// Developers start nodes with fixed IDs next to it.
			case SHARED_DIRECTORY -> durable && !fixedId;
			case OTHER_NAME -> false;
		};
	}

	private boolean isOwn(Kind kind, NodeIdentity owner, NodeId node) {
		// After a move to one disk, the other instances join with empty ones.
		if (mode() == ClusterMode.NETWORK && MoveStage.LEFT.marks(owner.cluster())) {
			return false;
		}
		if (kind == Kind.SHARED_TABLES || kind == Kind.SHARED_DIRECTORY) {
			return true;
		}
		// With a node ID, the default name is not that of the application.
		boolean named = owner.cluster().equals(this.properties.cluster().name());
		return switch (mode()) {
			case STATIC -> named && owner.node().equals(node);
			case NETWORK -> named || owner.cluster().equals(this.formation.clusterName());
			default -> true;
		};
	}

	private boolean isGivenUp(String former) {
		return former.equals(this.storage.storageId()) || former.startsWith(StorageFactory.IN_MEMORY_ID_PREFIX)
				|| this.properties.storage().givenUp().contains(former);
	}

	private String remedy(FormerStorage former, NodeIdentity owner) {
		if (MoveStage.LEFT.marks(owner.cluster())) {
			return "use the settings for the storage that they were moved to: this is only the original of that move";
		}
		if (former.kind() == Kind.SHARED_TABLES) {
			return former.remedy() + ((mode() == ClusterMode.DIRECTORY)
					? ". Don't do so on a developer's machine if they are those of a deployment" : "");
		}
		if (mode() == ClusterMode.DATABASE) {
			return "move them to the database, as docs/advanced/moving.md describes. They belong to node %s of the cluster '%s'"
				.formatted(owner.node().value(), owner.cluster());
		}
		if (mode() == ClusterMode.STATIC || (mode() == ClusterMode.NETWORK && former.kind() != Kind.NODE_TABLES)) {
			return former.remedy();
		}
		return "set 'omnipaxos.server.pid' to %s, 'omnipaxos.cluster.name' to '%s', and 'omnipaxos.cluster.nodes' as before"
			.formatted(owner.node().value(), owner.cluster());
	}

	private ClusterMode mode() {
		return this.beans.getBean(ClusterMode.class);
	}

}
