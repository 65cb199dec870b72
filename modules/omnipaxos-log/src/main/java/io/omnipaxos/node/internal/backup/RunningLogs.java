package io.omnipaxos.node.internal.backup;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.log.WriteBarrier;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.internal.server.WritePauses;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.shared.SharedStorage;

/**
 * The logs of a running node, as the source of a copy. Writes continue during the copy.
 * Until this is closed, the node begins no compaction unless its storage is full. For one
 * thread.
 */
public final class RunningLogs implements AutoCloseable {

	private static final Duration FIRST_PAUSE = Duration.ofMillis(16);

	private final List<DefaultReplicatedLog<?>> logs;

	private final OmniPaxosNode node;

	public RunningLogs(OmniPaxosNode node) {
		this.node = node;
		this.logs = node.logs().stream().<DefaultReplicatedLog<?>>map(DefaultReplicatedLog.class::cast).toList();
		this.logs.forEach((log) -> log.followers().copyBegins());
	}

	/**
	 * Returns the ends that all logs of the cluster had at one moment after the call. So
	 * a copy has every entry that was confirmed before the call, and with each entry all
	 * that were confirmed before that one was appended, in any log and on any node.
	 * @param timeout how long to wait for each answer of the cluster
	 * @param longestPause longest of the pauses, which double until the logs stand still
	 * @throws IllegalStateException if the cluster does not answer, or keeps writing
	 */
	public List<LogIndexes> confirmedEnds(Duration timeout, Duration longestPause) {
		catchUp(timeout);
		WritePauses pauses = new WritePauses(this.logs, this.node.transport(), this.node.exchange());
		Optional<List<LogIndexes>> ends = endsAtStandstill(Duration.ZERO, timeout);
		for (Duration pause = FIRST_PAUSE; ends.isEmpty(); pause = pause.multipliedBy(2)) {
			if (pause.compareTo(longestPause) > 0) {
				throw new IllegalStateException(
						"The logs have kept growing during a pause of the writes, so a copy could"
								+ " have a write without an earlier one. Nodes may be overloaded");
			}
			pauses.begin(pause);
			ends = endsAtStandstill(pause, timeout);
		}
		return ends.get();
	}

	/**
	 * If barriers find nothing beyond the ends that this node had before them, no node
	 * had more at that moment. Tries at least once.
	 */
	private Optional<List<LogIndexes>> endsAtStandstill(Duration within, Duration timeout) {
		long start = System.nanoTime();
		do {
			List<LogIndexes> ends = localEnds();
			List<Long> confirmed = catchUp(timeout);
			if (IntStream.range(0, ends.size()).allMatch((i) -> confirmed.get(i) <= ends.get(i).decided())) {
				return Optional.of(ends);
			}
		}
		while (System.nanoTime() - start < within.toNanos());
		return Optional.empty();
	}

	/** Returns a further connection to the storage of the logs, if instances share it. */
	public Optional<SharedStorage> sharedStorage() {
		return this.logs.stream().findFirst().flatMap((log) -> log.participants().connect());
	}

	/**
	 * Returns the index of a read barrier in each log.
	 * @throws IllegalStateException if the cluster does not answer
	 */
	public List<Long> catchUp(Duration timeout) {
		List<CompletableFuture<Long>> barriers = this.logs.stream()
			.map((log) -> limited(log.readBarrier(), timeout))
			.toList();
		return IntStream.range(0, barriers.size())
			.mapToObj((i) -> join(barriers.get(i), "log " + this.logs.get(i).name(), timeout))
			.toList();
	}

	private static <T> CompletableFuture<T> limited(CompletableFuture<T> answer, Duration timeout) {
		return answer.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
	}

	private static <T> T join(CompletableFuture<T> limited, String subject, Duration timeout) {
		try {
			return limited.join();
		}
		catch (CompletionException ex) {
			Throwable cause = (ex.getCause() != null) ? ex.getCause() : ex;
			throw new IllegalStateException("This node may lack confirmed entries of %s: %s".formatted(subject,
					(cause instanceof TimeoutException)
							? "it has not caught up within %s seconds".formatted(timeout.toSeconds())
							: cause.getMessage()),
					cause);
		}
	}

	/**
	 * Checks that the logs are not in doubt because another cluster of their name has, or
	 * had, the data.
	 * @throws IllegalStateException if they are, or if that is not known yet
	 */
	public void checkNotInDoubt() {
		for (DefaultReplicatedLog<?> log : this.logs) {
			WriteBarrier barrier = log.gate().barrier();
			if (barrier.isHolding()) {
				throw new IllegalStateException("This node has not checked yet whether its cluster has started empty");
			}
			AppendRefusedException refusal = barrier.refusal();
			if (refusal != null) {
				throw new IllegalStateException("The backup may lack the data. " + refusal.getMessage(), refusal);
			}
		}
	}

	/**
	 * Copies the logs.
	 * @param ends {@link #confirmedEnds} or {@link #localEnds}
	 * @return {@code false} if a log was compacted since, which leaves the copy
	 * incomplete
	 */
	public boolean writeTo(LogSink sink, List<LogIndexes> ends) {
		for (int i = 0; i < ends.size(); i++) {
			DefaultReplicatedLog<?> log = this.logs.get(i);
			if (!startOf(log.view(), ends.get(i)).copy(log.view().stored(), ends.get(i).decided(), sink)) {
				return false;
			}
		}
		return true;
	}

	/** Returns what this node knows to be decided, in all logs at one moment. */
	public List<LogIndexes> localEnds() {
		// If two readings are equal, all logs had these indexes between them.
		List<LogIndexes> before;
		List<LogIndexes> now = indexes();
		do {
			before = now;
			now = indexes();
		}
		while (!now.equals(before));
		return now;
	}

	/**
	 * Returns a number that is the same on all nodes, and differs for a cluster that has
	 * started empty, or from a backup. It also changes with the first entry of each log.
	 */
	public static long historyOf(OmniPaxosNode node) {
		return node.logs()
			.stream()
			.filter((log) -> log.indexes().decided() > 0)
			.mapToLong((log) -> ((DefaultReplicatedLog<?>) log).view().logId())
			.sum();
	}

	private List<LogIndexes> indexes() {
		return this.logs.stream().map((log) -> log.view().indexes()).toList();
	}

	private static LogStart startOf(ReplicaView log, LogIndexes indexes) {
		return new LogStart(log.log(), indexes.compacted(),
				indexes.hasSnapshot() ? new StoredSnapshot(new SnapshotId(indexes.snapshotBase(), indexes.compacted()),
						indexes.snapshotSize()) : null,
				0, log.compacted().sessionsAt(indexes.compacted()));
	}

	@Override
	public void close() {
		this.logs.forEach((log) -> log.followers().copyEnds());
	}

}
