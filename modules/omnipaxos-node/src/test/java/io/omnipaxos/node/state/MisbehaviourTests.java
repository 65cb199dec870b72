package io.omnipaxos.node.state;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.node.state.StateStatus.Condition;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Commands, answers and states with invalid behaviour, or without enough memory. */
@Tag("full")
class MisbehaviourTests {

	/** Number of errors when a state is created from now on. */
	private static final AtomicInteger NO_STATE = new AtomicInteger();

	private static final AtomicInteger NO_COMMAND = new AtomicInteger();

	private static final AtomicInteger NO_ANSWER = new AtomicInteger();

	private final StateCluster<Notes> cluster = new StateCluster<>(1,
			StateType.of(Notes.class, Add.class, Refuse.class, Show.class, Hash.class, Report.class, Odd.class));

	private final Replicated<Notes> state = this.cluster.state(1);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	/** Its message is computed on request, from a value that is null. */
	@Test
	void anExceptionWhoseMessageFailsIsAnAnswer() {
		for (int i = 0; i < 2; i++) {
			assertThatExceptionOfType(CompletionException.class)
				.isThrownBy(() -> answer(this.state.submit("id", new Refuse(null))))
				.withCauseInstanceOf(CommandFailedException.class)
				.withMessageContaining(
						"$RefusedException, whose message is not available: java.lang.NullPointerException");
		}
		assertThat(answer(this.state.submit(new Add("a")))).isEqualTo(1);
	}

	/**
	 * The first error ends a command, and the next ones the creation of another state.
	 */
	@Test
	void goesOnTryingToTakeTheStateAnew() {
		answer(this.state.submit(new Add("a")));
		NO_STATE.set(1);
		NO_COMMAND.set(1);
		CompletableFuture<Integer> second = this.state.submit(new Add("b"));

		assertThat(answer(second)).isEqualTo(2);
		assertThat(NO_STATE).hasValue(0);
		Awaitility.await().until(() -> this.state.status().condition() == Condition.RUNNING);
	}

	@Test
	void othersGetTheirAnswersWhereOneCannotBeRead() {
		answer(this.state.submit(new Show()));
		CountDownLatch end = new CountDownLatch(1);
		// Delivers them together, as under load.
		StateCluster.holdUp(this.state, end);
		List<CompletableFuture<Lines>> calls = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			calls.add(this.state.submit(new Show()));
		}
		Awaitility.await().until(() -> this.cluster.log(1).indexes().decided() > 100);
		NO_ANSWER.set(1);
		end.countDown();

		Awaitility.await().until(() -> calls.stream().allMatch(CompletableFuture::isDone));
		assertThat(calls.stream().filter(CompletableFuture::isCompletedExceptionally)).hasSize(1);
	}

	/** While snapshots are taken, commands are also applied to a second state. */
	@Test
	void commandsOfANodeRunOneAfterTheOther() {
		List<CompletableFuture<String>> calls = new ArrayList<>();
		for (int i = 0; i < 20_000; i++) {
			calls.add(this.state.submit(new Hash(i)));
			if (i % 2000 == 1999) {
				answer(calls.get(i - 1000));
				this.cluster.log(1).snapshot(true);
			}
		}
		MessageDigest digest = Hash.digest();
		for (int i = 0; i < calls.size(); i++) {
			assertThat(answer(calls.get(i))).isEqualTo(new Hash(i).with(digest));
		}
	}

	/** There are up to a thousand for each node. */
	@Test
	void longAnswersAreNoPartOfSnapshots() {
		for (int i = 0; i < 50; i++) {
			answer(this.state.submit(new Report(100_000)));
		}
		answer(this.cluster.log(1).snapshot(true));

		assertThat(this.cluster.log(1).indexes().snapshotSize()).isLessThan(50_000);
	}

	@Test
	void anAnswerThatCannotBeStoredStopsNoSnapshot() {
		assertThat(answer(this.state.submit("id", new Odd()))).isNotNull();
		answer(this.cluster.log(1).snapshot(true));
		this.cluster.restart(1);

		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(1).submit("id", new Odd())))
			.withCauseInstanceOf(AnswerUnknownException.class)
			.withMessageContaining("would be different when it is read back");
	}

	private static void fail(AtomicInteger times) {
		if (times.getAndUpdate((left) -> Math.max(left - 1, 0)) > 0) {
			throw new OutOfMemoryError("as if");
		}
	}

	/** The log accepts them all the time, and their callers would wait for minutes. */
	@Test
	void commandsAreRefusedWhenTheStateIsSlowerThanTheLog() {
		String text = "x".repeat(1_000_000);
		answer(this.state.submit(new Add(text)));
		CountDownLatch end = new CountDownLatch(1);
		StateCluster.holdUp(this.state, end);
		List<CompletableFuture<Integer>> calls = new ArrayList<>();
		do {
			calls.add(this.state.submit(new Add(text)));
			Awaitility.await().until(() -> this.state.log().indexes().decided() >= calls.size());
		}
		while (!calls.get(calls.size() - 1).isCompletedExceptionally());
		end.countDown();

		// A refusal may arrive shortly after another call.
		assertThat(calls).hasSizeGreaterThanOrEqualTo(17);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(calls.get(16)::join)
			.withCauseInstanceOf(OverloadedException.class);
		assertThat(answer(calls.get(15))).isEqualTo(17);
		assertThat(answer(this.state.submit(new Add(text)))).isEqualTo(18);
	}

	static class Notes {

		private final List<String> lines = new ArrayList<>();

		Notes() {
			fail(NO_STATE);
		}

	}

	record Add(String text) implements Command<Notes, Integer> {

		@Override
		public Integer applyTo(Notes notes, Applied at) {
			fail(NO_COMMAND);
			notes.lines.add(this.text);
			return notes.lines.size();
		}

	}

	record Lines(List<String> lines) {

		/** Lists that were read from JSON can be changed. */
		Lines {
			if (lines instanceof ArrayList) {
				fail(NO_ANSWER);
			}
		}

	}

	record Show() implements Command<Notes, Lines> {

		@Override
		public Lines applyTo(Notes notes, Applied at) {
			return new Lines(List.copyOf(notes.lines));
		}

	}

	record Refuse(@Nullable String sku) implements Command<Notes, Integer> {

		@Override
		public Integer applyTo(Notes notes, Applied at) {
			throw new RefusedException(this.sku);
		}

	}

	/** Uses an object that is for one thread only. */
	record Hash(int number) implements Command<Notes, String> {

		private static final MessageDigest DIGEST = digest();

		static MessageDigest digest() {
			try {
				return MessageDigest.getInstance("SHA-256");
			}
			catch (NoSuchAlgorithmException ex) {
				throw new IllegalStateException(ex);
			}
		}

		String with(MessageDigest digest) {
			byte[] text = "number %d".formatted(this.number).getBytes(StandardCharsets.UTF_8);
			return new BigInteger(1, digest.digest(text)).toString(16);
		}

		@Override
		public String applyTo(Notes notes, Applied at) {
			return with(DIGEST);
		}

	}

	record Report(int size) implements Command<Notes, String> {

		@Override
		public String applyTo(Notes notes, Applied at) {
			return "x".repeat(this.size);
		}

	}

	/** JSON has no format for such a language that all JDKs can read. */
	record Odd() implements Command<Notes, Locale> {

		@Override
		public Locale applyTo(Notes notes, Applied at) {
			return Locale.of("no", "NO", "NY");
		}

	}

	static class RefusedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		private final @Nullable String sku;

		RefusedException(@Nullable String sku) {
			this.sku = sku;
		}

		@Override
		public String getMessage() {
			return "There is no " + this.sku.strip();
		}

	}

}
