package io.omnipaxos.node.internal.repair;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicaMetrics;
import io.omnipaxos.node.ReplicatedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the lead of a log to a peer if this node's disk stays far slower than those of a
 * quorum. Such a leader still answers heartbeats, but each write waits for its disk. One
 * thread looks.
 */
final class SlowLeader {

	private static final Logger logger = LoggerFactory.getLogger(SlowLeader.class);

	private static final String TOPIC = "write-time";

	private static final Duration PATIENCE = Duration.ofSeconds(1);

	/** So many looks in a row have to find slow writes. Those without any don't count. */
	private static final int LOOKS = 10;

	/** Below this, a change of the leader costs more than it gains. */
	private static final Duration SLOW = Duration.ofMillis(50);

	private static final int FACTOR = 5;

	private final OmniPaxosNode node;

	private final Map<String, WriteTimes> times = new ConcurrentHashMap<>();

	SlowLeader(OmniPaxosNode node) {
		this.node = node;
	}

	void answerPeers() {
		this.node.exchange().answer(TOPIC, (from, log) -> {
			WriteTimes own = this.times.get(new String(log, StandardCharsets.UTF_8));
			long nanos = (own != null && Logs.votesInAll(this.node) && !this.node.isDrained()) ? own.usual()
					: Long.MAX_VALUE;
			return CompletableFuture.completedFuture(ByteBuffer.allocate(Long.BYTES).putLong(nanos).array());
		});
	}

	void look() {
		for (ReplicatedLog<?> log : this.node.logs()) {
			WriteTimes own = this.times.computeIfAbsent(log.name(), (name) -> new WriteTimes());
			if (own.add(this.node.metrics(log.name())) && log.isLeader() && own.least() > SLOW.toNanos()) {
				handOver(log, own);
			}
		}
	}

	private void handOver(ReplicatedLog<?> log, WriteTimes own) {
		long nanos = own.least();
		ClusterConfig configuration = log.status().configuration();
		List<NodeId> fast = configuration.peersOf(log.status().pid())
			.stream()
			.filter((peer) -> timeOf(peer, log.name()) < nanos / FACTOR)
			.toList();
		// With fewer, each write would still wait for a slow disk.
		if (fast.size() < configuration.writeQuorum()) {
			return;
		}
		own.clear();
		NodeId next = fast.get(ThreadLocalRandom.current().nextInt(fast.size()));
		logger.warn("Log {}: a write takes {} ms on this node's disk, so node {} takes the lead", log.name(),
				TimeUnit.NANOSECONDS.toMillis(nanos), this.node.nameOf(next));
		this.node.lead(log.name(), next).exceptionally((failure) -> {
			logger.warn("Log {}: this node keeps the lead for now: {}", log.name(), failure.getMessage());
			return null;
		}).join();
	}

	private long timeOf(NodeId peer, String log) {
		return this.node.exchange()
			.ask(peer, TOPIC, log.getBytes(StandardCharsets.UTF_8), PATIENCE)
			.handle((answer, silence) -> (answer != null) ? ByteBuffer.wrap(answer).getLong() : Long.MAX_VALUE)
			.join();
	}

	/** The mean nanoseconds of a write, at each of the last looks that have found any. */
	private static final class WriteTimes {

		private final Deque<Long> means = new ArrayDeque<>();

		private long writes;

		private long nanos;

		/** Returns whether there were writes, and enough looks have found some. */
		synchronized boolean add(ReplicaMetrics metrics) {
			long count = metrics.writes() - this.writes;
			if (count == 0) {
				return false;
			}
			if (this.means.size() == LOOKS) {
				this.means.removeFirst();
			}
			this.means.addLast((metrics.writeNanos() - this.nanos) / count);
			this.writes = metrics.writes();
			this.nanos = metrics.writeNanos();
			return this.means.size() == LOOKS;
		}

		synchronized long least() {
			return Collections.min(this.means);
		}

		synchronized long usual() {
			return (long) this.means.stream().mapToLong(Long::longValue).average().orElse(Double.MAX_VALUE);
		}

		synchronized void clear() {
			this.means.clear();
		}

	}

}
