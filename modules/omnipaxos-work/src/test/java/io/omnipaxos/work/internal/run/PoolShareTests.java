package io.omnipaxos.work.internal.run;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.ConnectionPool;
import io.omnipaxos.work.internal.run.PoolShare.Claim;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** Which steps begin. The tests choose when samples are taken. */
class PoolShareTests {

	private static final int SHARE = 7;

	private final CompletableFuture<Boolean> end = new CompletableFuture<>();

	private final Queue<Runnable> samples = new ArrayDeque<>();

	private final List<Claim> claims = new ArrayList<>();

	private final PoolShare share = new PoolShare(new Pool(), this.samples::add);

	private final Claimant querying = stepThatIsIn(this::query);

	private final Claimant calling = stepThatIsIn(this.end::join);

	private int demand = SHARE;

	@AfterEach
	void endSteps() {
		this.end.complete(true);
	}

	@Test
	void stepsThatQueryStayWithinTheShare() {
		request("report", 200, this.querying, false);

		sample(100);

		assertThat(running("report")).isEqualTo(SHARE);
	}

	@Test
	void stepsThatUseNoConnectionAreOnlyDelayedOnce() {
		request("call", 200, this.calling, false);
		sample(5);
		assertThat(running("call")).isEqualTo(200);
		assertThat(this.samples).isEmpty();

		List.copyOf(this.claims).forEach(this::release);
		request("call", 200, this.calling, false);

		assertThat(running("call")).isEqualTo(200);
	}

	@Test
	void aFullShareHoldsBackNoStepThatWaitsForSomethingElse() {
		request("report", 200, this.querying, false);
		request("parent", 200, this.calling, false);
		assertThat(running("parent")).isOne();

		sample(8);

		assertThat(List.of(running("report"), running("parent"))).containsExactly(SHARE, 200);
	}

	@Test
	void stepsThatAreSlowToReachThePoolAreNoReasonForABurst() {
		request("report", 200, new Claimant("method", new AtomicInteger()), false);

		sample(10);

		assertThat(running("report")).isBetween(SHARE + 1, 3 * SHARE);
	}

	@Test
	void transactionsAndQueriesGetEqualParts() {
		request("invoice", 200, this.calling, true);
		request("report", 200, this.querying, false);

		for (int ended = 0; ended < 20; ended++) {
			sample(1);
			release(granted("invoice").findFirst().orElseThrow());
		}

		assertThat(List.of(running("invoice"), running("report"))).containsExactlyInAnyOrder(3, 4);
	}

	@Test
	void stepsInAnotherPoolAreNotLimited() {
		this.demand = 1;
		request("report", 200, this.querying, false);

		sample(100);

		assertThat(running("report")).isEqualTo(200);
	}

	@Test
	void stepsThatBeginToQueryAreLimitedOnceThePoolIsCrowded() {
		request("report", 200, this.calling, false);
		sample(5);
		List.copyOf(this.claims).forEach(this::release);
		this.demand = 100;
		request("report", 100, this.querying, false);

		sample(1);
		request("report", 100, this.querying, false);

		assertThat(running("report")).isEqualTo(100);
	}

	private void request(String kind, int count, Claimant step, boolean transactional) {
		Stream.generate(() -> this.share.request(kind, step, transactional)).limit(count).forEach(this.claims::add);
	}

	private void release(Claim claim) {
		this.claims.remove(claim);
		this.share.release(claim);
	}

	private void sample(int most) {
		for (int taken = 0; taken < most && !this.samples.isEmpty(); taken++) {
			this.samples.remove().run();
		}
	}

	private Stream<Claim> granted(String kind) {
		return this.claims.stream().filter((claim) -> claim.kind().equals(kind) && claim.granted().isDone());
	}

	private int running(String kind) {
		return (int) granted(kind).count();
	}

	private void query() {
		this.end.join();
	}

	private static Claimant stepThatIsIn(Runnable code) {
		Claimant step = new Claimant("method", new AtomicInteger());
		Thread thread = new Thread(() -> {
			step.call();
			code.run();
		});
		thread.start();
		patiently().until(() -> thread.getState() == Thread.State.WAITING);
		return step;
	}

	private final class Pool implements ConnectionPool {

		@Override
		public int share() {
			return SHARE;
		}

		@Override
		public int demand() {
			return PoolShareTests.this.demand;
		}

		@Override
		public boolean isUsedBy(StackTraceElement frame) {
			return frame.getMethodName().equals("query");
		}

	}

}
