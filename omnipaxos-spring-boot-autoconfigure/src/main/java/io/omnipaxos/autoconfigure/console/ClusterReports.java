package io.omnipaxos.autoconfigure.console;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.server.InstanceReport;
import io.omnipaxos.node.internal.server.Participants;

/** Collects the reports of all nodes, but only on request. Thread-safe. */
final class ClusterReports {

	private static final String TOPIC = "report";

	/** Concurrent users share the reports. */
	private static final long KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

	private static final Duration PATIENCE = Duration.ofSeconds(2);

	/** Limits how long a page waits for an unavailable node. */
	private static final long MAX_WAIT_MILLIS = 250;

	private static final JsonMapper JSON = JsonMapper.shared();

	private final OmniPaxosNode node;

	private final NodeObserver here;

	private final PeerExchange exchange;

	private final Map<Asked, Told> told = new ConcurrentHashMap<>();

	/**
	 * Creates the reports, and starts to answer the requests of peers.
	 * @param node this node
	 * @param here creates its report
	 */
	ClusterReports(OmniPaxosNode node, NodeObserver here) {
		this.node = node;
		this.here = here;
		this.exchange = node.exchange();
		this.exchange.answer(TOPIC, (from, question) -> CompletableFuture
			.completedFuture(JSON.writeValueAsBytes(here.report(new String(question, StandardCharsets.UTF_8)))));
	}

	/**
	 * Returns the reports of all nodes that have sent one, in the order of their pids.
	 */
	List<Entry> gather(String log) {
		NodeId self = this.node.config().server().pid();
		Map<Long, Entry> entries = new TreeMap<>();
		entries.put(self.value(), entry(self, 0L, this.here.report(log), false));
		List<Told> peers = new ArrayList<>();
		for (NodeId peer : peers(log)) {
			Told latest = this.told.computeIfAbsent(new Asked(peer, log), (asked) -> new Told(peer));
			latest.ask(log);
			peers.add(latest);
		}
		await(peers.stream().map(Told::underWay).toList());
		peers.forEach((peer) -> entries.put(peer.pid.value(), peer.entry()));
		return List.copyOf(entries.values());
	}

	/** Returns the instances on a database, or {@code null} in other modes. */
	@Nullable List<InstanceReport> instances(String log) {
		return Participants.votersOf(this.node).isEmpty()
				? named(log).flatMap((known) -> Participants.of(known).instances().stream()).toList() : null;
	}

	private Stream<ReplicatedLog<?>> named(String log) {
		return this.node.logs().stream().filter((candidate) -> candidate.name().equals(log));
	}

	/** Returns the latest changes of the voters. */
	List<VoterHistory.VoterChange> voterChanges() {
		return this.here.voters().changes(System.nanoTime());
	}

	private Entry entry(NodeId node, @Nullable Long ageMillis, @Nullable ConsoleReport report, boolean unanswered) {
		return new Entry(node.value(), this.node.nameOf(node), this.node.configuration().nodes().contains(node),
				ageMillis, report, unanswered);
	}

	/** The other members, and nodes without a vote that follow the log. */
	private Set<NodeId> peers(String log) {
		Set<NodeId> peers = new HashSet<>(Participants.votersOf(this.node));
		named(log).forEach((known) -> known.status().learners().forEach((learner) -> peers.add(learner.pid())));
		peers.remove(this.node.config().server().pid());
		return peers;
	}

	private static void await(Collection<CompletableFuture<Void>> answers) {
		try {
			CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
				.get(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (TimeoutException | ExecutionException ex) {
			// A node that does not answer is shown with its last report.
		}
	}

	/**
	 * One node on the page.
	 *
	 * @param pid node
	 * @param name its name, or its number if users know that
	 * @param votes whether it is a voter
	 * @param ageMillis time since its report, or {@code null} if there is none
	 * @param report its last report
	 * @param unanswered whether the last request for a report has failed or timed out
	 */
	record Entry(long pid, String name, boolean votes, @Nullable Long ageMillis, @Nullable ConsoleReport report,
			boolean unanswered) {
	}

	private record Asked(NodeId peer, String log) {
	}

	/** The last report of a peer about a log. */
	private final class Told {

		private final NodeId pid;

		private volatile @Nullable ConsoleReport report;

		private volatile long reportNanos;

		private volatile boolean unanswered;

		private long askedNanos;

		private CompletableFuture<Void> underWay = CompletableFuture.completedFuture(null);

		Told(NodeId pid) {
			this.pid = pid;
			this.askedNanos = System.nanoTime() - KEPT_NANOS;
		}

		synchronized void ask(String log) {
			long now = System.nanoTime();
			if (now - this.askedNanos < KEPT_NANOS) {
				return;
			}
			this.askedNanos = now;
			this.underWay = ClusterReports.this.exchange
				.ask(this.pid, TOPIC, log.getBytes(StandardCharsets.UTF_8), PATIENCE)
				.thenAcceptAsync((answer) -> {
					this.report = JSON.readValue(answer, ConsoleReport.class);
					this.reportNanos = System.nanoTime();
				}, DaemonThread::run)
				.whenComplete((done, failure) -> this.unanswered = failure != null);
		}

		synchronized CompletableFuture<Void> underWay() {
			return this.underWay;
		}

		Entry entry() {
			ConsoleReport latest = this.report;
			Long age = (latest != null) ? (System.nanoTime() - this.reportNanos) / 1_000_000 : null;
			return ClusterReports.this.entry(this.pid, age, latest, this.unanswered);
		}

	}

}
