package io.omnipaxos.node.internal.log;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.Connectivity;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.support.internal.threads.OccasionalThread;

import static io.omnipaxos.orders.Scenarios.check;
import static io.omnipaxos.orders.Scenarios.pass;

/**
 * A storage is so slow that its writes move to another thread, while requests wake the
 * replica's. A write returns, and does so only when it is made.
 */
public final class WriterOrders {

	/** The last two go to the other thread. */
	private static final int WRITES = 18;

	private final Inbox inbox = new Inbox(1 << 20);

	private final AtomicInteger written = new AtomicInteger();

	private boolean handedOver;

	public static void main(String[] args) {
		new WriterOrders().run();
	}

	private void run() {
		Storage storage = new SlowStorage();
		StorageWriter writer = new StorageWriter(storage, new OccasionalThread("writes"), viewOf(storage),
				new ReplicaCounters());
		this.inbox.claim();
		for (int count = 1; count <= WRITES; count++) {
			writer.write(List.of(), this::meanwhile);
			check(this.written.get() == count, "A write returns before it is made");
		}
		writer.stop();
		check(this.handedOver, "No write has moved to the other thread");
	}

	private void meanwhile(CompletableFuture<Void> end) {
		this.handedOver = true;
		new Thread(() -> this.inbox.offer((core) -> {
		})).start();
		this.inbox.pollUntil(end, this.inbox::pollRequest);
	}

	private static ReplicaView viewOf(Storage storage) {
		NodeId node = new NodeId(1);
		ReplicaStatus status = new ReplicaStatus(node, 1, Role.LEADING, node, Ballot.NONE, Ballot.NONE, true,
				new LogIndexes(-1, 0, 0, 0, 0), new Connectivity(true, true, true), 0, 0, false, null, -1, List.of(),
				false);
		return new ReplicaView("log", new OpenLog(storage), status, new Pulse(Duration.ofSeconds(1)));
	}

	private final class SlowStorage extends StorageDecorator {

		SlowStorage() {
			super(new MemoryStorageFactory().open("log"));
		}

		@Override
		public void write(List<StorageOp> ops) {
			pass(2 * StorageWriter.SLOW_NANOS, TimeUnit.NANOSECONDS);
			WriterOrders.this.written.incrementAndGet();
		}

	}

}
