package io.omnipaxos.node.internal.repair;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;

/** What a repair has to know about all logs of a node. */
final class Logs {

	private static final long CATCH_UP_SECONDS = 10;

	private Logs() {
	}

	static List<Replica> replicasOf(OmniPaxosNode node) {
		return node.logs()
			.stream()
			.flatMap((log) -> Stream.ofNullable(((DefaultReplicatedLog<?>) log).replica()))
			.toList();
	}

	/** Completes once the node has all entries that were confirmed before the call. */
	static CompletableFuture<Void> caughtUp(OmniPaxosNode node) {
		return CompletableFuture.allOf(node.logs()
			.stream()
			.map((log) -> log.readBarrier().orTimeout(CATCH_UP_SECONDS, TimeUnit.SECONDS))
			.toArray(CompletableFuture<?>[]::new));
	}

	/** An empty node may not know yet that it has no vote, but no leader counts it. */
	static boolean votesInAll(OmniPaxosNode node) {
		return node.logs()
			.stream()
			.map(ReplicatedLog::status)
			.allMatch((log) -> (log.role() == Role.LEADING || log.role() == Role.FOLLOWING) && !log.learner()
					&& !log.replaced() && log.connectivity().leader());
	}

	/** Returns a log that an empty node could not fetch from this one. */
	static Optional<String> trimmed(OmniPaxosNode node) {
		return node.logs()
			.stream()
			.filter((log) -> log.indexes().compacted() > 0 && log.indexes().snapshotBase() != 0)
			.map(ReplicatedLog::name)
			.findFirst();
	}

	/** Returns how many voters a log needs to elect a leader and to decide. */
	static int quorumOf(ClusterConfig configuration) {
		return Math.max(configuration.prepareQuorum(), configuration.writeQuorum());
	}

}
