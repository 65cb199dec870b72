package io.omnipaxos.node.state;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Predicate;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateEntry.Cancel;
import io.omnipaxos.node.state.StateEntry.Closed;
import io.omnipaxos.node.state.StateEntry.KeepAnswers;
import io.omnipaxos.node.state.StateEntry.Later;
import io.omnipaxos.node.state.StateEntry.Need;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.TimeReset;
import io.omnipaxos.node.state.StateStatus.Condition;
import io.omnipaxos.objects.internal.shape.Surrogates;
import org.jspecify.annotations.Nullable;

/**
 * Appends the requests of callers to the log, in the order of their calls. Each command
 * contains the time, so the first ones wait until it is known whether this node's clock
 * is right. Thread-safe.
 *
 * @param <S> type of the state
 */
final class Submissions<S> {

	private static final int MAX_REQUEST_ID = 200;

	private final LiveState<S> state;

	private final CommandTypes<S> types;

	private final DefaultReplicatedLog<byte[]> log;

	private final Callers callers;

	private final ClusterClock clock;

	private final EffectNeeds needs;

	/** Requests that wait for the time, and their lock. */
	private final Queue<Runnable> held = new ArrayDeque<>();

	private boolean comparing;

	private volatile boolean timeKnown;

	Submissions(LiveState<S> state, CommandTypes<S> types, DefaultReplicatedLog<byte[]> log, Callers callers,
			ClusterClock clock, EffectNeeds needs) {
		this.state = state;
		this.types = types;
		this.log = log;
		this.callers = callers;
		this.clock = clock;
		this.needs = needs;
	}

	<R extends @Nullable Object> CompletableFuture<R> submit(Command<? super S, R> command,
			@Nullable String requestId) {
		if (requestId != null && (requestId.isEmpty() || requestId.length() > MAX_REQUEST_ID)) {
			throw new IllegalArgumentException("A request id has 1 to %s characters, and this one has %s"
				.formatted(MAX_REQUEST_ID, requestId.length()));
		}
		checkStorable(requestId);
		CommandType<S> type = this.types.of(command);
		IntFunction<byte[]> content = contentOf(type, command);
		Entry entry = (origin, time) -> StateEntryCodec.submission(origin, time, requestId, type.name(), content);
		if (requestId != null && lacksRoomFor(requestId)) {
			return submit(type, entry,
					new OverloadedException(
							"The heap has no room for more request IDs of %s. Keep fewer of them, with keepAnswers. %s"
								.formatted(this.log.name(), this.log.room().describe())));
		}
		return submitUnlessFull(type,
				(machine) -> machine.addsPending(type)
						&& (requestId == null || machine.look((same) -> same.answers().request(requestId) == null)),
				entry);
	}

	/**
	 * An ID can't be dropped instead, because it decides whether a command is applied.
	 * The command may remove data, so it is only refused if the IDs themselves fill the
	 * room.
	 */
	private boolean lacksRoomFor(String requestId) {
		Room room = this.log.room();
		return room.isFull() && !this.log.name().startsWith("omnipaxos.")
				&& this.state.machine()
					.look((machine) -> machine.answers().areGrowing() && machine.answers().request(requestId) == null
							&& machine.answers().heapBytes() - machine.answers().lengthOfLong() > room.limit() / 4);
	}

	/**
	 * Returns what writes a command behind so many bytes: as it is now, also if it has to
	 * wait for the time.
	 */
	private IntFunction<byte[]> contentOf(CommandType<S> type, Command<? super S, ?> command) {
		if (this.timeKnown) {
			return (head) -> type.encode(command, head);
		}
		byte[] content = type.encode(command);
		return (head) -> StateEntryCodec.behind(head, content);
	}

	CompletableFuture<Void> submitLater(@Nullable String name, Instant time, Command<? super S, ?> command) {
		if (name != null) {
			Schedule.checkName(name);
		}
		checkStorable(name);
		CommandType<S> type = this.types.of(command);
		byte[] content = type.encode(command);
		long due = Schedule.dueAt(time);
		return submitUnlessFull(null, (machine) -> name == null || !machine.look((same) -> same.schedules().has(name)),
				(origin, now) -> StateEntryCodec.encode(new Later(origin, now, due, name, type.name(), content)));
	}

	CompletableFuture<Void> cancelLater(String name) {
		Schedule.checkName(name);
		checkStorable(name);
		return submit(null, (origin, time) -> StateEntryCodec.encode(new Cancel(origin, name)));
	}

	/**
	 * UTF-8 has question marks for halves of surrogate pairs, so two ids could be equal.
	 */
	private static void checkStorable(@Nullable String id) {
		if (id != null && !Surrogates.arePaired(id)) {
			throw new IllegalArgumentException(
					"'%s' contains half of a surrogate pair, as remains where a text was cut within an emoji"
						.formatted(id));
		}
	}

	/**
	 * Closes an event, even if commands are refused, because that makes room for others.
	 */
	CompletableFuture<?> close(String effect, Scheduled.Id event, @Nullable Command<? super S, ?> command) {
		CommandType<S> type = (command != null) ? this.types.of(command) : null;
		byte[] content = (type != null && command != null) ? type.encode(command) : new byte[0];
		return submit(type, (origin, time) -> StateEntryCodec
			.encode(new Closed(origin, time, effect, event, (type != null) ? type.name() : null, content)));
	}

	CompletableFuture<Void> forget(String effect) {
		return submit(null, (origin, time) -> StateEntryCodec.encode(new Need(origin, effect, 0, Set.of())));
	}

	CompletableFuture<Void> keepAnswers(int requests) {
		if (requests < 0) {
			throw new IllegalArgumentException("Can't keep the results of %s requests".formatted(requests));
		}
		return submit(null, (origin, time) -> StateEntryCodec.encode(new KeepAnswers(origin, requests)));
	}

	CompletableFuture<Void> resetTime() {
		Call<Void> call = this.callers.call(this.callers.next(), null, 0);
		if (!call.isDone()) {
			this.clock.ofMajority().thenRun(() -> resetTime(call));
		}
		return call;
	}

	private void resetTime(Call<Void> call) {
		if (this.clock.hasMajority()) {
			append(call, write((origin, time) -> StateEntryCodec.encode(new TimeReset(origin, time)),
					this.callers.origin(call.number())));
		}
		else {
			this.callers.refuse(call, new StateUnavailableException(
					"The clocks of most nodes are not known. Nodes %s don't answer: start enough of them, and try again"
						.formatted(this.clock.silentPeers().stream().map(NodeId::value).toList()),
					null));
		}
	}

	/**
	 * Submits an entry, unless there is no room for further timers and open events. The
	 * library's own states refuse earlier, and need their timers to finish their work.
	 * @param adds tells whether the entry is likely to add any
	 */
	private <R extends @Nullable Object> Call<R> submitUnlessFull(@Nullable CommandType<S> type,
			Predicate<StateMachine<S>> adds, Entry entry) {
		StateMachine<S> machine = this.state.machine();
		if (machine.open().isFull()) {
			return submit(type, entry, new OverloadedException(String.valueOf(machine.open().problem())));
		}
		Room room = Room.of(this.log);
		if (room.refuses(machine.pendingBytes()) && !this.log.name().startsWith("omnipaxos.") && adds.test(machine)) {
			return submit(type, entry, new OverloadedException(
					"The heap has no room for more timers or open events of %s, until others are done or cancelled. %s"
						.formatted(this.log.name(), room.describe())));
		}
		return submit(type, entry);
	}

	private <R extends @Nullable Object> Call<R> submit(@Nullable CommandType<S> type, Entry entry) {
		return submit(type, entry, null);
	}

	private <R extends @Nullable Object> Call<R> submit(@Nullable CommandType<S> type, Entry entry,
			@Nullable RuntimeException full) {
		boolean timely = this.timeKnown;
		Origin origin = this.callers.next();
		Payload written = write(entry, origin);
		Call<R> call = this.callers.call(origin, type, written.size());
		if (call.isDone()) {
			return call;
		}
		// Before it waits for the time, which other nodes tell.
		RuntimeException refusal = (full != null) ? full : this.log.refusal();
		if (refusal != null) {
			this.callers.refuse(call, refusal);
		}
		else if (timely || this.log.replica() == null) {
			send(call, written);
		}
		else {
			sendTimely(call, entry);
		}
		return call;
	}

	/** Writes an entry, or throws if it is too long for the log. */
	private Payload write(Entry entry, Origin origin) {
		return this.log.encode(entry.write(origin, this.clock.millis()));
	}

	/** Sends an entry once the time is known. */
	private void sendTimely(Call<?> call, Entry entry) {
		Runnable sending = () -> {
			try {
				send(call, write(entry, this.callers.origin(call.number())));
			}
			// It may have been as long as can be, and the time takes more than before.
			catch (IllegalArgumentException ex) {
				this.callers.refuse(call, ex);
			}
		};
		synchronized (this.held) {
			if (!this.timeKnown) {
				this.held.add(sending);
				compare();
				return;
			}
		}
		sending.run();
	}

	private void compare() {
		if (this.comparing) {
			return;
		}
		this.comparing = true;
		// Without a quorum, no other clock may answer, and nothing is decided.
		this.log.readBarrier().thenCompose((index) -> {
			this.needs.begins(index);
			return this.clock.ofMajority();
		})
			// If a node does not answer, the log has the necessary information.
			.thenCompose((compared) -> (this.clock.isAlone() || !this.clock.silentPeers().isEmpty())
					? this.state.caughtUp() : CompletableFuture.completedFuture(null))
			.whenComplete((compared, failure) -> release(failure == null));
	}

	/**
	 * Sends them one after the other, and without the lock, because a callback may do
	 * anything.
	 * @param compared whether the time is known now; otherwise they are refused, and the
	 * next command starts another comparison of the clocks
	 */
	private void release(boolean compared) {
		for (Runnable next = nextHeld(compared); next != null; next = nextHeld(compared)) {
			next.run();
		}
	}

	private @Nullable Runnable nextHeld(boolean compared) {
		synchronized (this.held) {
			this.timeKnown = compared && this.held.isEmpty();
			this.comparing = !this.held.isEmpty();
			return this.held.poll();
		}
	}

	private void send(Call<?> call, Payload entry) {
		String doubt = this.clock.doubt(this.state.time());
		if (doubt != null) {
			this.callers.refuse(call, new StateUnavailableException(Condition.FAILED, doubt, null));
		}
		else {
			append(call, entry);
		}
	}

	private void append(Call<?> call, Payload entry) {
		// Done first, because a state with a problem gives up the commands that were
		// sent.
		call.send();
		Trouble reason = this.state.trouble();
		if (reason != null) {
			this.callers.refuse(call, reason.refusal());
			return;
		}
		this.log.append(entry, call);
		this.needs.sent();
	}

	/** Writes what goes into the log. */
	private interface Entry {

		byte[] write(Origin origin, long time);

	}

}
