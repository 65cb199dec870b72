package io.omnipaxos.node.state;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.internal.server.ClockAnswer;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns the time for a submitted command: that of this node's clock, if it agrees with
 * the others. Commands never get an earlier time than previous ones, so a single clock
 * that is ahead would otherwise stop the time.
 * <p>
 * The median clock counts as right, and the earlier one of two. A clock that has jumped
 * since the others last reported theirs is ignored until they do so again. Thread-safe.
 */
final class ClusterClock {

	private static final Logger logger = LoggerFactory.getLogger(ClusterClock.class);

	static final InstantSource SYSTEM = new MachineClock() {

		@Override
		public Instant instant() {
			return Instant.now();
		}

		@Override
		public long millis() {
			return System.currentTimeMillis();
		}

		@Override
		public long running() {
			return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
		}

	};

	/** Correct clocks differ by less. */
	static final Duration PRECISION = Duration.ofSeconds(1);

	/** Maximum deviation of a clock. */
	static final Duration TOLERANCE = Duration.ofMinutes(1);

	/**
	 * Maximum time without a command if no other node confirms the clock. A node may have
	 * been off for months.
	 */
	static final Duration LONGEST_REST = Duration.ofDays(365);

	private static final String WAY_OUT = "reset the time of the state: Replicated.resetTime(), or {\"operation\": \"reset-time\"}";

	private static final Duration PERIOD = Duration.ofSeconds(10);

	private static final Duration RETRY = Duration.ofMillis(50);

	/** How long to wait for further peers once one has reported its clock. */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private final NodeId self;

	private final InstantSource own;

	private final PeerExchange exchange;

	private final Supplier<List<NodeId>> peers;

	/**
	 * Whether the only peer is a shared storage, whose clock counts for all instances.
	 */
	private final boolean shared;

	private final Map<NodeId, Told> others = new ConcurrentHashMap<>();

	private volatile Set<NodeId> told = Set.of();

	/** Whether all peers have reported their clocks. */
	private volatile boolean allTold;

	/**
	 * By how much this node's clock may be ahead of {@link #running} and agree with all
	 * others.
	 */
	private volatile long leastAhead = Long.MIN_VALUE;

	private volatile long mostAhead = Long.MAX_VALUE;

	/** How far the clock of a shared storage is ahead of {@link #running}, once known. */
	private volatile @Nullable Long storageAhead;

	private volatile long askedAt;

	/**
	 * Creates the clock of a node.
	 * @param self the node
	 * @param own its own clock; if it is not a {@link MachineClock}, it also measures
	 * durations
	 * @param exchange exchange with the peers
	 * @param peers returns the other nodes
	 * @param shared whether the only peer is a shared storage
	 */
	ClusterClock(NodeId self, InstantSource own, PeerExchange exchange, Supplier<List<NodeId>> peers, boolean shared) {
		this.shared = shared;
		this.self = self;
		this.own = own;
		this.exchange = exchange;
		this.peers = peers;
		this.askedAt = running() - PERIOD.toMillis();
		exchange.answer(ClockAnswer.TOPIC,
				(from, question) -> CompletableFuture.completedFuture(ClockAnswer.of(own.millis())));
	}

	/** Returns milliseconds that pass evenly, even if an operator sets the clock. */
	long running() {
		return (this.own instanceof MachineClock machine) ? machine.running() : this.own.millis();
	}

	/**
	 * Returns how many milliseconds a thread may sleep while it waits for a time, because
	 * the machine may be suspended, and tests control the time.
	 */
	long longestSleep() {
		return (this.own == SYSTEM) ? 10_000 : 10;
	}

	/**
	 * Completes once the clocks of a majority are known, or the others do not answer.
	 * Without any answer, a wrong clock would set the time, so a busy peer gets longer.
	 */
	CompletableFuture<Void> ofMajority() {
		survey();
		CompletableFuture<Void> compared = new CompletableFuture<>();
		compareSince(running(), compared);
		return compared;
	}

	/** Returns whether the clocks of a majority are known. */
	boolean hasMajority() {
		return this.others.size() >= (this.peers.get().size() + 1) / 2;
	}

	private void compareSince(long begin, CompletableFuture<Void> compared) {
		if (hasMajority() || running() - begin > (isAlone() ? PERIOD : PATIENCE).toMillis()) {
			compared.complete(null);
			return;
		}
		ask();
		DaemonThread.after(RETRY.toMillis(), TimeUnit.MILLISECONDS).execute(() -> compareSince(begin, compared));
	}

	/** Compares the clocks again if the last comparison is too old. */
	void refresh() {
		if (running() - this.askedAt > (this.allTold ? PERIOD : PATIENCE).toMillis()) {
			ask();
		}
	}

	/** Sums up the answers: once for many commands, as each asks what came of it. */
	private synchronized void survey() {
		this.allTold = silentPeers().isEmpty();
		LongSummaryStatistics ahead = this.others.values().stream().mapToLong(Told::ahead).summaryStatistics();
		boolean alone = ahead.getCount() == 0;
		this.storageAhead = (this.shared && !alone && this.own instanceof MachineClock) ? ahead.getMin() : null;
		this.leastAhead = alone ? Long.MIN_VALUE : ahead.getMax() - TOLERANCE.toMillis();
		this.mostAhead = alone ? Long.MAX_VALUE : ahead.getMin() + TOLERANCE.toMillis();
	}

	private void ask() {
		long asked = running();
		this.askedAt = asked;
		List<NodeId> present = this.peers.get();
		this.others.keySet().retainAll(present);
		survey();
		for (NodeId peer : present) {
			this.exchange.ask(peer, ClockAnswer.TOPIC, new byte[0], PERIOD).thenAccept((answer) -> {
				long now = running();
				// A test may have moved the time meanwhile.
				if (now >= asked && now - asked <= PERIOD.toMillis()) {
					this.others.put(peer,
							new Told(ByteBuffer.wrap(answer).getLong() - (asked + now) / 2, this.own.millis() - now));
					survey();
					tell();
				}
			});
		}
	}

	private void tell() {
		Map<NodeId, Long> off = clocksThatAreOff();
		if (!off.keySet().equals(this.told)) {
			this.told = Set.copyOf(off.keySet());
			if (!off.isEmpty()) {
				logger.warn("{}", describe(off));
			}
		}
	}

	/** Returns whether no other node has reported its clock. */
	boolean isAlone() {
		return this.others.isEmpty();
	}

	/** Returns the peers that have not reported their clocks. */
	List<NodeId> silentPeers() {
		return this.peers.get().stream().filter((peer) -> !this.others.containsKey(peer)).toList();
	}

	/** Returns the time, in milliseconds of the epoch. */
	long millis() {
		long now = this.own.millis();
		long ahead = now - running();
		return (ahead < this.leastAhead || ahead > this.mostAhead) ? agreed(now) : now + lag(ahead);
	}

	/**
	 * Returns what keeps this node's time from falling behind that of a shared storage by
	 * more than the {@link #PRECISION}. Other instances rely on that in
	 * {@link #earliest}.
	 */
	private long lag(long ahead) {
		Long storage = this.storageAhead;
		return (storage != null) ? Math.max(0, storage - PRECISION.toMillis() - ahead) : 0;
	}

	/** Returns a time that every node has reached, also one that can't be asked. */
	long earliest() {
		Long storage = this.storageAhead;
		return (storage != null) ? Math.min(millis(), running() + storage) - 2 * PRECISION.toMillis()
				: millis() - 2 * TOLERANCE.toMillis();
	}

	/**
	 * Returns the latest time of all clocks that are not ignored, which commands of other
	 * nodes may have received.
	 */
	long latest() {
		long now = millis();
		long running = running();
		long latest = now;
		for (Told other : this.others.values()) {
			long clock = running + other.ahead();
			latest = isOff(now, clock) ? latest : Math.max(latest, clock);
		}
		return latest;
	}

	private long agreed(long now) {
		long ahead = now - running();
		Map<NodeId, Long> clocks = clocks();
		boolean jumped = this.others.values().stream().anyMatch((other) -> isOff(other.ownAhead(), ahead));
		if (jumped || (this.shared && !isAlone())) {
			clocks.remove(this.self);
		}
		List<Long> all = clocks.values().stream().sorted().toList();
		long middle = all.get((all.size() - 1) / 2);
		if (!isOff(now, middle)) {
			return now;
		}
		// The machine may have been suspended, and its clock be right.
		if (running() - this.askedAt > RETRY.toMillis()) {
			ask();
		}
		return middle;
	}

	private Map<NodeId, Long> clocks() {
		long running = running();
		Map<NodeId, Long> clocks = new TreeMap<>();
		this.others.forEach((peer, other) -> clocks.put(peer, running + other.ahead()));
		clocks.put(this.self, this.own.millis());
		return clocks;
	}

	private static boolean isOff(long clock, long other) {
		return Math.abs(clock - other) > TOLERANCE.toMillis();
	}

	/** Returns the deviating clocks, and how far they are ahead. */
	private Map<NodeId, Long> clocksThatAreOff() {
		long right = millis();
		Map<NodeId, Long> clocks = clocks();
		clocks.values().removeIf((clock) -> !isOff(clock, right));
		clocks.replaceAll((node, clock) -> clock - right);
		return clocks;
	}

	/**
	 * Returns why this node does not know the time, or {@code null} if it does.
	 * @param last time of the latest command, or zero before the first
	 */
	@Nullable String doubt(long last) {
		return (last > 0 && isAlone() && this.own.millis() - last > LONGEST_REST.toMillis())
				? "This node's clock says %s, no other node confirms that, and the last command came at %s. If the clock is right, %s"
					.formatted(this.own.instant(), Instant.ofEpochMilli(last), WAY_OUT)
				: null;
	}

	/**
	 * Returns the problem of a clock or of the commands' time, or {@code null}.
	 * @param last time of the latest command
	 */
	@Nullable String problem(long last) {
		Map<NodeId, Long> off = clocksThatAreOff();
		if (!off.isEmpty()) {
			return describe(off);
		}
		long ahead = last - millis();
		return (ahead > TOLERANCE.toMillis())
				? ("The time of commands is %s ahead of the clocks, and stays the same until they reach it. To"
						+ " reset it, %s")
					.formatted(text(ahead), WAY_OUT)
				: null;
	}

	private static String describe(Map<NodeId, Long> off) {
		return off.entrySet()
			.stream()
			.map((clock) -> "node %s is %s %s".formatted(clock.getKey().value(), text(clock.getValue()),
					(clock.getValue() > 0) ? "ahead" : "behind"))
			.collect(Collectors.joining(", ", "These clocks are ignored until they are corrected: ", ""));
	}

	private static String text(long millis) {
		Duration duration = Duration.ofMillis(Math.abs(millis));
		return (duration.toDays() > 1) ? "%s days".formatted(duration.plusHours(12).toDays())
				: "%s minutes".formatted(duration.toMinutes());
	}

	/** A clock that may be set, of a machine that also has a monotonic one. */
	interface MachineClock extends InstantSource {

		/** Returns milliseconds of the monotonic clock. */
		long running();

	}

	/**
	 * The clock that a peer has reported.
	 *
	 * @param ahead how far it was ahead of {@link #running}
	 * @param ownAhead how far this node's clock was ahead at that time
	 */
	private record Told(long ahead, long ownAhead) {
	}

}
