package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import io.omnipaxos.test.internal.Effort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Causes one trouble in each round, while clients write, read, reserve and start
 * workflows, scheduled commands are due, and the holder of a lock counts in a
 * {@link Ledger}.
 * <p>
 * The system property {@code omnipaxos.faults.seed} sets the order of the troubles.
 */
final class Rounds {

	static final long SEED = Long.getLong("omnipaxos.faults.seed", 70);

	static final int SOME_WRITES = 30;

	/** Longer than the lease of a lock, and than the others wait for an instance. */
	static final Duration OUTAGE = Duration.ofSeconds(13);

	static final Duration PATIENCE = Duration.ofMinutes(2);

	/** Ten are due per second, from the start of each fault on. */
	private static final int ALARMS = 100;

	private final Random random = new Random(SEED);

	private final Pods pods;

	private final Ledger ledger;

	private final int clients;

	private int rounds;

	private long logEnd;

	Rounds(Pods pods, Ledger ledger, int clients) {
		this.pods = pods;
		this.ledger = ledger;
		this.clients = clients;
	}

	/** Causes each trouble at least once, in random orders. */
	void repeat(Trouble... troubles) throws IOException {
		List<Trouble> order = new ArrayList<>(List.of(troubles));
		for (int pass = 0; pass < Effort.factor(); pass++) {
			Collections.shuffle(order, this.random);
			for (Trouble trouble : order) {
				during(trouble);
			}
		}
	}

	/** Checks what clients did during a fault, and that no earlier round is gone. */
	void during(Trouble trouble) throws IOException {
		int round = ++this.rounds;
		LoadBalancer service = this.pods.service();
		this.pods.chronicle().note("%d. %s", round, trouble.name());
		service.get().put("round-" + round, -round).ok();
		KvWorkload workload = new KvWorkload(this.clients, service, SEED + round);
		Reservations reservations = new Reservations(service.asNodes(this.clients / 2), "round-" + round);
		Workflows workflows = new Workflows(service, "round-" + round);
		try (workflows; reservations; workload) {
			workload.awaitWrites(SOME_WRITES);
			service.get().post("alarms?count=" + ALARMS).ok();
			trouble.action().run();
			service.nodes().forEach(SampleNode::awaitHealthy);
			workload.awaitWrites(SOME_WRITES);
			this.ledger.awaitWriterOtherThan(0, PATIENCE);
			await("a backup under load").atMost(PATIENCE).until(() -> service.get().givesBackup());
		}
		this.pods.chronicle()
			.note("%d reservations, %s, %d refused tokens so far, %s", reservations.check(),
					workflows.check(this.pods::output), this.ledger.refused(), workload.outcomes());
		this.logEnd = LogCheck.check(service.nodes(), workload.history(), this.logEnd);
		assertThat(this.ledger.lost()).isEmpty();
		assertThat(awaitAlarms(round * ALARMS))
			.containsExactlyInAnyOrderElementsOf(IntStream.range(0, round * ALARMS).boxed().toList());
		for (int earlier = 1; earlier <= round; earlier++) {
			assertThat(service.get().get("kv/round-" + earlier).value()).isEqualTo(-earlier);
		}
		// The instances of the next round then start at a snapshot.
		service.get().snapshot("keyValue").ok();
	}

	private List<Integer> awaitAlarms(int count) {
		return await().atMost(PATIENCE)
			.until(() -> this.pods.service()
				.get()
				.get("alarms")
				.ok()
				.body()
				.valueStream()
				.map((rung) -> rung.get("number").intValue())
				.toList(), (numbers) -> numbers.size() >= count);
	}

	/** The holder of the lock is frozen between its read and its write. */
	void freeze() {
		int holder = this.ledger.awaitWriterOtherThan(0, PATIENCE);
		SampleNode frozen = this.pods.pod(holder);
		this.ledger.atNextRead(holder, frozen::pause);
		Pause.of(OUTAGE);
		this.ledger.awaitWriterOtherThan(holder, PATIENCE);
		int refused = this.ledger.refused();
		frozen.resume();
		await().atMost(PATIENCE).until(() -> this.ledger.refused() > refused);
	}

	record Trouble(String name, Action action) {
	}

	interface Action {

		void run() throws IOException;

	}

}
