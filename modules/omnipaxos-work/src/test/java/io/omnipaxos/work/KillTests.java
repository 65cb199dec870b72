package io.omnipaxos.work;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.work.Orders.Order;
import io.omnipaxos.work.Orders.Receipt;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Host;
import io.omnipaxos.work.internal.run.Journal;
import io.omnipaxos.work.internal.run.Run;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.run.Snapshot;
import io.omnipaxos.work.internal.run.Unwind;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.TimerCommand.Wake;
import io.omnipaxos.work.internal.state.UserCommand.Answer;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.UserCommand.Retry;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.Leave;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes that are killed before or after any command of a run, on simulated time. Branches
 * have threads of their own, so what they say is in any order.
 */
class KillTests {

	private static final String ID = "order-17";

	/** Steps that run at the same time, and so can be interrupted together. */
	private static final int AT_ONCE = 2;

	private static final int MOST_IN_ONE_ENTRY = 20_000;

	private static final Runs RUNS = new Runs(new Setup(InstantSource.system()), null);

	private final WorkTable table = new WorkTable();

	private final Orders orders = new Orders();

	private final BeanMethod method;

	private Instant now = Instant.parse("2027-01-01T00:00:00Z");

	private long index = -1;

	private int told;

	KillTests() throws ReflectiveOperationException {
		this.method = BeanMethod.of(this.orders, Orders.class,
				Orders.class.getDeclaredMethod("fulfil", Order.class, Steps.class), Values.DEFAULT);
	}

	/** Each number is a place before or after a command, and no run has so many. */
	@Test
	void everyPlaceIsSurvived() throws ReflectiveOperationException {
		int place = 0;
		boolean killed = true;
		while (killed) {
			int kill = place;
			KillTests life = new KillTests();
			life.runToEnd((number) -> number == kill);
			killed = life.told * 2 > place;
			life.checkDone(AT_ONCE);
			place++;
		}
		assertThat(place).isGreaterThan(10);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 })
	void manyKillsAreSurvived(long seed) throws ReflectiveOperationException {
		Random random = new Random(seed);
		for (int i = 0; i < 20; i++) {
			KillTests life = new KillTests();
			life.runToEnd((number) -> random.nextInt(4) == 0);
			life.checkDone(Integer.MAX_VALUE);
		}
	}

	/** The first crash may have had another cause, and is not counted. */
	@Test
	void aStepThatCrashesItsNodesIsNotStartedWithoutAnEnd() {
		long worker = join();
		apply(new Start(ID, this.method.name(), Objects.requireNonNull(Values.DEFAULT.write(Order.class, Order.BOOKS)),
				null));
		while (work().state == State.RUNNING) {
			int calls = this.orders.done.size();
			worker = live(worker, (place) -> this.orders.done.size() > calls);
		}
		assertThat(this.orders.done).hasSize(1 + Journal.MAX_STARTS);
		assertThat(work().outcome).startsWith("The step 'pay' was started again 4 times after its node had crashed");

		apply(new Retry(ID));
		live(worker, (place) -> false);
		assertThat(work().state).isEqualTo(State.WAITING);
	}

	@Test
	void aMethodThatCrashesItsNodesBetweenStepsIsNotStartedWithoutAnEnd() throws ReflectiveOperationException {
		List<String> calls = new ArrayList<>();
		BeanMethod crash = BeanMethod.of(new Crash(calls), Crash.class,
				Crash.class.getDeclaredMethod("crash", String.class, Steps.class), Values.DEFAULT);
		long worker = join();
		apply(new Start(ID, this.method.name(), "\"x\"", null));
		for (int i = 0; i < 10 && work().state == State.RUNNING; i++) {
			int before = calls.size();
			worker = live(worker, crash, (place) -> calls.size() > before);
		}
		assertThat(calls).hasSize(1 + Journal.MAX_STARTS);
		assertThat(work().outcome).startsWith("The method was started again 4 times after its node had crashed");
	}

	@Test
	void itIsCancelledAtEveryPlace() throws ReflectiveOperationException {
		for (int place = 0; place < 20; place++) {
			int kill = place;
			KillTests life = new KillTests();
			life.runToEnd((number) -> {
				if (number == kill && life.work().state != State.DONE) {
					life.apply(new Cancel(ID));
				}
				return false;
			});
			if (life.work().state == State.DONE) {
				life.checkDone(0);
			}
			else {
				boolean paid = life.names().contains("pay");
				assertThat(life.names())
					.endsWith(paid ? new String[] { "take back", "refund" } : new String[] { "refund" });
			}
		}
	}

	/** Otherwise nobody would notice that a customer gets no refund. */
	@Test
	void aWorkIsNotCancelledIfTheMethodEndsBeforeItComesToWhatIsToBeUndone() throws ReflectiveOperationException {
		long worker = join();
		apply(new Start(ID, this.method.name(), Objects.requireNonNull(Values.DEFAULT.write(Order.class, Order.BOOKS)),
				null));
		live(worker, (place) -> false);
		assertThat(names()).containsExactly("pay");

		BeanMethod next = BeanMethod.of(new NextRelease(), Orders.class,
				NextRelease.class.getDeclaredMethod("fulfil", Order.class, Steps.class), Values.DEFAULT);
		apply(new Cancel(ID));
		run(next);
		assertThat(work().state).isEqualTo(State.FAILED);
		assertThat(work().outcome).startsWith("The method has not come to the steps [pay], which are done");
		apply(new Cancel(ID));
		run(next);
		assertThat(work().state).isEqualTo(State.FAILED);

		apply(new Cancel(ID));
		run(this.method);
		assertThat(work().state).isEqualTo(State.CANCELLED);
		assertThat(names()).containsExactly("pay", "take back", "refund");
	}

	@Test
	void aWorkIsNotCancelledIfTheMethodWaitsBeforeItComesToWhatIsToBeUndone() throws ReflectiveOperationException {
		long worker = join();
		apply(new Start(ID, this.method.name(), Objects.requireNonNull(Values.DEFAULT.write(Order.class, Order.BOOKS)),
				null));
		live(worker, (place) -> false);
		BeanMethod next = BeanMethod.of(new OtherOrder(), OtherOrder.class,
				OtherOrder.class.getDeclaredMethod("fulfil", Order.class, Steps.class), Values.DEFAULT);
		apply(new Cancel(ID));
		run(next);
		assertThat(work().state).isEqualTo(State.FAILED);
		assertThat(work().outcome).contains("the steps [pay], which are done");

		apply(new Retry(ID));
		run(next);
		assertThat(work().state).isEqualTo(State.CANCELLED);
	}

	@Test
	void aWorkWhoseResultsCannotBeReadAnyMoreCanBeCancelled() throws ReflectiveOperationException {
		long worker = join();
		apply(new Start(ID, this.method.name(), Objects.requireNonNull(Values.DEFAULT.write(Order.class, Order.BOOKS)),
				null));
		live(worker, (place) -> false);
		List<String> undone = new ArrayList<>();
		apply(new Cancel(ID));
		run(BeanMethod.of(new OtherTypes(undone), OtherTypes.class,
				OtherTypes.class.getDeclaredMethod("fulfil", Order.class, Steps.class), Values.DEFAULT));
		assertThat(work().state).isEqualTo(State.CANCELLED);
		assertThat(undone).containsExactly("refund");
	}

	@Test
	void aRetriedWorkTakesTheTimeLimitThatANewReleaseHas() throws ReflectiveOperationException {
		Method method = Question.class.getDeclaredMethod("ask", String.class, Steps.class);
		join();
		apply(new Start(ID, this.method.name(), "\"x\"", null));
		run(BeanMethod.of(new Question(null), Question.class, method, Values.DEFAULT));
		assertThat(work().next()).isNull();

		apply(new Retry(ID));
		run(BeanMethod.of(new Question(Duration.ofDays(1)), Question.class, method, Values.DEFAULT));
		assertThat(work().state).isEqualTo(State.WAITING);
		assertThat(work().next()).isEqualTo("answer");
	}

	@Test
	void aWorkThatFailedAtManyStepsIsRetried() throws ReflectiveOperationException {
		Parts parts = new Parts(new AtomicInteger());
		BeanMethod broken = BeanMethod.of(parts, Parts.class,
				Parts.class.getDeclaredMethod("run", String.class, Steps.class), Values.DEFAULT);
		join();
		apply(new Start(ID, this.method.name(), "\"x\"", null));
		run(broken);
		assertThat(work().state).isEqualTo(State.FAILED);
		apply(new Retry(ID));
		run(broken);
		assertThat(work().state).isEqualTo(State.DONE);
		assertThat(parts.calls).hasValue(2 * Parts.COUNT);
	}

	@Test
	void aWorkFailsIfItCannotBeUndoneAndARetryContinues() throws ReflectiveOperationException {
		List<String> calls = new ArrayList<>();
		BeanMethod method = BeanMethod.of(new Refund(calls), Refund.class,
				Refund.class.getDeclaredMethod("run", String.class, Steps.class), Values.DEFAULT);
		join();
		apply(new Start(ID, this.method.name(), "\"x\"", null));
		apply(new Cancel(ID));
		run(method);
		assertThat(work().state).isEqualTo(State.FAILED);
		assertThat(work().outcome).contains("The step 'refund' failed: java.lang.IllegalStateException: not yet");
		apply(new Retry(ID));
		run(method);
		assertThat(work().state).isEqualTo(State.CANCELLED);
		assertThat(calls).containsExactly("refund", "refund", "give back");
	}

	private void run(BeanMethod release) {
		new Run(new Journal(new Node((place) -> false), work().turn, Objects.requireNonNull(Snapshot.of(ID, work())),
				release))
			.run();
	}

	private void checkDone(int repeated) {
		assertThat(work().state).isEqualTo(State.DONE);
		Receipt receipt = Objects
			.requireNonNull((Receipt) Values.DEFAULT.read(this.method.resultType(), work().outcome));
		assertThat(receipt.payment().receipt()).isEqualTo("pay!");
		assertThat(receipt.parcels()).containsExactly("ship book!", "ship pen!");
		Set<String> calls = new HashSet<>(this.orders.done);
		assertThat(calls).as("a repeated step has the same key").hasSize(4);
		assertThat(this.orders.done.size() - calls.size()).isLessThanOrEqualTo(repeated);
	}

	private List<String> names() {
		return this.orders.done.stream().map((call) -> call.substring(0, call.lastIndexOf(' '))).toList();
	}

	private Work work() {
		return this.table.work(ID);
	}

	/**
	 * Runs the work on one node after the other.
	 * @param kill whether the node dies at a place: before the command at even numbers,
	 * and after it at odd ones
	 */
	private void runToEnd(IntPredicate kill) {
		long worker = join();
		apply(new Start(ID, this.method.name(), Objects.requireNonNull(Values.DEFAULT.write(Order.class, Order.BOOKS)),
				null));
		apply(new Answer(ID, "approval", "true"));
		while (!work().hasEnded()) {
			assertThat(this.index).as("no work needs so many commands").isLessThan(2000);
			if (work().state == State.FAILED) {
				assertThat(work().outcome).contains("was started again 4 times after its node had crashed");
				apply(new Retry(ID));
			}
			else if (work().state == State.WAITING) {
				String next = Objects.requireNonNull(work().next());
				this.now = Instant.ofEpochMilli(Objects.requireNonNull(work().steps.get(next)).end());
				apply(Wake.of(ID, next, 0));
			}
			else {
				worker = live(worker, kill);
			}
		}
	}

	/** Runs the work until it waits, or its node dies. Returns the worker that lives. */
	private long live(long worker, IntPredicate kill) {
		return live(worker, this.method, kill);
	}

	private long live(long worker, BeanMethod release, IntPredicate kill) {
		Node node = new Node(kill);
		try {
			new Run(new Journal(node, work().turn, Objects.requireNonNull(Snapshot.of(ID, work())), release)).run();
		}
		catch (Unwind dead) {
			assertThat(dead.why()).isEqualTo(Why.STOPPED);
		}
		if (!node.dead) {
			return worker;
		}
		long next = join();
		apply(new Leave(worker));
		return next;
	}

	private long join() {
		return apply(new Join("lock", Set.of(this.method.name())));
	}

	private synchronized <R extends @Nullable Object> R apply(Command<WorkTable, R> command) {
		this.index++;
		return command.applyTo(this.table, new Applied(this.index, this.now, this.index));
	}

	/** Has a new step before those that are done. */
	static class NextRelease {

		@Durable
		void fulfil(Order order, Steps steps) {
			steps.run("check", (key) -> {
			});
			steps.run("pay", (key) -> {
			});
		}

	}

	/** Waits before the step that was done. */
	static class OtherOrder {

		@Durable
		void fulfil(Order order, Steps steps) {
			steps.sleep("cool off", Duration.ofDays(2));
			steps.run("pay", Orders.Payment.class, (key) -> new Orders.Payment(key, 1));
		}

	}

	/** Can't read what the step has returned before. */
	record OtherTypes(List<String> undone) {

		@Durable
		void fulfil(Order order, Steps steps) {
			steps.onCancel("refund", (key) -> this.undone.add("refund"));
			steps.run("pay", Integer.class, (key) -> 1);
		}

	}

	/** Its node is killed after each call. */
	record Crash(List<String> calls) {

		@Durable
		void crash(String argument, Steps steps) {
			this.calls.add(argument);
		}

	}

	/** The step that undoes it fails at first. */
	record Refund(List<String> calls) {

		@Durable
		void run(String argument, Steps steps) {
			steps.onCancel("give back", (key) -> this.calls.add("give back"));
			steps.attempts(1).onCancel("refund", (key) -> {
				this.calls.add("refund");
				if (this.calls.size() == 1) {
					throw new IllegalStateException("not yet");
				}
			});
			steps.await("answer", String.class);
		}

	}

	/** All steps fail at first. */
	record Parts(AtomicInteger calls) {

		private static final int COUNT = 250;

		@Durable
		void run(String argument, Steps steps) {
			steps.all(IntStream.range(0, COUNT).boxed().toList(),
					(part) -> steps.attempts(1).run("x".repeat(95) + part, int.class, (key) -> {
						if (this.calls.incrementAndGet() <= COUNT) {
							throw new IllegalStateException("It is broken");
						}
						return part;
					}));
		}

	}

	/** Waits for an answer, for some time in one release. */
	record Question(@Nullable Duration atMost) {

		@Durable
		void ask(String argument, Steps steps) {
			if (this.atMost == null) {
				steps.await("answer", String.class);
			}
			else {
				steps.await("answer", String.class, this.atMost);
			}
		}

	}

	/** One life of a node. */
	private final class Node implements Host {

		private final IntPredicate kill;

		private volatile boolean dead;

		Node(IntPredicate kill) {
			this.kill = kill;
		}

		@Override
		public boolean isHeld() {
			return !this.dead;
		}

		@Override
		public boolean isClosing() {
			return false;
		}

		@Override
		public <R extends @Nullable Object> R tell(Command<WorkTable, R> command) {
			synchronized (KillTests.this) {
				assertThat(command.toString()).as("it fits into one entry").hasSizeLessThan(MOST_IN_ONE_ENTRY);
				int place = 2 * KillTests.this.told++;
				die(place);
				R answer = apply(command);
				die(place + 1);
				return answer;
			}
		}

		private void die(int place) {
			this.dead |= this.kill.test(place);
			if (this.dead) {
				throw new Unwind(Why.STOPPED, "killed");
			}
		}

		@Override
		public <R extends @Nullable Object> R read(Function<WorkTable, R> query) {
			synchronized (KillTests.this) {
				return query.apply(KillTests.this.table);
			}
		}

		@Override
		public Runs runs() {
			return RUNS;
		}

	}

}
