package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.ProjectingApplication.Orders;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A projection that lacks entries only continues when an operator says so. */
@Tag("full")
class RetainedProjectionTests {

	private static final int KEPT = 400;

	private final StorageFactory storage = new MemoryStorageFactory();

	private final DataSource database = ProjectingApplication.database("retained");

	private final JdbcTemplate tables = new JdbcTemplate(this.database);

	@ParameterizedTest
	@CsvSource({ "true, 0", "true, 5", "false, 0", "false, 5" })
	void aProjectionWaitsAtCompactedEntriesUntilItsAdviceIsFollowed(boolean expiring, int processed) {
		EntryType<Order> type = expiring ? EntryType.of(Order.class) : ProjectingApplication.ORDERS;
		try (ProjectingApplication first = start(type, Rows.class)) {
			order(first, 0, processed);
			first.bean(Projections.class).catchUp("rows", Patience.LIMIT);
		}
		try (ProjectingApplication without = start(type)) {
			order(without, processed, 50);
			without.orders().snapshot(true).join();
		}
		try (ProjectingApplication late = start(type, Rows.class)) {
			String reason = await().until(() -> String.valueOf(late.orders().subscriptions().get(0).reason()),
					(text) -> text.contains("no longer kept"));
			assertThat(rows()).isEqualTo(processed);

			this.tables.update(reason.replaceFirst(".*run: ", ""));
			late.bean(Projections.class).catchUp("rows", Patience.LIMIT);
			assertThat(rows()).isEqualTo(processed + 10);
		}
	}

	@Test
	void theNodeKeepsTheNextEntriesOfAProjectionThatHasStopped() {
		try (ProjectingApplication application = start(EntryType.of(Order.class), Rows.class)) {
			order(application, 0, 5);
			application.bean(Projections.class).catchUp("rows", Patience.LIMIT);
			application.bean(Projections.class).stop();
			order(application, 5, KEPT / 2);
			await().during(Duration.ofMillis(500)).until(() -> application.orders().indexes().compacted() <= 5);
		}
	}

	@Test
	void aBacklogIsKeptWhileThePositionIsUnreadableAfterARestart() {
		try (ProjectingApplication restarted = restartWithoutPositions()) {
			assertKeepsBacklog(restarted, KEPT);
		}
	}

	@Test
	void nothingIsKeptOnceTheLogHasGrownByMoreThanTheLimitSinceThatRestart() {
		try (ProjectingApplication restarted = restartWithoutPositions()) {
			order(restarted, 2 * KEPT, 4 * KEPT);
			// The node may have learned the length of the log only after these entries.
			await().until(() -> {
				order(restarted, 0, KEPT / 10);
				return restarted.orders().indexes();
			}, (indexes) -> indexes.decided() - indexes.compacted() < KEPT);
		}
	}

	@Test
	void aBacklogIsAlsoKeptOnANodeThatRestartsWithAnEmptyLog() {
		LocalNetwork network = new LocalNetwork();
		try (ProjectingApplication peer = startInMemory(network, 2);
				ProjectingApplication other = startInMemory(network, 3)) {
			try (ProjectingApplication first = startInMemory(network, 1, Rows.class)) {
				projectAndHidePositions(first);
			}
			try (ProjectingApplication restarted = startInMemory(network, 1, Rows.class)) {
				await().until(() -> Stream.of(restarted, peer, other)
					.allMatch((node) -> node.orders().indexes().decided() >= 2 * KEPT));
				// Joining again adds entries, which count towards the limit.
				assertKeepsBacklog(restarted, KEPT / 2);
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "10, 1", "0, 2" })
	void onlyALogWithRetentionKeepsEntriesWhileASnapshotFillsTheTables(int retained, int fills) {
		try (ProjectingApplication without = start(ProjectingApplication.ORDERS, retained)) {
			order(without, 0, 2 * KEPT);
			without.orders().snapshot(true).join();
		}
		try (ProjectingApplication late = start(ProjectingApplication.ORDERS, retained, SlowFill.class)) {
			SlowFill projection = late.bean(SlowFill.class);
			try {
				// The log learns at its next tick what it has to keep.
				await().during(Duration.ofMillis(500)).until(() -> projection.fills.get() == 1);
				order(late, 0, KEPT / 2);
				late.orders().snapshot(true).join();
			}
			finally {
				projection.released.complete(true);
			}
			late.bean(Projections.class).catchUp("slow", Patience.LIMIT);
			assertThat(projection.fills).hasValue(fills);
			assertThat(projection.ordered).hasValue(2 * KEPT + KEPT / 2);
		}
	}

	private ProjectingApplication restartWithoutPositions() {
		EntryType<Order> type = EntryType.of(Order.class);
		try (ProjectingApplication first = start(type, Rows.class)) {
			projectAndHidePositions(first);
		}
		return start(type, Rows.class);
	}

	private void projectAndHidePositions(ProjectingApplication application) {
		for (int from = 0; from < 2 * KEPT; from += KEPT) {
			order(application, from, from + KEPT);
			application.bean(Projections.class).catchUp("rows", Patience.LIMIT);
		}
		this.tables.execute("ALTER TABLE omnipaxos_projection RENAME COLUMN name TO hidden");
	}

	private void assertKeepsBacklog(ProjectingApplication restarted, int backlog) {
		int total = 2 * KEPT + backlog;
		order(restarted, 2 * KEPT, total);
		await().during(Duration.ofMillis(500)).until(() -> restarted.orders().indexes().compacted() <= 2 * KEPT);

		this.tables.execute("ALTER TABLE omnipaxos_projection RENAME COLUMN hidden TO name");
		restarted.bean(Projections.class).catchUp("rows", Patience.LIMIT);
		assertThat(rows()).isEqualTo(total);
	}

	private int rows() {
		return this.tables.queryForList("SELECT seat FROM ticket").size();
	}

	private static void order(ProjectingApplication application, int from, int to) {
		application.orders()
			.appendAll(IntStream.range(from, to).mapToObj((item) -> new Order("i" + item, 1)).toList())
			.join();
	}

	private ProjectingApplication startInMemory(LocalNetwork network, long pid, Class<?>... beans) {
		OmniPaxosConfig config = new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), Timings.server(new NodeId(pid)));
		// The peers retain everything, so that a busy machine can't make node 1 miss
		// entries.
		int retained = (pid == 1) ? 10 : 3 * KEPT;
		return start(OmniPaxosNode.builder(config).storage(new MemoryStorageFactory()).transport(network.transport()),
				EntryType.of(Order.class), retained, beans);
	}

	private ProjectingApplication start(EntryType<Order> type, Class<?>... beans) {
		return start(type, 10, beans);
	}

	private ProjectingApplication start(EntryType<Order> type, int retained, Class<?>... beans) {
		OmniPaxosConfig config = new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1)));
		return start(OmniPaxosNode.builder(config).storage(this.storage), type, retained, beans);
	}

	private ProjectingApplication start(OmniPaxosNode.Builder builder, EntryType<Order> type, int retained,
			Class<?>... beans) {
		builder.log(Seats.TYPE.log()).log(type).keepForListeners(KEPT);
		if (retained > 0) {
			builder.retain(type.name(), retained);
		}
		OmniPaxosNode node = builder.build();
		ProjectingApplication application = new ProjectingApplication(node, this.database, beans);
		node.start();
		return application;
	}

	@Projection(name = "slow")
	static class SlowFill {

		final AtomicInteger fills = new AtomicInteger();

		final AtomicInteger ordered = new AtomicInteger();

		final CompletableFuture<Boolean> released = new CompletableFuture<>();

		@StartOver
		void fill(Orders snapshot) {
			this.ordered.set(snapshot.counts().values().stream().mapToInt(Integer::intValue).sum());
			this.fills.incrementAndGet();
			this.released.join();
		}

		@OnEvents
		void on(Order order) {
			this.ordered.addAndGet(order.count());
		}

	}

	@Projection(name = "rows")
	record Rows(DataSource database) {

		@OnEvents
		void on(Order order) {
			new JdbcTemplate(this.database).update("INSERT INTO ticket VALUES (?, '')", order.item());
		}

	}

}
