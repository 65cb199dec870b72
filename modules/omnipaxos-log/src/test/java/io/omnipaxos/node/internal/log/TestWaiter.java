package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;

/** A caller that waits for an index. */
public final class TestWaiter extends CompletableFuture<Long> implements IndexWaiters.Waiter {

	private final long index;

	public TestWaiter(long index) {
		this.index = index;
	}

	@Override
	public long index() {
		return this.index;
	}

	@Override
	public void reached(long reachedIndex) {
		complete(reachedIndex);
	}

	@Override
	public void failed(RuntimeException reason) {
		completeExceptionally(reason);
	}

}
