package io.omnipaxos.node.internal.follow;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.TestCluster;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.TEXTS;
import static org.assertj.core.api.Assertions.assertThat;

class PieceListenerTests {

	/** Its own thread may only get to run when further entries are decided. */
	@Test
	void aStateBeginsInTheThreadThatStartsItsNode() {
		Beginner state = new Beginner();
		try (OmniPaxosNode node = TestCluster.of(1).build(new NodeId(1))) {
			node.log(TEXTS).follow(0, state);

			node.start();

			assertThat(state.begun).isCompletedWithValue(Thread.currentThread());
		}
	}

	private static final class Beginner implements PieceListener<String> {

		private final CompletableFuture<Thread> begun = new CompletableFuture<>();

		@Override
		public void begin(Subscription own) {
			this.begun.complete(Thread.currentThread());
		}

		@Override
		public void onEntry(LogEntry<String> entry) {
			// The log stays empty.
		}

		@Override
		public void onSnapshot(SnapshotInput snapshot) {
			// The log stays empty.
		}

		@Override
		public void pieceTaken(long next) {
			// The log stays empty.
		}

		@Override
		public boolean isAwaited() {
			return false;
		}

	}

}
