package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.simulation.internal.jvm.Installation;
import io.omnipaxos.simulation.internal.jvm.Processor;
import io.omnipaxos.test.internal.linearizability.RegisterModel;
import org.jspecify.annotations.Nullable;

/**
 * A single run: a cluster is started and used, events happen, and it has to recover after
 * the last fault.
 */
public final class Life<S> {

	private static final int CLIENTS = 3;

	private static final int WRITERS = 3;

	/** Time in which a cluster without faults has to complete all requests. */
	private static final Duration RECOVERY = Duration.ofMinutes(2);

	/** Maximum error of the state's time if all clocks are right. */
	private static final Duration SLOW_CLOCK = Duration.ofSeconds(10);

	private static final Duration LONGEST = Duration.ofHours(1);

	/** Time after which all nodes are running, and clients have got answers. */
	private static final Duration BEGINNING = Duration.ofSeconds(2);

	private static final Duration LONGEST_ACT = Duration.ofSeconds(10);

	private final EventPlan plan;

	private final Processor processor;

	private final World<S> world;

	private final Ledger ledger = new Ledger();

	private final Histories histories;

	private final Overlaps overlaps = new Overlaps();

	private final List<Client<S>> clients;

	private final List<LockUser<S>> lockUsers;

	private @Nullable String problem;

	/** Description of what is still missing, if known. */
	private String lacking = "";

	private boolean over;

	/** Number of events that have started or are waiting, and are not complete. */
	private int begun;

	Life(Application<S> application, EventPlan plan) {
		Installation.ensure();
		this.plan = plan;
		this.processor = new Processor(plan.seed());
		this.world = new World<>(application, this.processor, plan, this::fail);
		this.histories = new Histories(this.processor::now);
		this.clients = IntStream.range(0, CLIENTS)
			.mapToObj((number) -> new Client<>(this.world, this.ledger, this.histories, "client" + number))
			.toList();
		Vault vault = new Vault(this.ledger, this.processor::now);
		this.lockUsers = application.locking()
				? List.of(new LockUser<>(this.world, vault), new LockUser<>(this.world, vault)) : List.of();
	}

	/** Runs the simulation, and returns the failure, or {@code null}. */
	@Nullable String live() {
		this.processor.onFailure((thread, failure) -> fail("Thread %s ended: %s".formatted(thread, failure)));
		this.world.people().start("life", this::run);
		if (!this.processor.run(() -> this.over, LONGEST.toNanos())) {
			this.problem = "Nothing happens any more, or not in an hour";
		}
		this.processor.end();
		return this.problem;
	}

	List<String> chronicle() {
		return this.world.chronicle().events();
	}

	/** Returns which events have overlapped. */
	Overlaps overlaps() {
		return this.overlaps;
	}

	int hash() {
		return this.world.chronicle().hash();
	}

	private void fail(String what) {
		if (this.problem == null) {
			this.problem = what;
			this.world.machines().forEach(Machine::describe);
			this.world.happens("WRONG: " + what);
		}
		this.over = true;
	}

	private void run() {
		Machine<S> last = this.world.member(this.plan.nodes() - 1);
		this.world.machines()
			.stream()
			.filter((machine) -> !this.plan.late() || machine != last)
			.forEach(Machine::start);
		this.clients.forEach((client) -> this.world.people().start("client", client));
		this.lockUsers.forEach((user) -> this.world.people().start("locks", user));
		if (this.plan.late()) {
			this.world.operator().startLate(last);
		}
		Deed.sleep(BEGINNING);
		this.plan.acts().forEach(this::play);
		while (this.begun > 0) {
			int left = this.begun;
			await("more of what operators began is done", () -> this.begun < left);
		}
		this.world.mend();
		// What only that node knows is not available in earlier configurations.
		this.world.operator().rollOut(this.world.latestRelease(), Duration.ZERO);
		this.world.happens("all is well");
		if (this.world.newRandom().nextBoolean()) {
			fallSilent();
		}
		await("the cluster answers at each of its members", () -> answer(this.world.members()));
		loseEachMinority();
		fallSilent();
		checkEnd();
		this.over = true;
	}

	private void checkEnd() {
		await("all requests are answered",
				() -> this.clients.stream().allMatch((client) -> client.repeatAll() == null));
		endLocksAndService();
		await("no lock is left behind", LockUser.LONGEST_KEPT.plus(RECOVERY),
				() -> this.lockUsers.isEmpty() || isLockFree());
		await("all events are in the tables, and answered", this::areEventsDealtWith);
		await("all members have the same", this::isSame);
		await("subscriptions have seen all of it", this::isFollowed);
		await("all members are healthy", this::isHealthy);
		this.world.members().forEach((member) -> this.ledger.checkLog(member, journalOf(member).stored()));
		List<String> impossible = this.histories.impossible();
		this.ledger.check(impossible.isEmpty(), () -> "What clients saw of these is not linearizable: " + impossible);
	}

	private void endLocksAndService() {
		this.lockUsers.forEach(LockUser::end);
		Service service = this.world.service();
		if (service != null) {
			service.end();
			await("what the application has begun is done", service::isDone);
		}
	}

	/** Starts the next act after this one, or before its end if that takes long. */
	private void play(List<Event> act) {
		long beginning = this.processor.now();
		if (this.plan.storm()) {
			IntStream.range(0, WRITERS)
				.forEach((member) -> this.world.people()
					.start("writer", new Writer(this.world, this.ledger, act.get(0).act(), member)));
		}
		act.forEach((event) -> {
			Deed.sleep(event.at().minusNanos(this.processor.now() - beginning));
			this.begun++;
			this.world.people().start("event", () -> {
				if (event.deed().isChange()) {
					this.world.operator().inTurn(() -> play(event));
				}
				else {
					play(event);
				}
				this.begun--;
			});
		});
		long end = this.processor.now() + LONGEST_ACT.toNanos();
		while (this.begun > 0 && this.processor.now() < end) {
			Deed.sleep(Duration.ofMillis(100));
		}
	}

	private void play(Event event) {
		this.world.happens(event);
		this.overlaps.begins(event.deed());
		event.deed().run(this.world, this.world.member(event.node()), event.lasting());
		this.overlaps.ends(event.deed());
	}

	private void await(String what, Supplier<Boolean> condition) {
		await(what, RECOVERY, condition);
	}

	private void await(String what, Duration time, Supplier<Boolean> condition) {
		this.lacking = "";
		long end = this.processor.now() + time.toNanos();
		while (!condition.get()) {
			Deed.sleep(Duration.ofMillis(100));
			if (this.processor.now() > end) {
				throw new Ledger.BrokenPromise("Not within %s: %s%s".formatted(time, what, this.lacking));
			}
		}
	}

	/** Checks that all requests are answered without any later ones. */
	private void fallSilent() {
		this.clients.forEach(Client::end);
		await("the last requests are over", () -> this.clients.stream().allMatch(Client::isGone));
		await("no client waits for an answer", () -> this.world.machines().stream().allMatch(Machine::hasAnswered));
		this.world.machines()
			.forEach((machine) -> await("nothing is pending at " + machine, machine::hasNothingPending));
	}

	/** Checks that any majority continues to answer. */
	private void loseEachMinority() {
		List<NodeId> order = new ArrayList<>(this.world.members());
		int minority = (order.size() - 1) / 2;
		for (int first = 0; first < order.size(); first++) {
			Collections.rotate(order, 1);
			List<Machine<S>> away = order.stream().limit(minority).<Machine<S>>map(this.world::machine).toList();
			away.forEach(Machine::kill);
			await("the cluster answers without " + away, () -> answer(order.subList(minority, order.size())));
			away.forEach(Machine::start);
		}
		await("the cluster answers again at each of its members", () -> answer(order));
	}

	private boolean answer(List<NodeId> members) {
		return members.stream().allMatch((member) -> {
			this.lacking = ", but not node " + member.value();
			try {
				Client.get(this.world.machine(member).ask((server) -> server.textLog().log().readBarrier()));
				Client.get(this.world.machine(member).ask((server) -> server.state().read((state) -> true)));
				return this.world.release() < Timepiece.FIRST_RELEASE || isTimeRight(member);
			}
			catch (ExecutionException | TimeoutException ex) {
				this.lacking += ", " + ex;
				return false;
			}
		});
	}

	private boolean isTimeRight(NodeId member) throws ExecutionException, TimeoutException {
		String request = "time at " + this.processor.now();
		this.histories.notAnswered(this.processor.now(), new RegisterModel.Write(request));
		Instant time = Client
			.get(this.world.machine(member).ask((server) -> server.timepiece().tick(request, Timepiece.Bell.LOW)))
			.time();
		this.lacking += ", where it is %s and not %s".formatted(time, Instant.now());
		return Duration.between(time, Instant.now()).abs().compareTo(SLOW_CLOCK) < 0;
	}

	private boolean isLockFree() {
		try {
			return Client
				.get(this.world.member(0).ask((server) -> server.locks().tryLock(LockUser.LOCK, Duration.ofSeconds(1))))
				.isPresent();
		}
		catch (ExecutionException | TimeoutException ex) {
			return false;
		}
	}

	private boolean areEventsDealtWith() {
		Publishing<S, ?> publishing = this.world.application().publishing();
		return publishing == null || this.world.members().stream().map(this.world::machine).allMatch((machine) -> {
			try {
				return Client.get(machine
					.ask((server) -> server.state().read((state) -> publishing.isDone(state, machine.table()))));
			}
			catch (ExecutionException | TimeoutException ex) {
				return false;
			}
		});
	}

	private boolean isSame() {
		Set<Object> held = new HashSet<>();
		for (NodeId member : this.world.members()) {
			try {
				held.add(List.of(Client.get(this.world.machine(member).ask((server) -> server.state().digest())),
						journalOf(member).stored()));
			}
			catch (ExecutionException | TimeoutException ex) {
				return false;
			}
		}
		return held.size() == 1;
	}

	private boolean isHealthy() {
		return this.world.members().stream().allMatch((member) -> {
			try {
				List<HealthReason> reasons = Client.get(this.world.machine(member)
					.ask((server) -> CompletableFuture.completedFuture(server.reasonsAgainst())));
				this.lacking = ", but node %s reports %s".formatted(member.value(), reasons);
				return reasons.isEmpty();
			}
			catch (ExecutionException | TimeoutException ex) {
				this.lacking = ", but not node %s, %s".formatted(member.value(), ex);
				return false;
			}
		});
	}

	private boolean isFollowed() {
		return this.world.members().stream().map(this::journalOf).allMatch(TextLog::isFollowed);
	}

	private TextLog journalOf(NodeId member) {
		return Objects.requireNonNull(this.world.machine(member).server()).textLog();
	}

}
