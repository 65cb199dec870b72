package io.omnipaxos.node.internal.log;

import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

import com.sun.management.ThreadMXBean;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.PartlyAppendedException;
import io.omnipaxos.node.ReplicaStoppedException;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Three entries that are appended together and decided in parts. */
class AppendAllTests {

	private static final NodeId SELF = new NodeId(1);

	private static final List<Payload> PAYLOADS = List.of(Payload.ofText("a"), Payload.ofText("b"),
			Payload.ofText("c"));

	private static final long SIZE = 3L * (Entry.OVERHEAD + 1);

	private static final Limits LIMITS = new Limits(1 << 20, SIZE, 1 << 20, 1 << 20, 1 << 20, 1 << 20);

	private final Inbox inbox = new Inbox(1);

	private final Appends appends = new Appends(SELF, LIMITS, this.inbox, () -> false);

	private final OmniPaxos core = new OmniPaxos(ClusterConfig.of(1, 1, 2, 3), ServerConfig.of(SELF),
			new MemoryStorage(), null);

	private CompletableFuture<List<Appended>> request = new CompletableFuture<>();

	@BeforeEach
	void propose() {
		this.core.drain();
		this.core.written();
		this.request = this.appends.appendAll(PAYLOADS);
		next().applyTo(this.core);
	}

	private Request next() {
		return Objects.requireNonNull(this.inbox.pollRequest());
	}

	@Test
	void isCountedAsRefusedWhenTheReplicaHasStopped() {
		decided(5, 1);
		decided(6, 2);
		decided(7, 3);
		CompletableFuture<List<Appended>> late = this.appends.appendAll(PAYLOADS);
		next().refuse(new ReplicaStoppedException("stopped"));
		assertThat(late).isCompletedExceptionally();
		assertThat(this.appends.refused()).isEqualTo(3);
	}

	@Test
	void isAnsweredWhenTheLastIsDecided() {
		decided(5, 1);
		decided(7, 2);
		assertThat(this.request).isNotDone();

		decided(8, 3);

		assertThat(this.request).isCompletedWithValue(List.of(new Appended(5), new Appended(7), new Appended(8)));
		assertThat(this.appends.allAnswered()).isTrue();
	}

	/** "Certainly not appended" would be wrong for the first. */
	@Test
	void tellsWhichWereDecidedBeforeAStopSign() {
		decided(5, 1);
		refused(2);
		refused(3);

		assertThat(failure(this.request)).asInstanceOf(InstanceOfAssertFactories.type(PartlyAppendedException.class))
			.satisfies((partly) -> assertThat(partly).hasMessageContaining("1 of the 3"))
			.extracting(PartlyAppendedException::appended)
			.isEqualTo(List.of(new Appended(5)));
		assertThat(this.appends.allAnswered()).isTrue();
	}

	@Test
	void isRefusedWhenNothingWasDecided() {
		refused(1);
		refused(2);
		refused(3);

		assertThat(failure(this.request)).isInstanceOf(LogSealedException.class);
		assertThat(this.appends.allAnswered()).isTrue();
	}

	@Test
	void hasAnUnknownOutcomeWhenTheNodeStopsHalfWay() {
		decided(5, 1);

		this.appends.failAll(new OutcomeUnknownException("stopped"));

		assertThat(failure(this.request)).isInstanceOf(OutcomeUnknownException.class);
	}

	/** This runs on the log's thread, which would wait for itself. */
	@Test
	void doesNotWaitForAnEntryWhoseAnswerComesAfterTheLast() {
		this.appends.answer(new Notice.ProposalUnknown(id(3)));

		assertThat(failure(this.request)).isInstanceOf(OutcomeUnknownException.class);
	}

	/**
	 * The message is created once, however many fail after the same number was decided.
	 */
	@Test
	void failsOnceForAllOfItsEntries() {
		int decided = 2_000;
		List<Payload> many = Collections.nCopies(2 * decided, Payload.ofText("m"));
		Appends appends = new Appends(SELF, ServerConfig.of(SELF).limits(), this.inbox, () -> false);
		CompletableFuture<List<Appended>> request = appends.appendAll(many);
		next().applyTo(this.core);
		List<Entry> first = LongStream.rangeClosed(4, 3 + decided)
			.<Entry>mapToObj((seq) -> new Entry.Command(id(seq), many.get(0)))
			.toList();
		appends.answer(new Notice.Decided(0, first));
		OutcomeUnknownException reason = new OutcomeUnknownException("stopped");

		long before = allocatedBytes();
		appends.failAll(reason);

		assertThat(allocatedBytes() - before).isLessThan(100L * decided);
		assertThat(failure(request)).isSameAs(reason);
	}

	private static long allocatedBytes() {
		return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
	}

	private void decided(long index, long seq) {
		this.appends
			.answer(new Notice.Decided(index, List.of(new Entry.Command(id(seq), PAYLOADS.get((int) seq - 1)))));
	}

	private void refused(long seq) {
		this.appends.answer(new Notice.ProposalRefused(id(seq)));
	}

	private static ProposalId id(long seq) {
		return new ProposalId(SELF, 1, seq);
	}

	private static Throwable failure(CompletableFuture<?> future) {
		return future.handle((result, failure) -> failure).join();
	}

}
