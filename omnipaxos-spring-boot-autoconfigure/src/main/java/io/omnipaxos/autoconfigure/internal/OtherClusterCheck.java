package io.omnipaxos.autoconfigure.internal;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.OmniPaxosNode;

/** Keeps a new node from starting an empty cluster next to a running one of its name. */
@FunctionalInterface
public interface OtherClusterCheck {

	/** Returns a future that completes when the node may start. */
	CompletableFuture<Void> passed(OmniPaxosNode node);

}
