package io.omnipaxos.node.internal.log;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.node.ReplicaStoppedException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReadsTests {

	private final Inbox inbox = new Inbox(1);

	private final AtomicLong decided = new AtomicLong(1);

	private final Reads reads = new Reads(this.inbox, this.decided::get);

	/** Callers are refused on their own threads, and only the log's may answer others. */
	@Test
	void aRefusedReadAnswersNoOther() {
		CompletableFuture<Long> waiting = this.reads.awaitDecided(5);
		next().applyTo(
				new OmniPaxos(ClusterConfig.of(1, 1, 2, 3), ServerConfig.of(new NodeId(1)), new MemoryStorage(), null));
		CompletableFuture<Long> late = this.reads.awaitDecided(9);
		this.decided.set(5);

		next().refuse(new ReplicaStoppedException("stopped"));

		assertThat(late).isCompletedExceptionally();
		assertThat(waiting).isNotDone();
	}

	private Request next() {
		return Objects.requireNonNull(this.inbox.pollRequest());
	}

}
