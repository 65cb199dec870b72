package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.run.Host;
import io.omnipaxos.work.internal.run.Journal;
import io.omnipaxos.work.internal.run.Run;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.run.Snapshot;
import io.omnipaxos.work.internal.state.RunCommand;
import io.omnipaxos.work.internal.state.TimerCommand.Wake;
import io.omnipaxos.work.internal.state.UserCommand;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand.Next;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.state.WorkerCommand;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A work that races, publishes and restarts, with the real runs and table, on one thread.
 * Before each command of a run, a seed decides what else happens: messages, timers, runs
 * of children, and crashes. Some commands are applied twice.
 */
final class Auction implements Host {

	private static final String ID = "auction";

	private static final List<String> BIDS = List.of("a1", "b1", "b2", "a2", "a3", "b3", "a4", "b4");

	private static final int MAX_EVENTS = 20_000;

	/** After so many commands, nothing crashes. */
	private static final int STORMY = 300;

	private final Runs runs = new Runs(Family.withoutThreads(), null);

	private final WorkTable table = new WorkTable();

	private final Random random;

	private final Queue<String> unsent = new ArrayDeque<>(BIDS);

	private final List<String> commands = new ArrayList<>();

	private final Set<String> running = new HashSet<>();

	/**
	 * The ids of the children that have reserved something, which is neither used nor
	 * undone.
	 */
	private final Set<String> reserved = new HashSet<>();

	private final List<Integer> published = new ArrayList<>();

	private long worker;

	Auction(long seed) {
		this.random = new Random(seed);
		Stream.of(Auction.class.getDeclaredMethods())
			.filter((method) -> method.isAnnotationPresent(Durable.class) && method.trySetAccessible())
			.forEach((method) -> this.runs.setup.methods.put(method.getName(),
					new BeanMethod(method.getName(), Auction.class, this, method, 1)));
	}

	@Durable
	String collect(String before, Steps steps) {
		String seen = before;
		for (String turn : List.of("1", "2", "3")) {
			String bid = steps.first("outer " + turn, () -> steps.first("inner " + turn,
					() -> steps.next("a", String.class), () -> steps.next("b", String.class)), () -> idle(turn, steps));
			if (bid.startsWith(ID)) {
				steps.run("use " + turn, (key) -> this.reserved.remove(bid));
			}
			else {
				seen += bid;
			}
			steps.publish("length", seen.length());
		}
		return (seen.length() >= 2 * BIDS.size()) ? seen : steps.restart(seen);
	}

	private String idle(String turn, Steps steps) {
		String child = steps.call("reserve " + turn, "reserve", "room", String.class);
		steps.onCancel("release " + turn, (key) -> this.reserved.remove(child));
		steps.sleep("nap " + turn, Duration.ofSeconds(1));
		return child;
	}

	@Durable(perKey = 1)
	String reserve(String room, Steps steps) {
		steps.onCancel("release", (key) -> this.reserved.remove(steps.id()));
		steps.run("reserve", (key) -> this.reserved.add(steps.id()));
		return steps.id();
	}

	/** Runs all works to their end, and checks what they have done. */
	void live() {
		apply(this.runs.setup.method("reserve").keyLimit());
		join();
		apply(new UserCommand.Start(ID, "collect", "\"\"", null));
		for (int event = 0; event < MAX_EVENTS && !open().isEmpty(); event++) {
			happen();
		}
		assertThat(open()).as("open works").isEmpty();
		String seen = String.valueOf(this.table.work(ID).outcome);
		assertThat(seen.replaceAll("b.|\"", "") + seen.replaceAll("a.|\"", "")).isEqualTo("a1a2a3a4b1b2b3b4");
		assertThat(this.reserved).as("reservations").isEmpty();
		assertThat(this.published).isSorted().endsWith(2 * BIDS.size());
	}

	String history() {
		return String.join("\n", this.commands);
	}

	private List<String> open() {
		return this.table.works().keySet().stream().filter((id) -> !this.table.work(id).hasEnded()).sorted().toList();
	}

	private void happen() {
		List<String> open = open();
		String id = open.isEmpty() ? ID : open.get(this.random.nextInt(open.size()));
		Work work = this.table.work(id);
		if (this.commands.size() < STORMY && this.random.nextInt(12) == 0) {
			apply(new WorkerCommand.Leave(this.worker));
			join();
		}
		else if (!this.unsent.isEmpty() && this.random.nextInt(6) == 0) {
			String bid = this.unsent.remove();
			apply(new UserCommand.Send(ID, bid.substring(0, 1), "\"" + bid + "\"", bid));
		}
		else if (work.state == State.FAILED && String.valueOf(work.outcome).contains("was started again")) {
			apply(new UserCommand.Retry(id));
		}
		else if (work.state == State.RUNNING && this.running.add(id)) {
			new Run(new Journal(this, work.turn, Snapshot.of(id, work), this.runs.setup.method(work.method))).run();
			this.running.remove(id);
		}
		else if (work.next() != null) {
			apply(Wake.of(id, work.next(), work.round));
		}
	}

	private void join() {
		this.worker = apply(
				new WorkerCommand.Join(Worker.newLock(WorkCluster.pid(0), 0), this.runs.setup.methods.keySet()));
	}

	private <R extends @Nullable Object> R apply(Command<WorkTable, R> command) {
		this.commands.add(command.toString());
		int index = this.commands.size();
		R result = command.applyTo(this.table, new Applied(index, Instant.ofEpochMilli(index), index));
		if (command instanceof RunCommand.Publish value && result == Next.CONTINUE) {
			this.published.add(Integer.valueOf(value.json()));
		}
		return result;
	}

	@Override
	public <R extends @Nullable Object> R tell(Command<WorkTable, R> command) {
		while (this.random.nextInt(3) == 0) {
			happen();
		}
		R result = apply(command);
		return (this.random.nextInt(10) == 0) ? apply(command) : result;
	}

	@Override
	public <R extends @Nullable Object> R read(Function<WorkTable, R> query) {
		return query.apply(this.table);
	}

	@Override
	public boolean isHeld() {
		return true;
	}

	@Override
	public boolean isClosing() {
		return false;
	}

	@Override
	public Runs runs() {
		return this.runs;
	}

}
