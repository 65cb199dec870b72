package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.internal.log.ForgetfulTrim;
import io.omnipaxos.node.internal.log.Outbound;
import io.omnipaxos.node.internal.log.Pulse;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaEvents;
import io.omnipaxos.node.internal.log.ReplicaStops;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The thread of the test passes the ticks of a node without peers. */
class NodeTicksTests {

	private final ServerConfig server = ServerConfig.of(new NodeId(1))
		.withElectionTickTimeout(50)
		.withResendMessageTickTimeout(100);

	private final Transport transport = new LocalNetwork().transport();

	private final Map<String, Replica> replicas = new LinkedHashMap<>();

	private final NodeTicks ticks = new NodeTicks(this.server, this.replicas.values(), this.transport, List.of(),
			() -> false);

	private int next = 1;

	@AfterEach
	void stop() {
		new ReplicaStops(Duration.ofMinutes(1)).stop(this.replicas);
	}

	@Test
	void roundsOfIdleLogsComeToEndTogether() {
		Replica first = start("first", new MemoryStorage());
		tickUntil(() -> first.isCalm() && first.ticksUntilDue() <= 30);
		Replica second = start("second", new MemoryStorage());

		tickUntil(() -> this.next == 10 && second.ticksUntilDue() == first.ticksUntilDue());
	}

	/** A disk that hangs must not stop the ticks of all logs. */
	@Test
	void writesThatATickCausesAreLeftToTheThreadOfTheLog() {
		Set<Thread> writers = ConcurrentHashMap.newKeySet();
		AtomicLong stored = new AtomicLong();
		Storage storage = new StorageDecorator(new MemoryStorage()) {

			@Override
			public void write(List<StorageOp> ops) {
				writers.add(Thread.currentThread());
				super.write(ops);
				stored.set(load().decidedIndex());
			}

		};
		Replica replica = start("log", storage);
		tickUntil(replica::isCalm);

		replica.command((core) -> core.append(Payload.ofText("decided, which is written at a later tick")));
		await().until(() -> replica.view().indexes().decided() == 1);
		tickUntil(() -> stored.get() == 1);

		assertThat(writers).doesNotContain(Thread.currentThread());
	}

	@Test
	void theStatusOfAnIdleLogShowsAnAppendWithoutWaitingForATick() {
		Replica replica = start("log", new MemoryStorage());
		tickUntil(replica::isCalm);

		// The first batch may still contain a tick, but the second can't.
		for (long length : List.of(1L, 2L)) {
			replica.command((core) -> core.append(Payload.ofText("entry")));
			await().untilAsserted(() -> assertThat(replica.view().status().indexes().decided()).isEqualTo(length));
		}
	}

	private Replica start(String log, Storage storage) {
		Replica replica = new Replica(new OmniPaxosConfig(ClusterConfig.of(1, 1), this.server), storage, "", null,
				new OccasionalThread("snapshots"), new Outbound(log, this.transport),
				new ReplicaEvents(log, List.of(), new ForgetfulTrim("data", 1), Map::of),
				new Pulse(Duration.ofMinutes(1)));
		this.replicas.put(log, replica);
		replica.start();
		return replica;
	}

	private void tickUntil(Callable<Boolean> condition) {
		await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
			this.next = this.ticks.pass(this.next);
			return condition.call();
		});
	}

}
