package io.omnipaxos.autoconfigure.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;

/**
 * What a node does differently in its {@link ClusterMode}. An application that is a node
 * has exactly one such bean.
 * <p>
 * The node's {@link OmniPaxosConfig} is made from it. So it may depend on beans that need
 * the configuration, such as most storages and transports, only through a supplier.
 */
public interface ClusterFormation {

	/** Returns the name of the cluster. */
	String clusterName();

	/**
	 * Returns the ID of this node, and a configuration that the cluster has had.
	 * @param servers returns the timeouts and limits for a node ID
	 */
	OmniPaxosConfig config(Function<NodeId, ServerConfig> servers);

	/** Returns where the data of a node with this storage is, and what it survives. */
	DataSafety safety(StorageFactory storage);

	/** Returns whether the node may find peers on other machines while it runs. */
	default boolean looksBeyondThisMachine() {
		return false;
	}

	/** Adds what the nodes of this mode need. */
	default void customize(OmniPaxosNode.Builder builder) {
	}

	/**
	 * Sets the checks for a storage that the node takes over while it runs. If one
	 * throws, the node stops instead.
	 */
	default void checkBeforeTakeOver(StorageChecks checks) {
	}

	/**
	 * Starts the node, once. May wait without a timeout until the cluster is found: this
	 * is how Spring recognises that the application can be stopped meanwhile.
	 */
	default void start(OmniPaxosNode node) {
		node.start();
	}

	/**
	 * Prepares the end of the node while its peers can still reach it. Called once, when
	 * the application is closed, and before the leadership is handed over.
	 * @return future that the application waits for, so it needs a timeout
	 */
	default CompletableFuture<Void> leave(OmniPaxosNode node) {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Called instead of {@link #leave} if the application is stopped without being
	 * closed. It may be started again, or never: Spring also stops it so after a bean has
	 * failed to start.
	 * @return future that the application waits for, so it needs a timeout
	 */
	default CompletableFuture<Void> suspend(OmniPaxosNode node) {
		return CompletableFuture.completedFuture(null);
	}

	/** Waits in {@link #start} for what has to happen first. */
	static void awaitStart(CompletableFuture<Void> ready) {
		try {
			ready.get();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("This node can't start in its cluster", ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("The application was stopped before it found its cluster", ex);
		}
	}

	/**
	 * Returns the node that has the storage of this process at the moment.
	 * @param own node of the application
	 */
	default OmniPaxosNode storingNode(OmniPaxosNode own) {
		return own;
	}

}
