package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;

import static io.omnipaxos.orders.Scenarios.await;
import static io.omnipaxos.orders.Scenarios.check;

/**
 * A timer and a peer stand in for the replica's thread, while callers add requests. One
 * thread works at a time, and no input is left waiting.
 */
public final class InboxOrders {

	private static final Envelope MESSAGE = new Envelope(new NodeId(2), new NodeId(1), 1, 0,
			new HeartbeatRequest(1, 1, "", 0));

	private final Inbox inbox = new Inbox(1 << 20);

	private final List<Runnable> inputs = List.of(this::tick, this::receive, this::request, this::gather);

	private final AtomicInteger workers = new AtomicInteger();

	private final AtomicInteger handled = new AtomicInteger();

	private final CompletableFuture<Void> done = new CompletableFuture<>();

	public static void main(String[] args) throws Exception {
		new InboxOrders().run();
	}

	private void run() throws Exception {
		List<Thread> threads = Stream.concat(Stream.<Runnable>of(this::work), this.inputs.stream())
			.map(Thread::new)
			.toList();
		threads.forEach(Thread::start);
		await(this.done, "An input is left waiting");
		this.inbox.requestStop();
		for (Thread thread : threads) {
			thread.join();
		}
	}

	private void work() {
		this.inbox.claim();
		while (!this.inbox.isStopRequested()) {
			if (!batch(true)) {
				this.inbox.await();
			}
		}
	}

	private void tick() {
		this.inbox.tick(1);
		this.inbox.standIn(this::batchOfStandIn);
	}

	private void receive() {
		this.inbox.put(List.of(MESSAGE));
		this.inbox.standIn(this::batchOfStandIn);
	}

	private void request() {
		this.inbox.offer((core) -> writeSlowly());
	}

	private void gather() {
		this.inbox.gather(() -> this.inbox.offer((core) -> {
		}));
	}

	private void writeSlowly() {
		CompletableFuture<Void> written = new CompletableFuture<>();
		new Thread(() -> written.complete(null)).start();
		this.inbox.pollUntil(written, () -> this.inbox.lookAhead((message) -> false));
	}

	private boolean batchOfStandIn() {
		if (this.inbox.hasRequests()) {
			this.inbox.leaveToThread(() -> batch(true));
			return true;
		}
		return batch(false);
	}

	private boolean batch(boolean withRequests) {
		check(this.workers.incrementAndGet() == 1, "Two threads use the protocol");
		int count = this.inbox.pollTicks() + ((this.inbox.pollMessages() != null) ? 1 : 0);
		Request request = withRequests ? this.inbox.pollRequest() : null;
		if (request != null) {
			request.applyTo(null);
			count++;
		}
		if (this.handled.addAndGet(count) == this.inputs.size()) {
			this.done.complete(null);
		}
		this.workers.decrementAndGet();
		return count > 0;
	}

}
