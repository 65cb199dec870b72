package io.omnipaxos.autoconfigure.internal.directory;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;

/**
 * The writer, which runs next to an instance's own node.
 *
 * @param node node with the vote
 * @param claim its storage
 */
record Writer(OmniPaxosNode node, WriterClaim claim) implements AutoCloseable {

	/**
	 * Starts the writer, and closes its storage if that fails.
	 * @param own node of the instance, which has the same logs
	 */
	static Writer start(OmniPaxosNode own, WriterClaim claim, SharedDirectory directory) {
		StorageFactory storage = claim.storage();
		ServerConfig server = serverLike(own.config().server());
		DirectoryStreams streams = null;
		try {
			streams = DirectoryStreams.open(directory, SharedDirectory.WRITER, server.limits());
			OmniPaxosNode.Builder builder = own.another(new OmniPaxosConfig(SharedDirectory.NODES, server));
			// An instance of another version may have more of them.
			storage.usedLogs()
				.stream()
				.filter((log) -> own.logs().stream().map(ReplicatedLog::name).noneMatch(log::equals))
				.forEach((log) -> builder.log(EntryType.ofBytes(log)));
			OmniPaxosNode node = builder.storage(storage).transport(streams).build();
			node.start();
			claim.stopIfReplaced(node);
			return new Writer(node, claim);
		}
		catch (RuntimeException | Error ex) {
			if (streams != null) {
				streams.close();
			}
			claim.close();
			throw ex;
		}
	}

	private static ServerConfig serverLike(ServerConfig own) {
		return new ServerConfig(SharedDirectory.WRITER, own.electionTickTimeout(), own.resendMessageTickTimeout(),
				own.flushBatchTickTimeout(), own.bufferSize(), own.batchSize(), own.leaderPriority(),
				own.firstConfigurationId(), own.limits());
	}

	@Override
	public void close() {
		this.node.close();
		this.claim.close();
	}

}
