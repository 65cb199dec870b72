package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The store runs under load with the settings of {@code docs/operate/production.md}, a
 * supervisor and no operator. Faults strike one at a time, each kind at least once.
 * <p>
 * Run by {@code .ci/run long}. {@code -Dproduction.minutes} sets the duration, and
 * {@code -Dproduction.seed} repeats their order.
 */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class ProductionIT {

	private static final Duration PAUSE_OF_CLIENTS = Duration.ofMillis(80);

	private static final Duration PATIENCE = ProductionFault.PATIENCE;

	private static final String SET_ASIDE = "The damaged storage is now in";

	private static final String REBUILT = "has built its tables again";

	/**
	 * A small snapshot is a single page, which H2 writes again from memory every few
	 * seconds. That heals most flips before a scrub has confirmed them.
	 */
	private static final int MAX_FLIPS = 50;

	private final long seed = Long.getLong("production.seed", System.currentTimeMillis());

	private final Random random = new Random(this.seed);

	private final List<Recovery> recoveries = new ArrayList<>();

	@Test
	@Timeout(value = 1, unit = TimeUnit.DAYS)
	void threeHealthyVotersWithEqualTablesReturnAfterEachFault() throws IOException {
		Duration half = Duration.ofMinutes(Long.getLong("production.minutes", 0)).dividedBy(2);
		System.out.println("Production: seed " + this.seed);
		try (ProductionCluster cluster = new ProductionCluster("production")) {
			cluster.start(PATIENCE);
			KvWorkload workload = new KvWorkload(cluster.machines().stream().map(ProductionMachine::node).toList(),
					this.seed, PAUSE_OF_CLIENTS);
			try (workload) {
				workload.awaitWrites(100);
				strikeAll(cluster, workload, half);
				strikeAllButOne(cluster, workload, half);
			}
			report(cluster, workload);
			checkWrites(cluster, workload.history());
			assertThat(cluster.count("is written and checked")).as("backups").isPositive();
		}
	}

	@ParameterizedTest
	@CsvSource({ "omnipaxos.shutdown.exit-on-failure, FAILED_SYNCS, storage-failed",
			"omnipaxos.storage.repair, REPLACED_DISK, vote-lost" })
	void aNodeWaitsForAPersonWithoutOneOfTheTwoSettings(String setting, ProductionFault fault, String code)
			throws IOException {
		try (ProductionCluster cluster = new ProductionCluster("production-" + code, "--" + setting + "=false")) {
			cluster.start(PATIENCE);
			ProductionMachine victim = cluster.machines().get(0);
			try (KvWorkload workload = new KvWorkload(List.of(cluster.machines().get(1).node()), this.seed)) {
				workload.awaitWrites(10);
				fault.strike(cluster, victim, this.random);
				await().atMost(PATIENCE)
					.during(Duration.ofSeconds(30))
					.pollInterval(Duration.ofSeconds(1))
					.until(() -> victim.complaint().orElse("").contains(code));
			}
		}
	}

	private void strikeAll(ProductionCluster cluster, KvWorkload workload, Duration time) throws IOException {
		long end = System.nanoTime() + time.toNanos();
		List<ProductionFault> round = new ArrayList<>(List.of(ProductionFault.values()));
		for (int count = 0; count < round.size() || System.nanoTime() - end < 0; count++) {
			strike(next(round, count), cluster, cluster.machines(), workload);
		}
	}

	/** Only a process that lives long shows what it leaks while its peers fail. */
	private void strikeAllButOne(ProductionCluster cluster, KvWorkload workload, Duration time) throws IOException {
		long end = System.nanoTime() + time.toNanos();
		ProductionMachine spared = cluster.machines().get(0);
		int starts = spared.starts();
		List<ProductionFault> round = new ArrayList<>(List.of(ProductionFault.values()));
		round.removeIf(ProductionFault::strikesAll);
		List<Footprint> footprints = new ArrayList<>();
		for (int count = 0; System.nanoTime() - end < 0; count++) {
			strike(next(round, count), cluster, cluster.machines().subList(1, 3), workload);
			footprints.add(Footprint.of(spared.node(), spared.client()));
			System.out.println("Production: " + spared + " has " + footprints.get(count));
		}
		assertThat(spared.starts()).as("starts of the spared node").isEqualTo(starts);
		int third = footprints.size() / 3;
		footprints.subList(third, 2 * third)
			.stream()
			.reduce(Footprint::or)
			.ifPresent((middle) -> assertThat(footprints.subList(footprints.size() - third, footprints.size()))
				.as("some of the last footprints are within " + middle)
				.anyMatch((late) -> late.excessOver(middle, 0).isEmpty()));
	}

	private ProductionFault next(List<ProductionFault> round, int count) {
		if (count % round.size() == 0) {
			Collections.shuffle(round, this.random);
		}
		return round.get(count % round.size());
	}

	/**
	 * Repeats a flip that was healed before a repair. Each attempt aims at the same text,
	 * so it fails if the previous flip is still in the file.
	 */
	private void strike(ProductionFault fault, ProductionCluster cluster, List<ProductionMachine> victims,
			KvWorkload workload) throws IOException {
		ProductionMachine victim = victims.get(this.random.nextInt(victims.size()));
		long details = this.random.nextLong();
		long before = repairsOf(cluster);
		for (int attempt = 0; attempt < MAX_FLIPS; attempt++) {
			Recovery recovery = recover(fault, cluster, victim, workload, new Random(details));
			if (!fault.flipsABit() || repairsOf(cluster) > before) {
				this.recoveries.add(recovery);
				return;
			}
		}
		throw new AssertionError("Nothing has noticed a " + fault);
	}

	private static long repairsOf(ProductionCluster cluster) {
		return cluster.count(SET_ASIDE) + cluster.count(REBUILT);
	}

	private static Recovery recover(ProductionFault fault, ProductionCluster cluster, ProductionMachine victim,
			KvWorkload workload, Random details) throws IOException {
		System.out
			.println("Production: %s, %s on %s".formatted(Instant.now(), fault, fault.strikesAll() ? "all" : victim));
		long began = System.nanoTime();
		fault.strike(cluster, victim, details);
		long ended = System.nanoTime();
		long healthy = cluster.awaitFullHealth(PATIENCE);
		workload.awaitWrites(10);
		Recovery recovery = new Recovery(fault, workload.history().longestGap(began, System.nanoTime()),
				Duration.ofNanos(healthy - ended));
		System.out.println("Production: " + recovery);
		return recovery;
	}

	private void report(ProductionCluster cluster, KvWorkload workload) {
		System.out.println("| fault | times | longest pause of writes | longest time until full health |");
		for (ProductionFault fault : ProductionFault.values()) {
			List<Recovery> all = this.recoveries.stream().filter((one) -> one.fault() == fault).toList();
			System.out.printf(Locale.ROOT, "| %s | %d | %.1f s | %d s |%n", fault, all.size(),
					all.stream().mapToLong((one) -> one.pause().toMillis()).max().orElse(0) / 1e3,
					all.stream().mapToLong((one) -> one.untilHealth().toSeconds()).max().orElse(0));
		}
		System.out.println("Production: %s storages set aside, %s tables rebuilt, calls %s"
			.formatted(cluster.count(SET_ASIDE), cluster.count(REBUILT), workload.outcomes()));
	}

	/** The last value of each key joins the history, so that no loss stays unread. */
	private static void checkWrites(ProductionCluster cluster, KvHistory history) throws IOException {
		long start = System.nanoTime();
		JsonNode values = cluster.machines().get(0).client().get("values").ok().body();
		for (String key : history.writes().stream().map(KvHistory.Call::key).distinct().toList()) {
			history.add(KvHistory.Call.read(key, values.has(key) ? values.get(key).longValue() : null, start,
					System.nanoTime()));
		}
		assertThat(history.keysNotLinearizable()).as("keys whose history is not linearizable").isEmpty();
		List<Long> indexes = history.writes()
			.stream()
			.filter(KvHistory.Call::answered)
			.map(KvHistory.Call::index)
			.toList();
		assertThat(new HashSet<>(indexes).size()).as("indexes of confirmed writes").isEqualTo(indexes.size());
		assertThat(IntStream.range(0, ProductionCluster.OLD_KEYS))
			.allMatch((number) -> values.path(ProductionCluster.oldKey(number)).asInt(-1) == number);
		for (ProductionMachine machine : cluster.machines()) {
			assertThat(List.of(machine.client().get("values").ok().body(), machine.client().get("rows").ok().body()))
				.as("the map and the table of " + machine)
				.containsOnly(values);
		}
	}

	/**
	 * How a cluster has come through a fault.
	 *
	 * @param pause longest time in which no node has confirmed a write
	 * @param untilHealth time from the end of the fault
	 */
	private record Recovery(ProductionFault fault, Duration pause, Duration untilHealth) {
	}

}
