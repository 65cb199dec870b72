package io.omnipaxos.autoconfigure.discovery;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.DataSafety;
import io.omnipaxos.autoconfigure.internal.HttpTransport;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.http.Discovery;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;

/**
 * Finds the cluster of an instance over the network, or founds it with others. The
 * cluster chooses its voters, and a voter that stops hands its vote over.
 */
final class NetworkFormation implements ClusterFormation {

	private final String clusterName;

	private final NodeId self;

	private final Supplier<HttpTransport> transport;

	private final Discovery discovery;

	private final OmniPaxosProperties.Cluster properties;

	private final Duration voteTimeout;

	NetworkFormation(String clusterName, NodeId self, Supplier<HttpTransport> transport, Discovery discovery,
			OmniPaxosProperties.Cluster properties, Duration voteTimeout) {
		this.clusterName = clusterName;
		this.self = self;
		this.transport = transport;
		this.discovery = discovery;
		this.properties = properties;
		this.voteTimeout = voteTimeout;
	}

	@Override
	public String clusterName() {
		return this.clusterName;
	}

	/** The voters are a placeholder until the cluster is found. */
	@Override
	public OmniPaxosConfig config(Function<NodeId, ServerConfig> servers) {
		return new OmniPaxosConfig(ClusterConfig.of(1, this.self.value()), servers.apply(this.self));
	}

	@Override
	public DataSafety safety(StorageFactory storage) {
		return DataSafety.ofNodeWith(storage,
				"as long as a majority of the voters keeps running and each release has its log",
				"Set 'omnipaxos.cluster.discovery=database', or give each instance a disk with"
						+ " 'omnipaxos.storage.type=file' and 'omnipaxos.storage.file.path' (docs/deploy/disks.md)");
	}

	@Override
	public boolean looksBeyondThisMachine() {
		return !(this.discovery instanceof NamedInstances named && named.areOnThisMachine());
	}

	@Override
	public void customize(OmniPaxosNode.Builder builder) {
		builder.voters(this.properties.voters(), this.properties.replaceAfter()).deferVote();
		String machine = this.properties.machine();
		if (machine != null && !machine.isBlank()) {
			builder.machine(machine.strip());
		}
	}

	@Override
	public void start(OmniPaxosNode node) {
		ClusterFormation.awaitStart(this.transport.get()
			.find(node, this.discovery, this.properties.foundersOrVoters(), this.properties.voters()));
	}

	@Override
	public CompletableFuture<Void> leave(OmniPaxosNode node) {
		return node.handOverVote(this.voteTimeout).copy().orTimeout(this.voteTimeout.toMillis(), TimeUnit.MILLISECONDS);
	}

	/** {@link VoteAfterStart} takes a vote again. */
	@Override
	public CompletableFuture<Void> suspend(OmniPaxosNode node) {
		return leave(node);
	}

}
