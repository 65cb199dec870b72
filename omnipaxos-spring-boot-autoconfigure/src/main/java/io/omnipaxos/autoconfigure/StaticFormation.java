package io.omnipaxos.autoconfigure;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.DataSafety;
import io.omnipaxos.autoconfigure.internal.NodeConfigFactory;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.autoconfigure.internal.OtherClusterCheck;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * Starts a node whose ID and first voters are in the settings, or in a bean of the
 * application. An operator changes the voters, or a new node {@linkplain Joining joins}
 * them.
 */
final class StaticFormation implements ClusterFormation {

	private static final Logger logger = LoggerFactory.getLogger(StaticFormation.class);

	private final OmniPaxosProperties properties;

	private final Environment environment;

	private final ListableBeanFactory beans;

	private volatile @Nullable Joining joining;

	StaticFormation(OmniPaxosProperties properties, Environment environment, ListableBeanFactory beans) {
		this.properties = properties;
		this.environment = environment;
		this.beans = beans;
	}

	@Override
	public String clusterName() {
		return this.properties.cluster().name();
	}

	@Override
	public OmniPaxosConfig config(Function<NodeId, ServerConfig> servers) {
		return new NodeConfigFactory(this.properties, this.environment, servers)
			.create(this.beans.getBean(Surroundings.class));
	}

	@Override
	public DataSafety safety(StorageFactory storage) {
		return DataSafety.ofNodeWith(storage, "the restart of one node at a time",
				this.beans.containsBean(FormerStorages.CHOSEN)
						? new StorageAdvice(this.beans, this.environment).toKeepData(storage) : null);
	}

	@Override
	public void start(OmniPaxosNode node) {
		// No instance greets a test.
		if (this.beans.getBean(Surroundings.class) != Surroundings.TEST) {
			this.beans.getBeanProvider(OtherClusterCheck.class)
				.ifAvailable((check) -> ClusterFormation.awaitStart(check.passed(node)));
		}
		node.start();
		if (!node.isInMemory() && node.configuration().nodes().equals(List.of(node.config().server().pid()))) {
			logger
				.info("This node is the only member of its cluster. Its storage is the only copy until you add nodes");
		}
		if (this.properties.cluster().join()) {
			Joining begun = new Joining(node, this.beans.getBean(StorageFactory.class));
			this.joining = begun;
			begun.begin();
		}
		else {
			Joining.warnOfMissingVote(node);
		}
	}

	@Override
	public CompletableFuture<Void> leave(OmniPaxosNode node) {
		Joining begun = this.joining;
		if (begun != null) {
			begun.end();
		}
		return CompletableFuture.completedFuture(null);
	}

}
