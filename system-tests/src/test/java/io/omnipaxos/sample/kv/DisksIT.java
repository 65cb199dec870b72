package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import io.omnipaxos.sample.kv.Rounds.Trouble;
import io.omnipaxos.sample.kv.StatefulPods.Pod;
import io.omnipaxos.sample.network.NameServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * Pods with disks and without node IDs fail, in {@link Rounds}. Each start has a new
 * address, and no operator helps. Needs Linux and root.
 */
@Tag("long")
class DisksIT {

	private static final int PODS = 3;

	/** Few, to leave processor time for the pods that start. */
	private static final int CLIENTS = 2;

	private static final String NEXT_RELEASE = "--next-release=true";

	private final Random random = new Random(Rounds.SEED);

	/** The disks that are not lost, the oldest first. */
	private final List<Path> disks = new ArrayList<>();

	private Ledger ledger;

	private StatefulPods pods;

	private Rounds rounds;

	private int visits;

	@BeforeEach
	void create(TestInfo test) throws IOException {
		assumeThat(NameServer.obstacle()).isEmpty();
		this.ledger = new Ledger();
		this.pods = new StatefulPods("disks-" + test.getTestMethod().orElseThrow().getName(), this.ledger);
		this.rounds = new Rounds(this.pods, this.ledger, CLIENTS);
		Stream.generate(this.pods::newDisk).limit(PODS).forEach(this.disks::add);
	}

	@AfterEach
	void close() {
		if (this.pods != null) {
			this.pods.close();
			this.ledger.close();
		}
	}

	@Test
	void nothingIsLost() throws IOException {
		start(this.disks);

		this.rounds.repeat(new Trouble("all are killed", this::killAll), new Trouble("down and up", this::downAndUp),
				new Trouble("one is frozen", this.rounds::freeze),
				new Trouble("a release is rolled out and back", this::rollOutAndBack),
				new Trouble("a disk is lost, and returns", this::loseDisk));

		this.pods.kill(this.pods.running());
		start(this.disks, NEXT_RELEASE);
		visitEachPod();
	}

	@Test
	void thePreviousReleaseMovesFromMemoryToDisks() throws IOException {
		List<Pod> inMemory = Stream.generate(this.pods::startPrevious).limit(PODS).toList();
		this.pods.awaitReady();

		this.rounds.during(new Trouble("memory to disks", () -> {
			for (int i = 0; i < PODS; i++) {
				start(List.of(this.disks.get(i)));
				this.pods.stop(List.of(inMemory.get(i)));
				this.pods.awaitReady();
			}
		}));

		this.rounds.during(new Trouble("all are killed", this::killAll));
	}

	/** Any two of the disks are enough. */
	private void killAll() {
		List<Path> order = new ArrayList<>(this.disks);
		Collections.shuffle(order, this.random);
		this.pods.kill(this.pods.running());
		start(order.subList(1, PODS));
		start(order.subList(0, 1));
	}

	/** As a StatefulSet that is scaled to 0 and back. */
	private void downAndUp() {
		this.pods.stop(this.pods.running());
		start(this.disks);
	}

	/** The state that the next release adds is kept while no pod has it. */
	private void rollOutAndBack() throws IOException {
		update(NEXT_RELEASE);
		visitEachPod();
		update();
	}

	private void update(String... settings) {
		for (Pod pod : this.pods.running()) {
			this.pods.stop(List.of(pod));
			start(List.of(pod.disk()), settings);
		}
	}

	private void visitEachPod() throws IOException {
		for (Pod pod : this.pods.running()) {
			KvClient client = pod.node().client();
			await().atMost(Rounds.PATIENCE).until(() -> client.get("visits").isOk());
			assertThat(client.post("visits").ok().body().intValue()).isEqualTo(++this.visits);
		}
	}

	/**
	 * The old disk returns after its successor has got the vote. It is always the newest
	 * one: the log that the rollback has dropped keeps its voters, and needs two of them.
	 */
	private void loseDisk() {
		this.pods.kill(this.pods.running());
		Path lost = this.disks.set(PODS - 1, this.pods.newDisk());
		Pod successor = this.pods.start(this.disks.get(PODS - 1));
		start(this.disks.subList(0, PODS - 1));
		await().atMost(Rounds.PATIENCE).until(() -> votes(successor));
		Pod old = this.pods.start(lost);
		this.pods.awaitReady();
		await().atMost(Rounds.PATIENCE).until(() -> !votes(old));
		this.pods.stop(List.of(old));
		this.pods.awaitReady();
	}

	private static boolean votes(Pod pod) throws IOException {
		return !pod.node().client().status().get("role").stringValue().equals("learner");
	}

	private void start(List<Path> some, String... settings) {
		some.forEach((disk) -> this.pods.start(disk, settings));
		this.pods.awaitReady();
	}

}
