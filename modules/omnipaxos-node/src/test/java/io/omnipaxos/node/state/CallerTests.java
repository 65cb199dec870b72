package io.omnipaxos.node.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Each caller gets its own answer, once, whatever the others do. */
class CallerTests {

	private final StateCluster<Basket> cluster = new StateCluster<>(1, StateType.of(Basket.class, Put.class));

	private final Replicated<Basket> state = this.cluster.state(1);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void thousandsWaitForTheirAnswers() {
		answer(this.state.submit(new Put(List.of())));
		CountDownLatch end = new CountDownLatch(1);
		StateCluster.holdUp(this.state, end);
		List<CompletableFuture<Integer>> calls = new ArrayList<>();
		AtomicInteger told = new AtomicInteger();
		for (int i = 0; i < 10_000; i++) {
			CompletableFuture<Integer> call = this.state.submit(new Put(List.of("apple")));
			call.whenComplete((size, failure) -> told.incrementAndGet());
			calls.add(call);
		}
		assertThat(calls).noneMatch(CompletableFuture::isDone);
		end.countDown();

		for (int i = 0; i < calls.size(); i++) {
			assertThat(answer(calls.get(i))).isEqualTo(i + 1);
		}
		Awaitility.await().untilAsserted(() -> assertThat(told).hasValue(calls.size()));
	}

	@Test
	void aCallbackThatThrowsHarmsNoOther() {
		List<CompletableFuture<Integer>> calls = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			CompletableFuture<Integer> call = this.state.submit(new Put(List.of("apple")));
			call.thenRun(() -> {
				throw new AssertionError("a mistake of the caller");
			});
			// Callbacks run on the thread that tells the answers.
			calls.add(call.thenCompose((size) -> this.state.submit(new Put(List.of()))));
		}
		assertThat(calls).allSatisfy((call) -> assertThat(answer(call)).isPositive());
	}

	/** The first commands wait until nodes have compared their clocks. */
	@Test
	void aCommandIsStoredAsItWasSubmitted() {
		List<String> items = new ArrayList<>(List.of("apple"));
		CompletableFuture<Integer> first = this.state.submit(new Put(items));
		items.add("pear");
		CompletableFuture<Integer> second = this.state.submit(new Put(items));
		items.clear();

		assertThat(answer(first)).isEqualTo(1);
		assertThat(answer(second)).isEqualTo(3);
	}

	/** As remain where a text is cut: the stored form has a question mark instead. */
	@Test
	void idsWithHalvesOfSurrogatePairsAreRefused() {
		Put command = new Put(List.of("apple"));
		assertThat(Stream.<ThrowingCallable>of(() -> this.state.submit("a\ud83d", command),
				() -> this.state.submitLater("a\ud83d", Instant.EPOCH, command),
				() -> this.state.cancelLater("a\ud83d")))
			.allSatisfy((call) -> assertThatIllegalArgumentException().isThrownBy(call)
				.withMessageContaining("half of a surrogate pair"));
		assertThat(answer(this.state.submit("a\ud83d\ude00", command))).isEqualTo(1);
	}

	/** Their memory counts towards the limit, beyond which commands are refused. */
	@Test
	void callersThatHaveGivenUpHoldNoMemory() {
		try (StateCluster<Basket> two = new StateCluster<>(2, StateType.of(Basket.class, Put.class))) {
			LiveState<Basket> behind = (LiveState<Basket>) two.state(1);
			answer(behind.submit(new Put(List.of())));
			behind.resetTime().cancel(false);
			Awaitility.await().until(() -> !behind.isAwaited());

			two.stop(2);
			CompletableFuture<Integer> call = behind.submit(new Put(List.of("apple")));
			call.cancel(false);
			assertThat(behind.isAwaited()).isTrue();
			// As when a snapshot covers the command, which the log notices last.
			((Call<Integer>) call).decided(-1);
			Awaitility.await().until(() -> !behind.isAwaited());
		}
	}

	static class Basket {

		private final List<String> items = new ArrayList<>();

	}

	record Put(List<String> items) implements Command<Basket, Integer> {

		@Override
		public Integer applyTo(Basket basket, Applied at) {
			basket.items.addAll(this.items);
			return basket.items.size();
		}

	}

}
