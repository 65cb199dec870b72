package io.omnipaxos.node.health;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.internal.Writes;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Only the release of node 1 has a log, which therefore waits. */
class NewLogHealthTests {

	private static final EntryType<String> OLD = EntryType.of(String.class).named("old");

	private static final EntryType<String> ADDED = EntryType.of(String.class).named("added");

	private final LocalNetwork network = new LocalNetwork();

	private final Map<Long, MemoryStorageFactory> storages = new HashMap<>();

	private final Map<Long, OmniPaxosNode> nodes = new HashMap<>();

	private final AtomicLong clock = new AtomicLong();

	private final OmniPaxosNode node = start(1, OLD, ADDED);

	private final ReplicatedLog<String> added = this.node.log(ADDED);

	private final NodeHealth health = new NodeHealth(this.node, this.clock::get);

	@BeforeEach
	void awaitNewLog() {
		List.of(2L, 3L).forEach((pid) -> start(pid, OLD));
		assertThat(this.node.log(OLD).append("a")).succeedsWithin(Patience.LIMIT);
		this.health.check();
		await().until(() -> this.health.reason(this.node.log(OLD)) == null);
		passTolerance();
		await().until(() -> {
			this.health.check();
			return code() == HealthCode.NEW_LOG;
		});
	}

	@AfterEach
	void stop() {
		this.nodes.values().forEach((one) -> one.stop(Duration.ZERO));
	}

	/** Its writes wait until the positions of its projections can be compared with it. */
	@Test
	void itStaysNewWhileTheOtherLogsHaveAShortProblem() {
		Writes.hold(this.added);

		this.network.isolate(new NodeId(1));
		await().until(() -> Timings.showsIsolation(this.node.log(OLD).status()));

		assertThat(code()).isEqualTo(HealthCode.NEW_LOG);
		passTolerance();
		assertThat(code()).isEqualTo(HealthCode.NO_QUORUM);
	}

	/** Listeners that have waited with it are only down once it is no longer new. */
	@Test
	void itStaysNewForAMomentAfterItsStart() {
		upgradeOthers();
		await().until(() -> this.added.status().connectivity().leader());

		assertThat(code()).isEqualTo(HealthCode.NEW_LOG);
		await().until(() -> {
			passTolerance();
			return code() == null;
		});
	}

	/** A log misses ticks while it catches up, so idle logs find their peers first. */
	@Test
	void aLogThatIsBusyAfterARestartIsNotNew() {
		upgradeOthers();
		this.node.stop(Duration.ZERO);
		this.network.isolate(new NodeId(1));
		OmniPaxosNode restarted = start(1, OLD, ADDED);
		DefaultReplicatedLog<String> busy = (DefaultReplicatedLog<String>) restarted.log(ADDED);
		NodeHealth afterRestart = new NodeHealth(restarted, this.clock::get);
		afterRestart.check();
		Semaphore turn = new Semaphore(0);
		busy.replica().command((core) -> turn.acquireUninterruptibly());
		try {
			await().until(turn::hasQueuedThreads);
			this.network.healAll();
			await().until(() -> afterRestart.reason(restarted.log(OLD)) == null);
			passTolerance();
			afterRestart.check();

			assertThat(afterRestart.isUp()).isFalse();
		}
		finally {
			turn.release();
		}
		await().until(afterRestart::isUp);
	}

	private void upgradeOthers() {
		for (long pid : List.of(2L, 3L)) {
			this.nodes.get(pid).stop(Duration.ZERO);
			start(pid, OLD, ADDED);
		}
		assertThat(this.added.append("a")).succeedsWithin(Patience.LIMIT);
	}

	private void passTolerance() {
		this.clock.addAndGet(this.node.tolerance().toNanos() + 1);
	}

	private @Nullable HealthCode code() {
		HealthReason reason = this.health.reason(this.added);
		return (reason != null) ? reason.code() : null;
	}

	private OmniPaxosNode start(long pid, EntryType<?>... logs) {
		ServerConfig server = Timings.server(new NodeId(pid));
		OmniPaxosNode.Builder builder = OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), server))
			.storage(this.storages.computeIfAbsent(pid, (own) -> new MemoryStorageFactory("data-" + own, 1)))
			.transport(this.network.transport());
		List.of(logs).forEach(builder::log);
		OmniPaxosNode started = builder.build();
		started.start();
		this.nodes.put(pid, started);
		return started;
	}

}
