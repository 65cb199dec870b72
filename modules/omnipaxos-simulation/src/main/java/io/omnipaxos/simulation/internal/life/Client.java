package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.state.AnswerUnknownException;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.CommandFailedException;
import io.omnipaxos.node.state.StateUnavailableException;
import io.omnipaxos.test.internal.linearizability.LogModel;
import io.omnipaxos.test.internal.linearizability.RegisterModel;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a client that sends one request after the other, and checks the answers.
 */
final class Client<S> implements Runnable {

	private static final int PATIENCE_SECONDS = 2;

	private final World<S> world;

	private final Ledger ledger;

	private final Histories histories;

	private final SplittableRandom random;

	private final String name;

	private final List<Submitted<S, ?>> submitted = new ArrayList<>();

	private boolean ended;

	/** Whether its last request is complete. */
	private boolean gone;

	Client(World<S> world, Ledger ledger, Histories histories, String name) {
		this.world = world;
		this.ledger = ledger;
		this.histories = histories;
		this.random = world.newRandom();
		this.name = name;
	}

	/** Stops the client after the present request. */
	void end() {
		this.ended = true;
	}

	@Override
	public void run() {
		for (int request = 0; !this.ended; request++) {
			String id = this.name + "-" + request;
			switch (this.random.nextInt(10)) {
				case 0, 1 -> append(id);
				case 2 -> readJournal();
				case 3 -> readState();
				case 4 -> readTimepiece();
				case 5, 6 -> tick(id);
				case 7 -> repeat();
				default -> submit(id);
			}
			Deed.sleep(Duration.ofMillis(this.random.nextLong(200)));
		}
		this.gone = true;
	}

	boolean isGone() {
		return this.gone;
	}

	private Machine<S> anyMachine() {
		return this.world.member(this.random.nextInt(16));
	}

	private void append(String entry) {
		long invoked = this.histories.now();
		LogModel.Append action = new LogModel.Append(entry);
		try {
			Appended appended = get(anyMachine().ask((server) -> server.textLog().log().append(entry)));
			this.histories.answered(invoked, action);
			this.ledger.appended(entry, appended);
			if (appended.isIndexKnown()) {
				readBack(entry, appended.index());
			}
		}
		catch (ExecutionException ex) {
			if (isRefusal(causeOf(ex))) {
				this.ledger.refused(entry);
			}
			else {
				this.histories.notAnswered(invoked, action);
			}
		}
		catch (TimeoutException ex) {
			this.histories.notAnswered(invoked, action);
		}
	}

	private void readBack(String entry, long index) {
		try {
			String there = get(anyMachine().ask((server) -> server.textLog().readAt(index))).orElse(entry);
			this.ledger.check(there.equals(entry),
					() -> "Entry %s was appended at %s, and then %s stood there".formatted(entry, index, there));
		}
		catch (ExecutionException | TimeoutException ex) {
			// No answer claims nothing.
		}
	}

	private static Throwable causeOf(ExecutionException failure) {
		return Objects.requireNonNullElse(failure.getCause(), failure);
	}

	private void readJournal() {
		boolean stored = this.random.nextBoolean();
		long invoked = this.histories.now();
		try {
			List<String> texts = get(anyMachine()
				.ask((server) -> stored ? server.textLog().readStored() : server.textLog().readFollowed()));
			this.histories.answered(invoked, new LogModel.Read(texts));
		}
		catch (ExecutionException | TimeoutException ex) {
			// No answer claims nothing.
		}
	}

	private void readState() {
		Predicate<S> rule = this.world.application().rule();
		int way = this.random.nextInt(3);
		try {
			boolean holds = get(anyMachine().ask((server) -> switch (way) {
				case 0 -> server.state().read(rule::test);
				case 1 -> server.state().readLocal(rule::test);
				default -> server.state().copy().thenApply((copy) -> rule.test(copy.state()));
			}));
			this.ledger.check(holds, () -> "The rule of the state does not hold");
		}
		catch (ExecutionException | TimeoutException ex) {
			// No answer claims nothing.
		}
	}

	private void readTimepiece() {
		boolean copied = this.random.nextInt(4) == 0;
		long invoked = this.histories.now();
		try {
			Optional<String> latest = get(anyMachine()
				.ask((server) -> copied ? server.timepiece().latestInCopy() : server.timepiece().latest()));
			this.histories.answered(invoked, new RegisterModel.Read(latest.orElse(null)));
		}
		catch (ExecutionException | TimeoutException ex) {
			// No answer claims nothing.
		}
	}

	/**
	 * Checks that every node finds the result of a request after a client got the answer.
	 */
	private void tick(String requestId) {
		if (this.world.latestRelease() < Timepiece.FIRST_RELEASE) {
			return;
		}
		Map<String, Long> least = this.ledger.counts();
		long invoked = this.histories.now();
		RegisterModel.Write action = new RegisterModel.Write(requestId);
		Timepiece.Bell bell = Timepiece.Bell.values()[this.random.nextInt(2)];
		Submitted<S, Timepiece.Reading> next = new Submitted<>(requestId,
				(server) -> server.timepiece().tick(requestId, bell));
		this.submitted.add(next);
		Timepiece.Reading reading = next.ask(this, anyMachine()) ? next.value : null;
		if (reading == null) {
			this.histories.notAnswered(invoked, action);
			return;
		}
		this.histories.answered(invoked, action);
		this.ledger.counted(reading, least);
		try {
			long count = get(anyMachine().ask((server) -> server.timepiece().countAfter(reading)));
			this.ledger.check(count >= reading.count(),
					() -> "The timepiece has counted %s, and then %s".formatted(reading, count));
		}
		catch (ExecutionException | TimeoutException ex) {
			// No answer claims nothing.
		}
	}

	private void submit(String requestId) {
		Command<S, ?> command = this.world.application().commands().apply(this.random);
		Submitted<S, ?> next = new Submitted<>(requestId, (server) -> server.state().submit(requestId, command));
		this.submitted.add(next);
		for (int times = this.random.nextInt(1, 8); times > 0 && next.answer == null; times--) {
			next.ask(this, anyMachine());
		}
	}

	/** Repeats a request, possibly much later and with another release. */
	private void repeat() {
		if (!this.submitted.isEmpty()) {
			this.submitted.get(this.random.nextInt(this.submitted.size())).ask(this, anyMachine());
		}
	}

	/**
	 * Submits all commands again and checks the answers.
	 * @return a request without an answer, or {@code null}
	 */
	@Nullable String repeatAll() {
		for (Submitted<S, ?> request : this.submitted) {
			if (!request.ask(this, anyMachine())) {
				return request.requestId;
			}
		}
		return null;
	}

	static <R> R get(CompletableFuture<R> answer) throws ExecutionException, TimeoutException {
		try {
			return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns whether a failure means that nothing was appended and never will be. */
	private static boolean isRefusal(Throwable failure) {
		return failure instanceof AppendRefusedException || failure instanceof StateUnavailableException;
	}

	/** Returns whether the exception was thrown by the command. */
	private static boolean isOfCommand(Throwable failure) {
		return !(isRefusal(failure) || failure instanceof Machine.UnreachableException
				|| failure instanceof OutcomeUnknownException || failure instanceof AnswerUnknownException);
	}

	/**
	 * Returns the name of the exception's class. Only the first caller gets the exception
	 * itself.
	 */
	private static String nameOf(Throwable thrown) {
		return (thrown instanceof CommandFailedException) ? String.valueOf(thrown.getMessage()) : thrown.toString();
	}

	/** A submitted command and its answer. */
	private static final class Submitted<S, R> {

		private final String requestId;

		private final Function<Server<S>, CompletableFuture<R>> request;

		private @Nullable String answer;

		/** Result of the command, or {@code null}. */
		private @Nullable R value;

		Submitted(String requestId, Function<Server<S>, CompletableFuture<R>> request) {
			this.requestId = requestId;
			this.request = request;
		}

		/** Submits the command, and returns whether there was an answer. */
		boolean ask(Client<S> client, Machine<S> machine) {
			String now = outcome(machine);
			String before = this.answer;
			if (now != null) {
				this.answer = now;
				client.ledger.check(before == null || before.equals(now),
						() -> "Request %s was %s, and then %s".formatted(this.requestId, before, now));
			}
			return now != null;
		}

		private @Nullable String outcome(Machine<S> machine) {
			try {
				this.value = get(machine.ask(this.request));
				return "answered " + this.value;
			}
			catch (TimeoutException ex) {
				return null;
			}
			catch (ExecutionException ex) {
				return isOfCommand(causeOf(ex)) ? "refused with " + nameOf(causeOf(ex)) : null;
			}
		}

	}

}
