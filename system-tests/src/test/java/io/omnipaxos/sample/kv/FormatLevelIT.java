package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.released.NeedsPreviousRelease;
import io.omnipaxos.support.internal.format.FormatLevels;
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
@NeedsPreviousRelease
class FormatLevelIT {

	private static final String NEWEST = "--%s=%s".formatted(FormatLevel.PROPERTY, FormatLevels.NEWEST);

	/** So many mails wait in a backlog during the upgrade. */
	private static final int MAILS = 200;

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
	void thePreviousReleaseCanReturnUntilTheLevelIsRaised() throws IOException {
		SampleNode old = this.cluster.start(previous());
		IntStream.range(0, WAITING).forEach((number) -> this.cluster.start("order", number));
		this.cluster.operate("pause");
		IntStream.range(0, MAILS).forEach((number) -> this.cluster.start("mail", number));
		patiently()
			.until(() -> this.cluster.database.holds("select from omnipaxos_workflow where line like 'backlog%'"));
		CompletableFuture<Void> customers = CompletableFuture.runAsync(this::order);
		awaitLevel(old, 8);

		SampleNode upgraded = this.cluster.start(today());
		assertThat(awaitLevel(upgraded, 8).get("rollbackPossible").booleanValue()).isTrue();
		this.cluster.operate("resume");
		awaitOrders();
		old.stop(Duration.ofMinutes(1));
		awaitOrders();

		SampleNode rolledBack = replace(upgraded, previous());
		SampleNode raising = this.cluster.start(today(), NEWEST);
		awaitOrders();
		awaitLevel(raising, 8);
		rolledBack.stop(Duration.ofMinutes(1));
		assertThat(awaitLevel(raising, FormatLevels.NEWEST).get("rollbackPossible").booleanValue()).isFalse();

		SampleNode tooLate = this.cluster.launch(previous());
		assertThat(tooLate.awaitExit()).isNotZero();
		assertThat(tooLate.output()).contains("stored in format 11");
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

	private static JsonNode awaitLevel(SampleNode instance, int level) {
		return patiently().until(() -> instance.client().get("actuator/omnipaxos").ok().body().get("format"),
				(format) -> format.get("level").asInt(0) == level);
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
		patiently()
			.untilAsserted(() -> assertThat(this.cluster.started()).doesNotHaveDuplicates().hasSize(all + MAILS));
		assertThat(this.cluster.started()).filteredOn((id) -> id.startsWith("mail"))
			.isEqualTo(IntStream.range(0, MAILS).mapToObj((number) -> "mail-" + number).toList());
	}

}
