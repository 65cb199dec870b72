package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.shared.HistoryLostException;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.simulation.internal.jvm.Installation;
import io.omnipaxos.simulation.internal.jvm.Processor;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What only instances on a database do: they poll, and notice lost commits. */
class SharedLogLivesTests {

	@Test
	void anInstanceStopsOrHasTheLogOfTheDatabaseAfterAnyFailOver() {
		long first = Long.getLong("omnipaxos.lives.seed", 1);
		int stopped = 0;
		int continued = 0;
		for (long seed = first; seed < first + Effort.times(20); seed++) {
			Cluster cluster = new Cluster(seed);
			cluster.run(cluster::failOver);
			stopped += cluster.stopped;
			continued += cluster.instances.size() - cluster.stopped;
		}

		assertThat(List.of(stopped, continued)).doesNotContain(0);
	}

	@Test
	void anIdleClusterOfThreeMakesAtMostThirtyQueriesASecond() {
		Cluster cluster = new Cluster(1);

		cluster.run(() -> {
			for (int i = 0; i < 3; i++) {
				String role = "role-" + i;
				cluster.start().locks().lock(role).join();
			}
			long before = cluster.database.tables().statements();
			Deed.sleep(Duration.ofMinutes(1));
			assertThat(cluster.database.tables().statements() - before).isBetween(60L, 30 * 60L);
		});
	}

	private record Instance(OmniPaxosNode node, TextLog texts, ClusterLocks locks,
			Map<String, CompletableFuture<Appended>> appends) {

		List<String> confirmed() {
			return this.appends.entrySet()
				.stream()
				.filter((append) -> append.getValue().isDone() && !append.getValue().isCompletedExceptionally())
				.map(Map.Entry::getKey)
				.toList();
		}

		boolean hasStopped() {
			return this.node.failure(TextLog.TYPE.name()) instanceof HistoryLostException;
		}

	}

	private static final class Cluster {

		private final long seed;

		private final Processor processor;

		private final SimulatedProcess process;

		private final SplittableRandom random;

		private final SimulatedDatabase database;

		private final List<Instance> instances = new ArrayList<>();

		private boolean writing = true;

		private int stopped;

		Cluster(long seed) {
			Installation.ensure();
			this.seed = seed;
			this.processor = new Processor(seed);
			this.process = this.processor.current().fork("cluster");
			this.random = new SplittableRandom(seed);
			this.database = new SimulatedDatabase(this.process, this.random.split());
		}

		void run(Runnable life) {
			List<Throwable> failures = new ArrayList<>();
			AtomicBoolean over = new AtomicBoolean();
			this.processor.onFailure((thread, failure) -> failures.add(failure));
			this.process.start("life", () -> {
				life.run();
				over.set(true);
			});
			this.processor.run(() -> over.get() || !failures.isEmpty(), Duration.ofMinutes(5).toNanos());
			this.processor.end();
			assertThat(failures).as("seed %s", this.seed).isEmpty();
			assertThat(over).as("seed %s", this.seed).isTrue();
		}

		Instance start() {
			int number = this.instances.size();
			OmniPaxosNode.Builder builder = OmniPaxosNode
				.builder(new OmniPaxosConfig(SharedStorage.CONFIGURATION,
						ServerConfig.of(new NodeId(number + 2L)).withElectionTickTimeout(10)))
				.tickInterval(Duration.ofMillis(50))
				.snapshotEvery(30)
				.log(TextLog.TYPE)
				.log(ClusterLocks.log());
			IntStream.range(0, 4).forEach((idle) -> builder.log(EntryType.ofBytes("idle-" + idle)));
			OmniPaxosNode node = this.database.transport(number, new MemoryStorageFactory("instance-" + number, 0))
				.configure(builder)
				.build();
			Instance instance = new Instance(node, new TextLog(node, new Archive()), ClusterLocks.on(node),
					new TreeMap<>());
			this.instances.add(instance);
			node.start();
			instance.texts().log().readBarrier().join();
			return instance;
		}

		void failOver() {
			for (int i = 0; i < 5; i++) {
				start();
			}
			this.instances.forEach((instance) -> this.process.start("writer", () -> write(instance)));
			int away = this.random.nextInt(5);
			this.process.start("cut", () -> this.database.cutOff(List.of(away), upTo(10_000)));
			this.process.start("faults", () -> this.database.beUnsteady(upTo(2_000)));
			Deed.sleep(upTo(2_000).plusMillis(500));
			this.database.failOver(this.random.nextInt(1, 5));
			Deed.sleep(upTo(3_000));
			this.writing = false;
			Deed.sleep(Duration.ofSeconds(25));
			List<Instance> running = this.instances.stream().filter((one) -> !one.hasStopped()).toList();
			this.stopped = this.instances.size() - running.size();
			List<String> log = start().texts().stored();
			assertThat(log).doesNotHaveDuplicates();
			for (Instance instance : running) {
				assertThat(instance.texts().stored()).isEqualTo(log);
				assertThat(instance.confirmed()).isSubsetOf(log);
			}
			this.instances.remove(this.instances.size() - 1);
		}

		private Duration upTo(int millis) {
			return Duration.ofMillis(this.random.nextInt(millis));
		}

		private void write(Instance instance) {
			for (int i = 0; this.writing; i++) {
				String text = instance.node().config().server().pid() + "/" + i;
				instance.appends().put(text, instance.texts().log().append(text));
				Deed.sleep(upTo(60));
			}
		}

	}

}
