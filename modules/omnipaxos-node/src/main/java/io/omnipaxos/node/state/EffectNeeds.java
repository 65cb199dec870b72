package io.omnipaxos.node.state;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateEntry.Need;
import io.omnipaxos.support.internal.threads.DaemonThread;

/**
 * Records in the log which events the effects of this node need, if the state does not
 * know that yet. This happens as soon as the state has applied the entries that the log
 * had when this node started, also those that this node lacked then. In a new log, it
 * follows the first command, because commands count from index 0. The events of that
 * command are included.
 * <p>
 * For the state's thread, unless noted otherwise.
 */
final class EffectNeeds {

	private static final long RETRY_MILLIS = 100;

	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private final LiveState<?> state;

	private final DefaultReplicatedLog<byte[]> log;

	private final Callers callers;

	private final ClusterClock clock;

	private final PeerExchange exchange;

	private final String topic;

	/** Whether the next command of this node may be the first one of the log. */
	private volatile boolean first;

	/** The names of the event types, by the names of the effects. */
	private final Map<String, Set<String>> effects = new ConcurrentHashMap<>();

	private volatile boolean said = true;

	/** Length of the log when this node started, or -1 before it is known. */
	private long begin = -1;

	/** Time of the start, by a monotonic clock. */
	private long started;

	/** Whether further commands may be older than the start of this node. */
	private boolean behind;

	/** Whether this node has asked the others how long the log is. */
	private boolean asked;

	EffectNeeds(LiveState<?> state, DefaultReplicatedLog<byte[]> log, Callers callers, ClusterClock clock,
			PeerExchange exchange) {
		this.state = state;
		this.log = log;
		this.callers = callers;
		this.clock = clock;
		this.exchange = exchange;
		// A log's name may be longer than a topic.
		this.topic = "effect/" + Integer.toHexString(log.name().hashCode());
		exchange.answer(this.topic, (from, question) -> CompletableFuture
			.completedFuture(new byte[] { (byte) (has(new String(question, StandardCharsets.UTF_8)) ? 1 : 0) }));
	}

	/** Adds an effect. May be called by any thread. */
	void add(String effect, Set<String> types) {
		if (!types.equals(this.effects.put(effect, types))) {
			this.said = false;
		}
	}

	/** Returns whether this node has an effect. May be called by any thread. */
	boolean has(String effect) {
		return this.effects.containsKey(effect);
	}

	private CompletableFuture<Boolean> has(NodeId other, String effect) {
		byte[] question = effect.getBytes(StandardCharsets.UTF_8);
		return this.log.participants()
			.hasEffect(other, effect)
			.map(CompletableFuture::completedFuture)
			.orElseGet(() -> this.exchange.ask(other, this.topic, question, PATIENCE).thenApply((is) -> is[0] != 0));
	}

	/** Returns a view of the names of this node's effects, for any thread. */
	Set<String> names() {
		return this.effects.keySet();
	}

	/**
	 * Asks the other nodes whether they have an effect.
	 * @return future that completes if none has it. Fails if one has it, or does not
	 * answer
	 */
	CompletableFuture<Void> awaitGone(String effect) {
		Set<Long> having = new ConcurrentSkipListSet<>();
		Set<Long> silent = new ConcurrentSkipListSet<>();
		List<CompletableFuture<Void>> answers = this.log.participants()
			.others()
			.stream()
			.map((other) -> has(other, effect).handle((has, failure) -> {
				if (failure != null) {
					silent.add(other.value());
				}
				else if (has) {
					having.add(other.value());
				}
				return (Void) null;
			}))
			.toList();
		return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).thenRun(() -> {
			if (!having.isEmpty()) {
				throw new IllegalArgumentException(
						"Nodes %s have the effect %s. Send 'forget' once no node has it".formatted(having, effect));
			}
			if (!silent.isEmpty()) {
				throw new StateUnavailableException(
						("Nodes %s have not answered whether they have the effect %s. Start them first, or"
								+ " remove them from the cluster")
							.formatted(silent, effect),
						null);
			}
		});
	}

	/**
	 * This node will send its first command now, and the log has so many entries. May be
	 * called by any thread.
	 */
	void begins(long length) {
		this.first = length == 0;
	}

	/** This node has sent a command. May be called by any thread. */
	void sent() {
		if (this.first) {
			this.first = false;
			this.said = true;
			this.effects.forEach((effect, types) -> say(new Need(this.callers.origin(), effect, 0, types)));
		}
	}

	/**
	 * The state will receive the entries of the log now. Called before its thread starts.
	 */
	void begin() {
		if (this.begin < 0 && this.log.participants().lengthAtStart().isEmpty()) {
			this.begin = Math.max(this.log.indexes().decided(), 0);
			this.started = this.clock.running();
			this.behind = true;
		}
	}

	/**
	 * The state has applied a command. A node ignores commands that are older than
	 * itself, as far as clocks can tell. Otherwise, a new effect would be called for all
	 * events that the node has missed. A read barrier can't replace the clocks: its index
	 * may be after events that were published since the start.
	 */
	void taken(StateMachine<?> machine) {
		if (this.behind) {
			long age = this.clock.millis() - machine.time() - ClusterClock.TOLERANCE.toMillis();
			this.behind = age > this.clock.running() - this.started;
			this.begin = this.behind ? Math.max(this.begin, machine.next()) : this.begin;
		}
	}

	/**
	 * The state was restored from a snapshot, which does not contain the age of its
	 * events.
	 */
	void restored(StateMachine<?> machine) {
		if (this.behind) {
			this.begin = Math.max(this.begin, machine.next());
			taken(machine);
		}
	}

	/** Records the needs once the state has applied the initial entries. */
	void check(StateMachine<?> machine) {
		// A shared storage tells the length, so the age of commands is not needed.
		if (this.begin < 0 && machine.next() > 0) {
			this.begin = this.log.participants().lengthAtStart().orElse(-1);
		}
		if (this.said || this.begin < 0 || machine.next() < this.begin) {
			return;
		}
		if (this.behind) {
			catchUp(machine);
			return;
		}
		this.said = true;
		long from = Math.max(this.begin,
				this.log.room().isNearlyFull() ? machine.events().commonInFullHeap() : machine.events().common());
		this.effects.forEach((effect, types) -> {
			if (!machine.open().isNeeded(effect, types)) {
				say(new Need(this.callers.origin(), effect, from, types));
			}
		});
	}

	/**
	 * A new effect must not wait for a recent command, as this node may stop before. If
	 * the barrier fails, it does wait for one.
	 */
	private void catchUp(StateMachine<?> machine) {
		if (this.asked || machine.next() == 0
				|| this.effects.entrySet()
					.stream()
					.allMatch((effect) -> machine.open().isNeeded(effect.getKey(), effect.getValue()))) {
			return;
		}
		this.asked = true;
		this.state.now((current) -> {
			this.behind = false;
			check(current);
			return true;
		});
	}

	private void say(Need need) {
		this.log.append(StateEntryCodec.encode(need)).whenComplete((where, refusal) -> {
			if (refusal != null) {
				this.said = false;
				DaemonThread.after(RETRY_MILLIS, TimeUnit.MILLISECONDS).execute(() -> this.state.at(0, (machine) -> {
					check(machine);
					return true;
				}));
			}
		});
	}

}
