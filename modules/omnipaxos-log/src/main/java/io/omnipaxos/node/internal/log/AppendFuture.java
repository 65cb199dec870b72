package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.Appended;

/** What a caller holds until its entry is decided. */
class AppendFuture extends CompletableFuture<Appended> implements PendingAppend {

	private final int size;

	AppendFuture(int size) {
		this.size = size;
	}

	@Override
	public int size() {
		return this.size;
	}

	@Override
	public void decided(long index) {
		complete(new Appended(index));
	}

	@Override
	public void failed(RuntimeException reason) {
		completeExceptionally(reason);
	}

}
