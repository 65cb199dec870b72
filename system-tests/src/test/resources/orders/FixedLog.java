package io.omnipaxos.autoconfigure.stream;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.Watcher;

/**
 * Gives each watch the same entries, on a thread of its own. A position is the index of
 * the next entry. With a real node, Fray would spend its time on the threads of that node.
 */
final class FixedLog {

	private final List<String> entries;

	private final AtomicInteger openWatches = new AtomicInteger();

	FixedLog(List<String> entries) {
		this.entries = entries;
	}

	int openWatches() {
		return this.openWatches.get();
	}

	/** Returns a log with only the methods that a stream uses. */
	@SuppressWarnings("unchecked")
	ReplicatedLog<String> asLog() {
		return (ReplicatedLog<String>) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { ReplicatedLog.class }, (log, method, arguments) -> switch (method.getName()) {
					case "watch" -> watch(Integer.parseInt((String) arguments[0]), (Watcher<String>) arguments[1]);
					case "readBarrier" -> CompletableFuture.completedFuture((long) this.entries.size());
					case "equals" -> log == arguments[0];
					case "hashCode" -> 0;
					default -> throw new UnsupportedOperationException(method.getName());
				});
	}

	private Subscription watch(int from, Watcher<String> watcher) {
		Watch watch = new Watch();
		this.openWatches.incrementAndGet();
		new Thread(() -> deliver(from, watcher, watch)).start();
		return watch;
	}

	private void deliver(int from, Watcher<String> watcher, Watch watch) {
		watch.accepted.complete(0L);
		try {
			for (int index = from; index < this.entries.size() && !watch.ended.isDone(); index++) {
				watcher.onEntry(new LogEntry.Decided<>(index, this.entries.get(index)), String.valueOf(index + 1));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private final class Watch implements Subscription {

		private final CompletableFuture<Long> accepted = new CompletableFuture<>();

		private final CompletableFuture<Void> ended = new CompletableFuture<>();

		@Override
		public CompletableFuture<Long> reached(long position) {
			return this.accepted;
		}

		@Override
		public CompletableFuture<Void> ended() {
			return this.ended;
		}

		@Override
		public Optional<Throwable> failure() {
			return Optional.empty();
		}

		@Override
		public void close() {
			if (this.ended.complete(null)) {
				FixedLog.this.openWatches.decrementAndGet();
			}
		}

		@Override
		public long position() {
			throw new UnsupportedOperationException();
		}

		@Override
		public <R> CompletableFuture<R> read(Supplier<R> query) {
			throw new UnsupportedOperationException();
		}

		@Override
		public <R> CompletableFuture<R> read(long position, Supplier<R> query) {
			throw new UnsupportedOperationException();
		}

		@Override
		public SubscriptionStatus status() {
			throw new UnsupportedOperationException();
		}

	}

}
