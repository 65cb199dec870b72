package io.omnipaxos.node.internal.server;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageOp.SetPromise;
import io.omnipaxos.core.storage.StorageOp.StartSession;
import io.omnipaxos.core.storage.StoredState;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FirstSessionTests {

	private static final Ballot PROMISE = new Ballot(1, 7, 0, new NodeId(2));

	private final MemoryStorage stored = new MemoryStorage(0);

	@Test
	void aNewStorageBeginsWhereNoFormerOneHasBeen() {
		assertThat(new FirstSession(this.stored, 1_700_000_000_000L).load().session()).isEqualTo(1_700_000_000_000L);
	}

	/**
	 * It may have been restored: its next sessions existed before, with other entries.
	 */
	@Test
	void aStorageThatHasBegunSkipsSessionsThatItMayHaveForgotten() {
		this.stored.write(List.of(new StartSession(5, ClusterConfig.of(1, 1, 2, 3))));
		assertThat(new FirstSession(this.stored, 1_700_000_000_000L).load().session()).isEqualTo(1_700_000_000_000L);
		assertThat(new FirstSession(this.stored, 4).load().session()).isEqualTo(5);
	}

	/** Otherwise, it would be told that a later one of this node is known. */
	@Test
	void aStorageThatIsEmptiedAndStartedAtOnceHasALaterSession() {
		long session = FirstSession.of(this.stored).load().session();

		for (int i = 0; i < 20; i++) {
			long next = FirstSession.of(new MemoryStorage(0)).load().session();
			assertThat(next).isGreaterThan(session);
			session = next;
		}
	}

	@Test
	void nothingElseIsChanged() {
		FirstSession storage = new FirstSession(this.stored, 9);
		storage.write(List.of(new SetPromise(PROMISE)));

		assertThat(storage.load()).returns(PROMISE, StoredState::promise).returns(9L, StoredState::session);
	}

	@Test
	void theStorageBelowIsLoadedOnce() {
		AtomicInteger loads = new AtomicInteger();
		FirstSession storage = new FirstSession(new StorageDecorator(this.stored) {

			@Override
			public StoredState load() {
				loads.incrementAndGet();
				return super.load();
			}

		}, 9);

		assertThat(storage.load()).isEqualTo(storage.load());
		assertThat(loads).hasValue(1);
	}

}
