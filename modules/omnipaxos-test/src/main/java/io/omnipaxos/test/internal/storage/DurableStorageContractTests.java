package io.omnipaxos.test.internal.storage;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.SetPromise;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.test.internal.storage.StorageSamples.ballot;
import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static io.omnipaxos.test.internal.storage.StorageSamples.commands;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Contract of a storage whose data survive the process. It also checks the owner of the
 * data.
 * <p>
 * <b>These tests do not kill any process.</b> A storage that only writes when it is
 * closed would pass. To test durability, kill a writing process repeatedly, and compare
 * the data with the writes that it had reported as completed.
 */
public abstract class DurableStorageContractTests extends StorageContractTests {

	/** Cluster that the data belong to. */
	protected static final String CLUSTER = "bank";

	/** Node that the data belong to. */
	protected static final NodeId NODE = new NodeId(2);

	private static final Set<String> identities = ConcurrentHashMap.newKeySet();

	private static final int LONG_READ = 40;

	private static final int LARGE = 500_000;

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	/**
	 * Returns a factory for a node.
	 * @param cluster cluster of the node
	 * @param node node that opens the data
	 * @return factory, which the caller closes
	 */
	protected abstract StorageFactory openFactory(String cluster, NodeId node);

	@Override
	protected final StorageFactory openFactory() {
		return openFactory(CLUSTER, NODE);
	}

	@Test
	void dataKeepTheirIdentity() {
		String drawn = factory().storageId();
		assertThat(drawn).isNotBlank();

		reopen();
		assertThat(factory().storageId()).isEqualTo(drawn);
	}

	/** Each repetition uses separate data. */
	@RepeatedTest(2)
	void newDataHaveAnIdentityThatNoOthersHave() {
		assertThat(identities.add(factory().storageId())).isTrue();
	}

	@Test
	void dataOfAnotherNodeAreRefused() {
		write(new Append(0, commands(0, 3)));
		close();

		refuses(CLUSTER, new NodeId(3), "n3");
		open();
		assertThat(entriesFrom(0)).isEqualTo(commands(0, 3));
	}

	@Test
	void dataOfAnotherClusterAreRefused() {
		close();

		refuses("another bank", NODE, "another bank");
		open();
	}

	private void refuses(String cluster, NodeId node, String wanted) {
		assertThatExceptionOfType(StorageIdentityException.class).isThrownBy(() -> {
			try (StorageFactory factory = openFactory(cluster, node)) {
				factory.open(LOG).close();
			}
		}).satisfies((ex) -> {
			assertThat(ex.expected()).contains(wanted);
			assertThat(ex.found()).contains(CLUSTER).contains(NODE.toString());
		});
	}

	/** If two writes end during a read, the second one has also started during it. */
	@Test
	void writesGoOnDuringALongRead() {
		for (int index = 0; index < LONG_READ; index++) {
			write(new Append(index, List.of(command(index, bytes(LARGE, index)))));
		}
		AtomicLong writes = new AtomicLong();
		AtomicBoolean done = new AtomicBoolean();
		ExecutorService writer = Executors.newSingleThreadExecutor();
		try {
			Future<?> writing = writer.submit(() -> {
				while (!done.get()) {
					write(new SetPromise(ballot(writes.incrementAndGet())));
				}
			});
			assertThat(writesDuringOneOfTheReads(writes)).isGreaterThanOrEqualTo(2);
			done.set(true);
			assertThat(writing).succeedsWithin(PATIENCE);
		}
		finally {
			done.set(true);
			writer.shutdownNow();
		}
	}

	private long writesDuringOneOfTheReads(AtomicLong writes) {
		long deadline = System.nanoTime() + PATIENCE.toNanos();
		long during = 0;
		while (during < 2 && System.nanoTime() < deadline) {
			long before = writes.get();
			assertThat(storage().entries(0, LONG_READ, Long.MAX_VALUE)).hasSize(LONG_READ);
			during = writes.get() - before - 1;
		}
		return during;
	}

	@Test
	void aStorageThatIsClosedLeavesTheLogToItsNextOwner() {
		storage().close();
		try (Storage next = factory().open(LOG)) {
			next.write(List.of(new Append(0, commands(0, 3))));

			assertThatExceptionOfType(StorageException.class)
				.isThrownBy(() -> write(new Append(0, commands(100, 110))));
			storage().close();
			assertThatExceptionOfType(StorageException.class).isThrownBy(() -> factory().open(LOG));
			next.write(List.of(new Append(3, commands(3, 5))));
		}
		assertThat(reopen().acceptedIndex()).isEqualTo(5);
		assertThat(entriesFrom(0)).isEqualTo(commands(0, 5));
	}

	@Test
	void aSecondOwnerIsRefusedUntilTheFirstLetsGo() {
		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> {
			try (StorageFactory second = openFactory()) {
				second.open(LOG).close();
			}
		});

		write(new Append(0, commands(0, 3)));
		reopen();
		assertThat(entriesFrom(0)).isEqualTo(commands(0, 3));
	}

}
