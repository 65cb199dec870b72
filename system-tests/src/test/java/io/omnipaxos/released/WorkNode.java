package io.omnipaxos.released;

import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A node with durable methods, in terms that all releases share. */
public interface WorkNode extends Closeable {

	/**
	 * This node gets no orders, so it can take part while a test chooses who runs them.
	 */
	int BYSTANDER = 1;

	CompletableFuture<?> start(String id, String method);

	CompletableFuture<Boolean> answer(String id, String name, Object value);

	CompletableFuture<?> retry(String id);

	CompletableFuture<?> cancel(String id);

	/** Returns the state, step and reason of a workflow. */
	CompletableFuture<String> status(String id);

	CompletableFuture<String> result(String id);

	CompletableFuture<?> snapshot();

	/** Lets this node run workflows, or stops that. It stays a member. */
	void runWorkflows(boolean run);

	/** Its number has to keep its class, and its set its order. */
	record Payment(String id, Object cents, Set<String> tags) {
	}

}
