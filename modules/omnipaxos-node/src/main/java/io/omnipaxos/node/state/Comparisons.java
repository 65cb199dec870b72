package io.omnipaxos.node.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.StateEntry.Comparison;
import io.omnipaxos.node.state.StateEntry.Holding;
import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether all nodes have the same state. While commands are applied, the leader
 * regularly adds a question to the log. Each node answers, through the log, with a digest
 * of its state at that index, so that each node sees which ones differ. For the state's
 * thread.
 */
final class Comparisons {

	private static final Logger logger = LoggerFactory.getLogger(Comparisons.class);

	/** Digests take at most this fraction of a node's time. */
	private static final int SHARE = 1000;

	/** A node that is further behind does not answer. */
	private static final long MAX_BEHIND = 10_000;

	private static final int MAX_QUESTIONS = 16;

	private static final long FIRST_PATIENCE_SECONDS = 5;

	private final DefaultReplicatedLog<byte[]> log;

	private final long pid;

	private final long version;

	private final Duration interval;

	private final Consumer<Divergence> listener;

	private final ReplayCheck replay;

	private final AtomicBoolean scheduled = new AtomicBoolean();

	/** The latest questions, by their indexes. */
	private final TreeMap<Long, Question> questions = new TreeMap<>();

	/** Number of applied commands of each type. */
	private final Map<String, AtomicLong> applied = new HashMap<>();

	/** The same at the last index at which all states were equal. */
	private Map<String, Long> appliedWhenEqual = Map.of();

	/** The digests of this node, for any thread. */
	private final Map<Long, Long> own = new ConcurrentHashMap<>();

	/** Length of the log at the start. Earlier entries were compared before. */
	private long begin = -1;

	private long lastEqual = -1;

	private volatile Duration cost = Duration.ZERO;

	private SortedSet<Long> told = new TreeSet<>();

	private volatile @Nullable Divergence current;

	/** Whether commands were applied since the last question. */
	private volatile boolean wanted;

	/** The latest question of this node, done once it is in the log. */
	private volatile CompletableFuture<?> question = CompletableFuture.completedFuture(null);

	/** Completes once it is known whether this node has the state of the majority. */
	private final CompletableFuture<Void> first = new CompletableFuture<>();

	Comparisons(DefaultReplicatedLog<byte[]> log, long pid, long version, Duration interval,
			Consumer<Divergence> listener) {
		this.log = log;
		this.pid = pid;
		this.version = version;
		this.interval = interval;
		this.listener = listener;
		this.replay = new ReplayCheck(log.name(), version);
	}

	/** The first entry has arrived, and with it the stored log. */
	void begin() {
		if (this.begin < 0) {
			this.begin = this.log.indexes().decided();
		}
	}

	/**
	 * Waits until this node was compared once, because it may have differed before the
	 * start. Gives up after some time, because other nodes may not be running, or have
	 * other code. Must not be called by the state's thread.
	 */
	void awaitFirst() {
		if (this.first.isDone() || others() == 0) {
			return;
		}
		this.log.append(StateEntryCodec.encode(new Comparison()));
		this.first.completeOnTimeout(null, FIRST_PATIENCE_SECONDS, TimeUnit.SECONDS).join();
	}

	/** Returns whether this node is known to have the state of the majority. */
	boolean isAgreedOn() {
		return this.current == null && (this.first.isDone() || others() == 0);
	}

	/** Returns the number of other voters, or of other instances on a shared storage. */
	private int others() {
		return Participants.of(this.log).others().size();
	}

	/** There will be no more answers. */
	void end() {
		this.wanted = false;
		this.first.complete(null);
	}

	/** Returns how this node differs from the majority, or {@code null}. */
	@Nullable Divergence current() {
		return this.current;
	}

	/**
	 * Returns the peers whose state agrees with that of the majority, to copy it from
	 * them. Connected peers come first.
	 */
	List<NodeId> reliablePeers() {
		Divergence divergence = this.current;
		return this.log.status()
			.peers()
			.stream()
			.sorted(Comparator.comparing(ReplicaStatus.PeerStatus::connected).reversed())
			.map(ReplicaStatus.PeerStatus::pid)
			.filter((peer) -> divergence == null || !divergence.differing().contains(peer.value()))
			.toList();
	}

	/** This node has another state now, which was not compared yet. */
	void begunAnew() {
		this.own.clear();
		this.questions.clear();
		this.told = new TreeSet<>();
		this.current = null;
	}

	/** A command was applied, so the states have to be compared. */
	void applied(String command) {
		this.applied.computeIfAbsent(command, (first) -> new AtomicLong()).incrementAndGet();
		if (!this.wanted) {
			this.wanted = true;
		}
		schedule();
	}

	private void schedule() {
		if (!this.scheduled.get() && this.scheduled.compareAndSet(false, true)) {
			long rest = Math.max(this.interval.toNanos(), this.cost.multipliedBy(SHARE).toNanos());
			CompletableFuture.delayedExecutor(rest, TimeUnit.NANOSECONDS, Runnable::run).execute(this::ask);
		}
	}

	/**
	 * Called on every node, but only the leader asks. Repeated until the question is in
	 * the log, because the leader may have changed.
	 */
	private void ask() {
		this.scheduled.set(false);
		if (this.wanted) {
			if (this.log.isLeader() && this.question.isDone()) {
				this.question = this.log.append(StateEntryCodec.encode(new Comparison()));
			}
			schedule();
		}
	}

	/** Handles an entry if it belongs to this class. */
	void take(long index, StateEntry entry, Supplier<OptionalLong> digest) {
		if (entry instanceof Comparison) {
			this.wanted = false;
			asked(index, digest);
		}
		else if (entry instanceof Holding holding) {
			this.replay.answered(holding);
			answered(holding);
		}
	}

	/** Answers a question, unless it is an old one. */
	private void asked(long index, Supplier<OptionalLong> digest) {
		settle();
		if (index < this.begin || this.log.indexes().decided() - index > MAX_BEHIND) {
			if (StateSnapshots.lacksCopy(this.log)) {
				this.replay.asked(index, digest);
			}
			return;
		}
		long start = System.nanoTime();
		OptionalLong held = digest.get();
		if (held.isEmpty()) {
			// There will never be a comparison.
			this.first.complete(null);
			return;
		}
		this.cost = Duration.ofNanos(System.nanoTime() - start);
		this.own.put(index, held.getAsLong());
		Map<String, Long> counts = new TreeMap<>();
		this.applied.forEach((command, count) -> counts.put(command, count.get()));
		this.questions.put(index, new Question(counts, new HashMap<>()));
		if (this.questions.size() > MAX_QUESTIONS) {
			this.own.remove(this.questions.pollFirstEntry().getKey());
		}
		this.log.append(StateEntryCodec.encode(new Holding(index, this.pid, this.version, held.getAsLong())));
	}

	/** Takes an answer. */
	private void answered(Holding holding) {
		Question question = this.questions.get(holding.index());
		if (question != null) {
			question.answers().put(holding.pid(), holding);
			judge(holding.index(), question, false);
		}
	}

	/**
	 * Returns whether a rebuilt state of this node equals the original one at an index,
	 * as far as that is known. May be called by any thread.
	 */
	boolean isAsItWas(long index, Supplier<OptionalLong> digest) {
		Long held = this.own.get(index);
		return held == null || held == digest.get().orElse(held);
	}

	/** There was enough time to answer earlier questions. */
	private void settle() {
		Map.Entry<Long, Question> last = this.questions.lastEntry();
		if (last != null) {
			judge(last.getKey(), last.getValue(), true);
		}
	}

	/**
	 * Compares the digests of nodes with the same code as this one.
	 * @param late whether to stop waiting for other nodes
	 */
	private void judge(long index, Question question, boolean late) {
		Map<Long, Holding> answers = question.answers();
		Map<Long, SortedSet<Long>> holders = new HashMap<>();
		answers.values()
			.stream()
			.filter((answer) -> answer.version() == this.version)
			.forEach((answer) -> holders.computeIfAbsent(answer.digest(), (digest) -> new TreeSet<>())
				.add(answer.pid()));
		int nodes = Participants.of(this.log).count(answers.size());
		SortedSet<Long> majority = holders.values()
			.stream()
			.filter((same) -> same.size() > nodes / 2)
			.findFirst()
			.orElse(new TreeSet<>());
		SortedSet<Long> differing = new TreeSet<>();
		holders.values().stream().filter((same) -> same != majority).forEach(differing::addAll);
		if (holders.size() == 1 && answers.size() >= nodes) {
			this.lastEqual = index;
			this.appliedWhenEqual = question.applied();
			this.told = new TreeSet<>();
			this.current = null;
		}
		else if (holders.size() > 1 && (!majority.isEmpty() || late || answers.size() >= nodes)
				&& !differing.equals(this.told)) {
			this.told = differing;
			tell(index, differing, !majority.isEmpty(), question.applied());
		}
		if (!majority.isEmpty() && answers.containsKey(this.pid)) {
			this.first.complete(null);
		}
	}

	private void tell(long index, SortedSet<Long> differing, boolean majority, Map<String, Long> appliedThere) {
		boolean here = differing.contains(this.pid);
		Divergence divergence = new Divergence(this.log.name(), index, this.lastEqual, differing, here,
				since(appliedThere));
		this.current = (here && majority) ? divergence : null;
		logger.error("State {}: {} at index {}, although the same commands were applied with the same code."
				+ " They were equal at {}; applied since: {}. One of these commands is not deterministic: it"
				+ " may use a clock, random numbers, the order of a HashSet, or another service. The only other cause"
				+ " is a node that was started from an older copy of its storage: keep all storages then",
				this.log.name(),
				majority ? "nodes %s differ from the others".formatted(differing)
						: "nodes %s differ from each other".formatted(differing),
				index, (this.lastEqual >= 0) ? "index " + this.lastEqual : "no known index", divergence.commands());
		try {
			this.listener.accept(divergence);
		}
		catch (RuntimeException ex) {
			logger.error("A listener of {} has failed", divergence, LogLines.escape(ex));
		}
	}

	/**
	 * Does not include digests, because readers of the messages may not be allowed to see
	 * them.
	 */
	private List<String> since(Map<String, Long> appliedThere) {
		List<String> commands = new ArrayList<>();
		appliedThere.forEach((command, count) -> {
			long more = count - this.appliedWhenEqual.getOrDefault(command, 0L);
			if (more > 0) {
				commands.add("%s (%s)".formatted(command, more));
			}
		});
		return commands;
	}

	/**
	 * A question for the digests of all nodes.
	 *
	 * @param applied number of commands of each type that this node had applied
	 * @param answers digests of the nodes
	 */
	private record Question(Map<String, Long> applied, Map<Long, Holding> answers) {
	}

}
