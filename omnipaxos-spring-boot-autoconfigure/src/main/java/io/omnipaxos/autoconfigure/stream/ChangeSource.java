package io.omnipaxos.autoconfigure.stream;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.Watcher;
import io.omnipaxos.node.state.Replicated;

/** The entries of a log, or some events of a state. */
sealed interface ChangeSource {

	FollowOptions OPTIONS = FollowOptions.DEFAULT.named(ChangeStream.class.getSimpleName());

	Subscription watch(String position, Watcher<Object> watcher);

	/**
	 * Returns the position after all confirmed writes.
	 * @param reader may block to read the storage
	 */
	CompletableFuture<String> end(Executor reader);

	/** Completes once a majority has confirmed that this node is up to date. */
	CompletableFuture<?> confirm();

	/** A watcher only reads its entries. */
	@SuppressWarnings("unchecked")
	private static <T> Watcher<T> of(Watcher<Object> watcher) {
		return (Watcher<T>) watcher;
	}

	record Entries(ReplicatedLog<?> log) implements ChangeSource {

		@Override
		public Subscription watch(String position, Watcher<Object> watcher) {
			return this.log.watch(position, of(watcher), OPTIONS);
		}

		@Override
		public CompletableFuture<String> end(Executor reader) {
			return this.log.readBarrier().thenApplyAsync(this.log::position, reader);
		}

		@Override
		public CompletableFuture<?> confirm() {
			return this.log.readBarrier();
		}

	}

	record Events(Replicated<?> state, Class<?> type) implements ChangeSource {

		@Override
		public Subscription watch(String position, Watcher<Object> watcher) {
			return this.state.watchEvents(this.type, position, of(watcher), OPTIONS);
		}

		@Override
		public CompletableFuture<String> end(Executor reader) {
			return this.state.log().readBarrier().thenCompose((length) -> this.state.eventPosition(this.type, length));
		}

		@Override
		public CompletableFuture<?> confirm() {
			return this.state.read((current) -> true);
		}

	}

}
