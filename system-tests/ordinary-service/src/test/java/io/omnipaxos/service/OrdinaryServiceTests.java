package io.omnipaxos.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import io.omnipaxos.service.Database.Kind;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two processes of the {@link Shop} with default settings live through the usual troubles
 * of a database. After each, they serve again without a restart, and nothing is lost or
 * repeated. Their output is in {@code target/processes}.
 */
class OrdinaryServiceTests {

	private static final Logger logger = LoggerFactory.getLogger(OrdinaryServiceTests.class);

	/** Longer than the logs wait for a statement. */
	private static final Duration STALL = Duration.ofSeconds(12);

	/** More than a pool has connections. */
	private static final int CROWD = 12;

	private final Set<String> confirmed = ConcurrentHashMap.newKeySet();

	private final List<Instance> instances = new ArrayList<>();

	private Database database;

	private Customers customers;

	private Duration recovery;

	/** Other tests run at the same time, so this one does not measure. */
	@Test
	@Tag("full")
	void servesAgainAfterShortTroubles() throws Exception {
		this.recovery = Duration.ofMinutes(2);
		run(Kind.POSTGRESQL, Duration.ofSeconds(3));
	}

	@ParameterizedTest
	@EnumSource
	@Tag("long")
	void servesAgainWithinThirtySecondsAfterEachTrouble(Kind kind) throws Exception {
		this.recovery = Duration.ofSeconds(30);
		run(kind, Duration.ofMinutes(1));
	}

	private void run(Kind kind, Duration outage) throws Exception {
		Path directory = Path.of("target", "processes", kind.name()).toAbsolutePath();
		FileSystemUtils.deleteRecursively(directory);
		try (Database started = new Database(kind, Files.createDirectories(directory));
				Instance first = new Instance(directory.resolve("first.log"), started.settings());
				Instance second = new Instance(directory.resolve("second.log"), started.settings())) {
			this.database = started;
			this.instances.addAll(List.of(first, second));
			this.instances.forEach(Instance::awaitStart);
			try (Customers regulars = new Customers(this.instances, 1, this.confirmed)) {
				this.customers = regulars;
				awaitService("the start", this.instances);
				assertThat(first.output() + second.output()).doesNotContain(" ERROR ", "ballot");
				stall();
				outage(outage);
				fullPool(outage);
				freezeIn("The step");
				freezeIn("The projection");
				started.network().silence();
				awaitService("a fail-over with silent connections", this.instances);
			}
			await().untilAsserted(this::checkNothingIsLostOrRepeated);
		}
	}

	private void stall() throws SQLException {
		Customers crowd = new Customers(this.instances, CROWD, this.confirmed);
		try (crowd) {
			this.database.stall(STALL);
		}
		awaitService("a stall", this.instances);
	}

	private void outage(Duration length) {
		Customers crowd = new Customers(this.instances, CROWD, this.confirmed);
		try (crowd) {
			Shop.pause(Duration.ofSeconds(1));
			this.database.network().cut();
			Shop.pause(length);
		}
		this.database.network().resume();
		awaitService("an outage", this.instances);
	}

	private void fullPool(Duration length) {
		this.instances.stream()
			.flatMap((instance) -> IntStream.range(0, 10)
				.mapToObj((report) -> instance.post("/reports/" + length.toSeconds(), length.plus(this.recovery))))
			.toList()
			.forEach(CompletableFuture::join);
		awaitService("a full pool", this.instances);
	}

	/** The other instance continues while one is frozen inside a transaction. */
	private void freezeIn(String place) throws IOException {
		String id = Shop.SLOW + UUID.randomUUID();
		String line = "%s has %s".formatted(place, id);
		assertThat(this.instances.get(0).post("/purchases/" + id, this.recovery).join()).isTrue();
		this.confirmed.add(id);
		Instance frozen = await()
			.until(() -> this.instances.stream().filter((one) -> one.output().contains(line)).findFirst(),
					Optional::isPresent)
			.orElseThrow();
		frozen.signal("STOP");
		try {
			awaitService("a freeze in: " + place,
					this.instances.stream().filter((one) -> !one.equals(frozen)).toList());
		}
		finally {
			frozen.signal("CONT");
		}
		awaitService("its end", this.instances);
	}

	/** Waits until each instance takes a purchase, and all work has caught up. */
	private void awaitService(String trouble, List<Instance> serving) {
		long begun = System.nanoTime();
		int jobRuns = jobRuns();
		for (Instance instance : serving) {
			await().until(() -> this.customers.purchase(instance, UUID.randomUUID().toString()));
		}
		Duration requests = since(begun);
		Set<String> due = Set.copyOf(this.confirmed);
		await().until(this::jobRuns, (runs) -> runs > jobRuns);
		Duration job = since(begun);
		await()
			.untilAsserted(() -> assertThat(this.database.texts("select purchase from reservation")).containsAll(due));
		Duration projection = since(begun);
		await().untilAsserted(() -> assertThat(this.database.texts("select purchase from shipment")).containsAll(due));
		Duration all = since(begun);
		logger.info("After {}: requests within {}, the job {}, the projection {}, workflows {}", trouble, requests, job,
				projection, all);
		assertThat(all).as("time to serve again after " + trouble).isLessThan(this.recovery);
	}

	private int jobRuns() {
		return this.database.texts("select token from job_run").size();
	}

	private static Duration since(long nanos) {
		return Duration.ofNanos(System.nanoTime() - nanos).truncatedTo(ChronoUnit.MILLIS);
	}

	/** A rollback does not undo a command, so there may be more of those. */
	private void checkNothingIsLostOrRepeated() {
		List<String> purchases = this.database.texts("select id from purchase");
		assertThat(purchases).containsAll(this.confirmed);
		assertThat(this.database.texts("select purchase from shipment")).containsExactlyInAnyOrderElementsOf(purchases);
		for (Instance instance : this.instances) {
			assertThat(instance.get("/reserved").split(" ", -1)).doesNotHaveDuplicates()
				.containsAll(purchases)
				.containsExactlyInAnyOrderElementsOf(this.database.texts("select purchase from reservation"));
		}
	}

	private ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(300));
	}

}
