package io.omnipaxos.simulation.internal.work;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntBiFunction;

import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.simulation.internal.life.Service;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkStatus.State;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;

/**
 * Works with children, messages and limits that all nodes start, answer and run. Whatever
 * happens, each has to end, each result of a step counts once, and no step runs again
 * that was not interrupted.
 */
final class Works implements Service {

	/** Begins the names of the steps of children. */
	static final String PART = "part-";

	static final int PARTS_AT_ONCE = 2;

	/**
	 * All classes in one directory are one release, so this one needs another class
	 * loader. Created once, because each node reads all classes of a release.
	 */
	private static final Class<?> NEXT_RELEASE = new ByteBuddy().redefine(NextJobs.class)
		.make()
		.load(NextJobs.class.getClassLoader(), ClassLoadingStrategy.Default.CHILD_FIRST)
		.getLoaded();

	/** Works that a node has confirmed. */
	private final Set<Integer> started = new TreeSet<>();

	private final Set<Integer> done = new TreeSet<>();

	/** What methods got from each step. */
	private final Map<String, Integer> results = new HashMap<>();

	/** The last call of each step. */
	private final Map<String, Call> calls = new HashMap<>();

	private final List<String> wrong = new ArrayList<>();

	private final Rounds rounds = new Rounds(this.wrong::add);

	private int numbers;

	private boolean over;

	@Override
	public List<EntryType<?>> logs() {
		return List.of(WorkRunner.log());
	}

	@Override
	public Runnable begin(SimulatedProcess process, OmniPaxosNode node, ClusterLocks locks, int release) {
		Place place = new Place(process, node, locks);
		WorkRunner runner = new WorkRunner(node, locks);
		runner.add((release % 2 == 1) ? new Jobs((steps, name) -> step(place, steps, name))
				: next((steps, name) -> step(place, steps, name)));
		this.rounds.addTo(runner);
		runner.start();
		process.start("orders", () -> order(runner.work()));
		return () -> {
			place.stop();
			runner.stop().join();
		};
	}

	private static Object next(ToIntBiFunction<Steps, String> step) {
		try {
			return NEXT_RELEASE.getConstructor(ToIntBiFunction.class).newInstance(step);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public void end() {
		this.over = true;
	}

	@Override
	public boolean isDone() {
		if (!this.wrong.isEmpty()) {
			throw new IllegalStateException(this.wrong.toString());
		}
		return !this.started.isEmpty() && this.done.containsAll(this.started);
	}

	/** Starts and answers works, and asks for those that are left in the end. */
	private void order(DurableWork work) {
		while (!this.over) {
			int job = this.numbers++;
			if (succeeds(hasRounds(job) ? work.start("work-" + job, "rounds", new Rounds.Round(job, ""))
					: work.start("work-" + job, "job", job))) {
				this.started.add(job);
				sendToRounds(work, job);
			}
			succeeds(work.answer("work-" + ThreadLocalRandom.current().nextInt(this.numbers), "go", 1));
			succeeds(work.send("work-" + ThreadLocalRandom.current().nextInt(this.numbers), "note", 1, "only"));
			sleep(4_000);
		}
		while (!this.done.containsAll(this.started)) {
			List<Integer> left = new ArrayList<>(this.started);
			left.removeIf(this.done::contains);
			// So the nodes ask for different ones, as there may be thousands.
			Collections.shuffle(left, ThreadLocalRandom.current());
			left.stream().limit(20).forEach((job) -> finish(work, "work-" + job, job));
			sleep(100);
		}
	}

	private static boolean hasRounds(int job) {
		return job % 3 == 2;
	}

	private static void sendToRounds(DurableWork work, int job) {
		if (hasRounds(job)) {
			List.of("left", "right").forEach((name) -> succeeds(work.send("work-" + job, name, name, "only")));
		}
	}

	private void finish(DurableWork work, String id, int job) {
		sendToRounds(work, job);
		succeeds(work.answer(id, "go", 1));
		succeeds(work.send(id, "note", 1, "only"));
		succeeds(work.status(id).thenAccept((found) -> {
			check(found.isPresent(), "%s is forgotten", id);
			found.ifPresent((status) -> {
				if (status.state() == State.DONE) {
					this.done.add(job);
				}
				else if (status.state() == State.FAILED) {
					check(String.valueOf(status.reason()).contains("was started again"), "%s", status);
					work.retry(id);
				}
			});
		}));
	}

	private static boolean succeeds(CompletableFuture<?> answer) {
		try {
			answer.get(2, TimeUnit.SECONDS);
			return true;
		}
		catch (ExecutionException | TimeoutException ex) {
			return false;
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void sleep(int most) {
		try {
			TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(most));
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private int step(Place place, Steps steps, String name) {
		int result = steps.run(name, int.class, (key) -> call(place, name));
		Integer before = this.results.putIfAbsent(name, result);
		check(before == null || before == result, "Step %s had the result %s, and then %s", name, before, result);
		return result;
	}

	private int call(Place place, String name) {
		check(!this.results.containsKey(name), "Step %s runs again at %s, although it had a result", name, place);
		String job = name.substring(0, name.indexOf(' '));
		this.calls.forEach((other, call) -> {
			if (other.equals(name)) {
				check(!call.isHeld(), "Step %s runs again at %s, though nothing has interrupted it at %s", name, place,
						call.place);
			}
			else if (other.startsWith(job + " ") && call.place != place) {
				check(call.ended || !call.isHeld(), "Step %s runs at %s while %s runs at %s", name, place, other,
						call.place);
			}
		});
		Call call = new Call(place);
		this.calls.put(name, call);
		long parts = this.calls.entrySet()
			.stream()
			.filter((one) -> one.getKey().startsWith(PART) && !one.getValue().ended && one.getValue().isHeld())
			.count();
		check(parts <= PARTS_AT_ONCE, "%s children run at once", parts);
		sleep(500);
		call.ended = true;
		return this.calls.size();
	}

	private void check(boolean right, String otherwise, Object... details) {
		if (!right) {
			this.wrong.add(otherwise.formatted(details));
		}
	}

	private static final class Call {

		private final Place place;

		private final long session;

		private boolean ended;

		Call(Place place) {
			this.place = place;
			this.session = place.session();
		}

		/** Returns whether its node has kept its lease since. */
		boolean isHeld() {
			return this.session >= 0 && this.session == this.place.session();
		}

	}

}
