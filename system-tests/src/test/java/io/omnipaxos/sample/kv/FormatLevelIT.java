package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.node.internal.release.FormatLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import tools.jackson.databind.JsonNode;

import static io.omnipaxos.sample.kv.RestingCluster.patiently;
import static io.omnipaxos.sample.kv.RestingCluster.previous;
import static io.omnipaxos.sample.kv.RestingCluster.today;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rolling updates between the previous release and this one, while customers order so
 * much that workflows leave the heap.
 */
@Tag("full")
@EnabledIf("io.omnipaxos.test.internal.DatabaseServer#hasPostgreSql")
class FormatLevelIT {

	private static final String NEWEST = "--%s=%s".formatted(FormatLevel.PROPERTY, FormatLevel.NEWEST);

	/**
	 * So many orders wait for their answer. They take more than a quarter of the room.
	 */
	private static final int WAITING = 250;

	private final RestingCluster cluster = new RestingCluster("format-level");

	private final AtomicInteger orders = new AtomicInteger(WAITING);

	private final Launches launches = Launches.ofThisTest();

	private volatile boolean over;

	@AfterEach
	void close() {
		this.over = true;
		this.cluster.close();
	}

	@Test
	void anUpgradedClusterCanBeRolledBackUntilItsLevelIsRaised() throws IOException {
		SampleNode instance = this.cluster.start(previous());
		IntStream.range(0, WAITING).forEach((number) -> this.cluster.start("order", number));
		CompletableFuture<Void> customers = CompletableFuture.runAsync(this::order);

		instance = replace(instance, today());
		checkLevel(instance, FormatLevel.FIRST, true);
		assertThat(instance.output()).containsOnlyOnce("Set '" + NEWEST.substring(2));

		SampleNode rolledBack = replace(instance, previous());
		instance = this.cluster.start(today(), NEWEST);
		awaitOrders();
		checkLevel(instance, FormatLevel.FIRST, true);
		rolledBack.stop(Duration.ofMinutes(1));
		checkLevel(instance, FormatLevel.NEWEST, false);

		instance = replace(instance, today());
		checkLevel(instance, FormatLevel.NEWEST, false);
		SampleNode tooOld = this.cluster.launch(previous(), NEWEST);
		patiently().ignoreExceptions()
			.until(() -> tooOld.client().get("actuator/health").body().toString().contains("upgrade-needed"));
		awaitOrders();

		this.over = true;
		customers.join();
		checkOrders();
	}

	/** The next instance then serves alone for a while. */
	private SampleNode replace(SampleNode instance, List<String> program) {
		SampleNode next = this.cluster.start(program);
		instance.stop(Duration.ofMinutes(1));
		awaitOrders();
		return next;
	}

	private void awaitOrders() {
		int later = this.orders.get() + 30;
		patiently().until(() -> this.orders.get() > later);
	}

	private static void checkLevel(SampleNode instance, int level, boolean rollbackPossible) {
		patiently().untilAsserted(() -> {
			JsonNode format = instance.client().get("actuator/omnipaxos").ok().body().get("format");
			assertThat(format.get("level").asInt(0)).isEqualTo(level);
			assertThat(format.get("rollbackPossible").booleanValue()).isEqualTo(rollbackPossible);
		});
	}

	private void order() {
		while (!this.over) {
			int number = this.orders.getAndIncrement();
			this.cluster.start("order", number);
			this.cluster.answer(number - WAITING);
			this.launches.rest(Duration.ofMillis(50));
		}
	}

	private void checkOrders() throws IOException {
		int all = this.orders.get();
		IntStream.range(all - WAITING, all).forEach(this.cluster::answer);
		patiently().until(() -> this.cluster.database
			.holds("select from omnipaxos_workflow where state = 'DONE' and id = 'order-' || outcome having count(*) = "
					+ all));
		assertThat(this.cluster.started()).doesNotHaveDuplicates().hasSize(all);
	}

}
