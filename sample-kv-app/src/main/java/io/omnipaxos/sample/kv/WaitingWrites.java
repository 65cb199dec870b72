package io.omnipaxos.sample.kv;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

import io.omnipaxos.core.OverloadedException;

/** Refuses writes beyond {@code kv.max-waiting-writes}, so that the others stay fast. */
public final class WaitingWrites {

	private final Semaphore places;

	public WaitingWrites(KeyValueProperties properties) {
		this.places = new Semaphore(properties.maxWaitingWrites());
	}

	/** Starts a write, or fails with an {@link OverloadedException}. */
	public <T> CompletableFuture<T> admit(Supplier<CompletableFuture<T>> write) {
		if (!this.places.tryAcquire()) {
			return CompletableFuture.failedFuture(new OverloadedException("'kv.max-waiting-writes' is reached"));
		}
		try {
			return write.get().whenComplete((done, failure) -> this.places.release());
		}
		catch (RuntimeException ex) {
			this.places.release();
			throw ex;
		}
	}

}
