package io.omnipaxos.autoconfigure.internal.directory;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.omnipaxos.autoconfigure.internal.DataSafety;
import io.omnipaxos.autoconfigure.internal.LocalFormation;
import io.omnipaxos.autoconfigure.internal.MemoryStorages;
import io.omnipaxos.autoconfigure.internal.StorageChecks;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Transport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One instance among those that share a directory. Its node is the writer if no other
 * instance runs that. Otherwise, it follows the writer: it has the ID of its process as
 * its node ID, and fetches the log into memory when it starts.
 */
public final class DirectoryFormation implements LocalFormation {

	private static final Logger logger = LoggerFactory.getLogger(DirectoryFormation.class);

	/** IDs of the followers in this process. */
	private static final Set<NodeId> TAKEN = ConcurrentHashMap.newKeySet();

	/** More than any system has processes. */
	private static final long PROCESSES = 1L << 32;

	private final SharedDirectory directory;

	private final String clusterName;

	private final NodeId self;

	private final StorageFactory storage;

	/** Only if this node is the writer. */
	private final @Nullable WriterClaim claim;

	/** Only if it is not. */
	private volatile @Nullable WriterFailover failover;

	private volatile StorageChecks takeOverChecks = StorageChecks.NONE;

	private DirectoryFormation(SharedDirectory directory, String clusterName, NodeId self, StorageFactory storage,
			@Nullable WriterClaim claim) {
		this.directory = directory;
		this.clusterName = clusterName;
		this.self = self;
		this.storage = storage;
		this.claim = claim;
	}

	/**
	 * Becomes the writer, or a follower.
	 * @param maxBytes how much a follower may keep in memory
	 */
	public static DirectoryFormation in(SharedDirectory directory, String clusterName, long maxBytes) {
		try {
			WriterClaim claim = directory.claim();
			return new DirectoryFormation(directory, clusterName, SharedDirectory.WRITER, claim.storage(), claim);
		}
		catch (StorageUnavailableException ex) {
			logger.info("This instance follows the one that writes the log. {}", ex.getMessage());
			NodeId self = new NodeId(ProcessHandle.current().pid());
			while (self.equals(SharedDirectory.WRITER) || !TAKEN.add(self)) {
				self = new NodeId(self.value() + PROCESSES);
			}
			return new DirectoryFormation(directory, clusterName, self, MemoryStorages.create(maxBytes), null);
		}
	}

	@Override
	public String clusterName() {
		return this.clusterName;
	}

	@Override
	public OmniPaxosConfig config(Function<NodeId, ServerConfig> servers) {
		return new OmniPaxosConfig(SharedDirectory.NODES, servers.apply(this.self));
	}

	@Override
	public DataSafety safety(StorageFactory used) {
		return new DataSafety("in %s, which the instances on this machine share".formatted(this.directory),
				"a crash of all instances, but not the loss of this directory. Instances on other machines don't share it",
				null);
	}

	@Override
	public StorageFactory storage() {
		return this.storage;
	}

	@Override
	public Transport openTransport(Limits limits) {
		DirectoryStreams streams = DirectoryStreams.open(this.directory, this.self, limits);
		if (this.self.equals(SharedDirectory.WRITER)) {
			return streams;
		}
		FollowerStreams follower = new FollowerStreams(streams, this.directory::writer);
		this.failover = new WriterFailover(this.directory, follower, () -> this.takeOverChecks);
		return follower;
	}

	/** A vote would have to be kept, and only the writer has a disk. */
	@Override
	public void customize(OmniPaxosNode.Builder builder) {
		builder.fixedVoters(("The instances on one machine share the log of %s, and none of them needs a vote. For"
				+ " nodes with votes, give each a node ID with 'omnipaxos.server.pid'")
			.formatted(SharedDirectory.WRITER));
	}

	@Override
	public void checkBeforeTakeOver(StorageChecks checks) {
		this.takeOverChecks = checks;
	}

	@Override
	public void start(OmniPaxosNode node) {
		node.start();
		if (this.claim != null) {
			this.claim.stopIfReplaced(node);
		}
		WriterFailover standby = this.failover;
		if (standby != null) {
			standby.start(node);
		}
	}

	@Override
	public OmniPaxosNode storingNode(OmniPaxosNode own) {
		WriterFailover standby = this.failover;
		Writer taken = (standby != null) ? standby.writer() : null;
		return (taken != null) ? taken.node() : own;
	}

	/** Has to be called after the node has stopped, whose requests need a writer. */
	@Override
	public void close() {
		WriterFailover standby = this.failover;
		if (standby != null) {
			standby.close();
		}
		if (this.claim != null) {
			this.claim.close();
		}
		this.storage.close();
		TAKEN.remove(this.self);
	}

}
