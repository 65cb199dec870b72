package io.omnipaxos.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Make one purchase after the other at each instance, and don't repeat any. */
final class Customers implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private static final Duration PAUSE = Duration.ofMillis(400);

	private final List<CompletableFuture<Void>> threads = new ArrayList<>();

	private final Set<String> confirmed;

	private volatile boolean leaving;

	/**
	 * Starts customers.
	 * @param count how many each instance has
	 * @param confirmed takes the purchases that were confirmed
	 */
	Customers(List<Instance> instances, int count, Set<String> confirmed) {
		this.confirmed = confirmed;
		for (Instance instance : instances) {
			for (int i = 0; i < count; i++) {
				this.threads.add(CompletableFuture.runAsync(() -> shop(instance), (task) -> new Thread(task).start()));
			}
		}
	}

	private void shop(Instance instance) {
		while (!this.leaving) {
			purchase(instance, UUID.randomUUID().toString());
			Shop.pause(PAUSE);
		}
	}

	/** Returns whether a purchase was confirmed. */
	boolean purchase(Instance instance, String id) {
		return instance.post("/purchases/" + id, PATIENCE).join() && this.confirmed.add(id);
	}

	@Override
	public void close() {
		this.leaving = true;
		this.threads.forEach(CompletableFuture::join);
	}

}
