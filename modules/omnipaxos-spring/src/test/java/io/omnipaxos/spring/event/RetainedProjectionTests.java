package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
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
	void aBacklogIsKeptWhileThePositionIsUnreadableAfterARestart() {
		try (ProjectingApplication restarted = restartWithoutPositions()) {
			order(restarted, 2 * KEPT, 3 * KEPT);
			await().during(Duration.ofMillis(500)).until(() -> restarted.orders().indexes().compacted() <= 2 * KEPT);

			this.tables.execute("ALTER TABLE omnipaxos_projection RENAME COLUMN hidden TO name");
			restarted.bean(Projections.class).catchUp("rows", Patience.LIMIT);
			assertThat(rows()).isEqualTo(3 * KEPT);
		}
	}

	@Test
	void nothingIsKeptOnceTheLogHasGrownByMoreThanTheLimitSinceThatRestart() {
		try (ProjectingApplication restarted = restartWithoutPositions()) {
			order(restarted, 2 * KEPT, 4 * KEPT);
			await().until(() -> restarted.orders().indexes().compacted() > 3 * KEPT);
		}
	}

	private ProjectingApplication restartWithoutPositions() {
		EntryType<Order> type = EntryType.of(Order.class);
		try (ProjectingApplication first = start(type, Rows.class)) {
			for (int from = 0; from < 2 * KEPT; from += KEPT) {
				order(first, from, from + KEPT);
				first.bean(Projections.class).catchUp("rows", Patience.LIMIT);
			}
		}
		this.tables.execute("ALTER TABLE omnipaxos_projection RENAME COLUMN name TO hidden");
		return start(type, Rows.class);
	}

	private int rows() {
		return this.tables.queryForList("SELECT seat FROM ticket").size();
	}

	private static void order(ProjectingApplication application, int from, int to) {
		application.orders()
			.appendAll(IntStream.range(from, to).mapToObj((item) -> new Order("i" + item, 1)).toList())
			.join();
	}

	private ProjectingApplication start(EntryType<Order> type, Class<?>... beans) {
		OmniPaxosNode node = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
			.storage(this.storage)
			.log(Seats.TYPE.log())
			.log(type)
			.retain(type.name(), 10)
			.keepForListeners(KEPT)
			.build();
		ProjectingApplication application = new ProjectingApplication(node, this.database, beans);
		node.start();
		return application;
	}

	@Projection(name = "rows")
	record Rows(DataSource database) {

		@OnEvents
		void on(Order order) {
			new JdbcTemplate(this.database).update("INSERT INTO ticket VALUES (?, '')", order.item());
		}

	}

}
