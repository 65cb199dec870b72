package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.NodeReport.Presence;
import io.omnipaxos.node.internal.members.NodeReport.Standing;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks nodes for the state of their logs, and answers their questions. Thread-safe,
 * except for the questions.
 */
final class Survey {

	private static final String TOPIC = "members";

	private static final Duration PATIENCE = Duration.ofSeconds(1);

	/** Time between an answer and the next question. */
	private static final Duration PAUSE = Duration.ofMillis(50);

	private static final JsonMapper JSON = JsonMapper.shared();

	private final NodeId self;

	private final boolean canChange;

	private final String storageId;

	private final Map<String, Replica> replicas;

	private final LastChange lastChange;

	private final PeerExchange exchange;

	private final KnownLogs known;

	private final Map<NodeId, Asked> asked = new ConcurrentHashMap<>();

	/** The last answer of each node, however old. */
	private final Map<NodeId, Answer> heard = new ConcurrentHashMap<>();

	private Map<Long, String> introduced = Map.of();

	private volatile boolean invited;

	private volatile UnaryOperator<NodeReport> attendance = UnaryOperator.identity();

	private volatile Runnable whenOneStops = () -> {
	};

	/**
	 * Creates a survey, and begins to answer the other nodes.
	 * @param self node that this is
	 * @param canChange whether its transport can talk to other nodes while it runs
	 * @param storageId identity of its storage
	 * @param replicas its logs
	 * @param lastChange their last change of members
	 * @param known learns from questions and answers
	 * @param exchange asks the others
	 * @param transportPeers receives the nodes that others introduce
	 */
	Survey(NodeId self, boolean canChange, String storageId, Map<String, Replica> replicas, LastChange lastChange,
			KnownLogs known, PeerExchange exchange, TransportPeers transportPeers) {
		this.self = self;
		this.canChange = canChange;
		this.storageId = storageId;
		this.replicas = replicas;
		this.lastChange = lastChange;
		this.known = known;
		this.exchange = exchange;
		exchange.answer(TOPIC, (from, question) -> {
			Question asked = JSON.readValue(question, Question.class);
			asked.introduced().forEach((pid, address) -> transportPeers.heardOf(new NodeId(pid), address));
			if (asked.introduced().containsKey(self.value())) {
				this.invited = true;
			}
			known.learn(asked.known());
			NodeReport stopping = asked.stopping();
			if (stopping != null) {
				stops(from, stopping);
			}
			return CompletableFuture.completedFuture(JSON.writeValueAsBytes(report()));
		});
	}

	/**
	 * Says which nodes are there, from now on.
	 * @param attendance adds its {@link Presence} and {@link Standing} to its report
	 * @param stopping called whenever another node says that it is stopping
	 */
	void attend(UnaryOperator<NodeReport> attendance, Runnable stopping) {
		this.whenOneStops = stopping;
		this.attendance = attendance;
	}

	/** Earlier answers of this node are outdated. */
	private void stops(NodeId node, NodeReport report) {
		Asked before = this.asked.getOrDefault(node, Asked.NEVER);
		this.asked.put(node, before.answered(report, lengths(), System.nanoTime() + PAUSE.toNanos()));
		this.heard.put(node, new Answer(report, Map.of()));
		this.whenOneStops.run();
	}

	/**
	 * Returns the report of this node. A log that is starting counts as begun: otherwise
	 * another node could start it a second time.
	 */
	NodeReport report() {
		Map<String, LogReport> logs = new HashMap<>();
		this.replicas.forEach((name, replica) -> logs.put(name, LogReport.of(replica)));
		if (logs.values().stream().anyMatch(LogReport::untouched)) {
			this.lastChange.begins()
				.forEach((begun) -> logs.computeIfPresent(begun, (name, report) -> report.touched()));
		}
		return this.attendance.apply(new NodeReport(this.canChange, this.storageId, logs, null, null));
	}

	/**
	 * Introduces nodes to all nodes that are asked from now on.
	 * @param nodes these nodes, with their addresses
	 */
	void introduce(Map<NodeId, String> nodes) {
		this.introduced = nodes.entrySet()
			.stream()
			.collect(Collectors.toUnmodifiableMap((one) -> one.getKey().value(), Map.Entry::getValue));
	}

	/** Returns whether another node has begun to add this one. */
	boolean isInvited() {
		return this.invited;
	}

	/** Asks nodes for their reports, unless they were asked a moment ago. */
	void ask(Collection<NodeId> nodes) {
		long now = System.nanoTime();
		for (NodeId node : nodes) {
			Asked before = this.asked.get(node);
			if (!node.equals(this.self) && (before == null || now - before.dueNanos() >= 0)) {
				ask(node, (before != null) ? before : Asked.NEVER, now);
			}
		}
	}

	private void ask(NodeId node, Asked before, long now) {
		Answer own = new Answer(report(), Map.of());
		Question question = new Question(this.introduced, own.stops() ? own.report() : null, this.known.told());
		Map<String, Long> lengths = lengths();
		// No second question before the answer or the timeout.
		Asked waiting = before.waiting(now + 2 * PATIENCE.toNanos());
		this.asked.put(node, waiting);
		this.exchange.ask(node, TOPIC, JSON.writeValueAsBytes(question), PATIENCE).whenComplete((answer, failure) -> {
			long next = System.nanoTime() + PAUSE.toNanos();
			NodeReport report = (answer != null) ? JSON.readValue(answer, NodeReport.class) : null;
			if (report != null) {
				this.known.learn(new Answer(report, lengths));
			}
			// Unless the question was forgotten meanwhile.
			boolean current = this.asked.replace(node, waiting,
					(report != null) ? before.answered(report, lengths, next) : before.silent(next));
			if (current && report != null) {
				this.heard.put(node, new Answer(report, lengths));
			}
		});
	}

	/** Returns the minimum lengths of the logs that are known here. */
	private Map<String, Long> lengths() {
		Map<String, Long> lengths = new HashMap<>();
		this.replicas.forEach((name, replica) -> {
			ReplicaStatus status = replica.view().status();
			LogIndexes indexes = replica.view().indexes();
			lengths.put(name, Math.max(indexes.decided(),
					status.peers().stream().mapToLong(PeerStatus::decidedIndex).max().orElse(0)));
		});
		return lengths;
	}

	/**
	 * Returns the last report of each node that has answered recently, and this node's.
	 */
	Map<NodeId, Answer> answers() {
		Map<NodeId, Answer> answers = new LinkedHashMap<>();
		NodeReport own = report();
		answers.put(this.self, new Answer(own, Map.of()));
		this.asked.forEach((node, state) -> {
			Answer answer = state.answer();
			if (answer != null) {
				answers.put(node, new Answer(answer.report().comparedTo(own), answer.lengths()));
			}
		});
		return answers;
	}

	/** Returns the last answer of each other node, even if that is now out of reach. */
	Map<NodeId, Answer> heard() {
		return Map.copyOf(this.heard);
	}

	/** Returns whether a node has neither answered nor failed to. */
	boolean awaits(NodeId node) {
		Asked state = this.asked.getOrDefault(node, Asked.NEVER);
		return !node.equals(this.self) && state.answer() == null && !state.silent();
	}

	/** Returns whether a node has neither answered nor failed to in the last seconds. */
	boolean lacksNewsOf(NodeId node) {
		Asked state = this.asked.get(node);
		return awaits(node) || (state != null && System.nanoTime() - state.dueNanos() > 2 * PATIENCE.toNanos());
	}

	/** Removes all answers, so that the next change asks again. */
	void forget() {
		this.asked.clear();
	}

	/** Does the same, except for some nodes. */
	void forgetAllBut(Collection<NodeId> nodes) {
		this.asked.keySet().retainAll(nodes);
	}

	/** Removes the answers of all nodes but these. */
	void retain(Set<NodeId> nodes) {
		this.asked.keySet().retainAll(nodes);
		this.heard.keySet().retainAll(nodes);
	}

	/**
	 * Asks a node how it is.
	 *
	 * @param introduced nodes that want to follow the logs, by pid, with their addresses
	 * @param stopping how the node is that asks, if it is stopping, or {@code null}
	 * @param known its counts of {@link KnownLogs}
	 */
	record Question(Map<Long, String> introduced, @Nullable NodeReport stopping, Map<String, Integer> known) {
	}

	/**
	 * The report of a node.
	 *
	 * @param report the report
	 * @param lengths lengths of the logs some time before, which a node that keeps up has
	 * by then; without the logs that this node does not have
	 */
	record Answer(NodeReport report, Map<String, Long> lengths) {

		/** Returns whether a log runs on the node, with everything that was decided. */
		boolean has(String log) {
			return reports(log, LogReport::runs) && lacks(log) == 0;
		}

		/** Returns whether the node has a log, which meets a condition there. */
		boolean reports(String log, Predicate<LogReport> condition) {
			LogReport found = this.report.logs().get(log);
			return found != null && condition.test(found);
		}

		Stream<String> logs(Predicate<LogReport> condition) {
			return this.report.logs().keySet().stream().filter((log) -> reports(log, condition));
		}

		boolean hasBegun(String log) {
			return reports(log, (found) -> !found.untouched());
		}

		Standing standing() {
			return Objects.requireNonNullElse(this.report.standing(), Standing.NONE);
		}

		Presence presence() {
			return Objects.requireNonNullElse(this.report.presence(), Presence.NONE);
		}

		/** Returns whether the release of the node has a log, in whatever state. */
		boolean knows(String log) {
			return this.report.logs().containsKey(log);
		}

		/** Returns whether the node can get a vote without an operator. */
		boolean isCandidate() {
			return this.report.standing() != null;
		}

		/** Returns whether the node is stopping. */
		boolean stops() {
			return presence().stops();
		}

		/** Returns whether the node stays, can get a vote, and its release has a log. */
		boolean needs(String log) {
			return isCandidate() && !stops() && knows(log);
		}

		/** Returns whether the node has any data of a log. */
		boolean holds(String log) {
			return reports(log, (found) -> found.decided() > 0);
		}

		/**
		 * Returns the logs of which the node has data, also if its release lacks them.
		 */
		Set<String> stored() {
			Set<String> logs = new HashSet<>(standing().dropped());
			this.report.logs().keySet().stream().filter(this::holds).forEach(logs::add);
			return logs;
		}

		/** Returns how many entries of a log the node still lacks. */
		long lacks(String log) {
			LogReport has = this.report.logs().get(log);
			return Math.max(0, this.lengths.getOrDefault(log, 0L) - ((has != null) ? has.decided() : 0));
		}

	}

	/**
	 * The results of the questions to a node.
	 *
	 * @param answer last answer, or {@code null}
	 * @param lengths lengths of the logs at the time of that question
	 * @param silent whether the last question was not answered
	 * @param dueNanos when to ask again
	 */
	private record Asked(@Nullable Answer answer, @Nullable Map<String, Long> lengths, boolean silent, long dueNanos) {

		private static final Asked NEVER = new Asked(null, null, false, 0);

		Asked waiting(long until) {
			return new Asked(this.answer, this.lengths, this.silent, until);
		}

		/** Under load, a node lacks the entries that were decided during the question. */
		Asked answered(NodeReport report, Map<String, Long> now, long next) {
			Map<String, Long> before = this.lengths;
			return new Asked(new Answer(report, (before != null) ? before : now), now, false, next);
		}

		Asked silent(long next) {
			return new Asked(this.silent ? null : this.answer, this.lengths, true, next);
		}

	}

}
