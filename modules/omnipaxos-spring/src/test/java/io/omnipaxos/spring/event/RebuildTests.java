package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.spring.Servers;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.TableCluster.Dozens;
import io.omnipaxos.spring.event.TableCluster.FromSnapshot;
import io.omnipaxos.spring.event.TableCluster.Stock;
import io.omnipaxos.spring.event.TableCluster.Unnamed;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

@Tag("full")
class RebuildTests {

	@Test
	void namingExistingTablesDeletesNothingWhateverTheVersion() {
		try (TableCluster cluster = new TableCluster(1, Unnamed.class)) {
			cluster.order("book");
			cluster.deploy(1, Dozens.class);
			cluster.order("pen");
			assertThat(cluster.sum(1)).isEqualTo(13);
		}
	}

	@Test
	void anotherVersionBuildsTheTablesAgainInBothDirections() {
		try (TableCluster cluster = new TableCluster(1, Stock.class)) {
			cluster.order("book", "pen");
			assertThat(sumAfterDeploying(cluster, Dozens.class)).isEqualTo(24);
			cluster.jdbc(1).update("INSERT INTO stock VALUES ('by hand', 1)");
			assertThat(sumAfterDeploying(cluster, Dozens.class)).isEqualTo(25);
			assertThat(sumAfterDeploying(cluster, Stock.class)).isEqualTo(2);
		}
	}

	@Test
	void theFirstBuildHasTheRowsWithWhichARebuildBegins() {
		try (TableCluster cluster = new TableCluster(1, Seeded.class)) {
			cluster.order("book");
			assertThat(cluster.sum(1)).isEqualTo(101);
		}
	}

	@Test
	void aNewProjectionKeepsTheRowsThatItFinds() {
		try (TableCluster cluster = new TableCluster(1, Seeded.class)) {
			cluster.jdbc(1).update("INSERT INTO stock VALUES ('by hand', 1)");
			cluster.order("book");
			assertThat(cluster.sum(1)).isEqualTo(2);
		}
	}

	@Test
	void aNodeGivesUpTablesThatAnotherProcessHasRebuilt() {
		String schema = "shared_" + UUID.randomUUID().toString().replace("-", "");
		DataSource shared = new DriverManagerDataSource(Servers.postgreSql() + "&currentSchema=" + schema);
		new JdbcTemplate(shared)
			.execute("CREATE SCHEMA %s; CREATE TABLE stock (item TEXT, amount INT)".formatted(schema));
		try (TableCluster cluster = new TableCluster(List.of(shared, shared, shared), Unnamed.class)) {
			cluster.order("book");
			List.of(1, 2).forEach((pid) -> cluster.deploy(pid, Stock.class));
			cluster.deploy(3, Dozens.class);
			await().until(() -> cluster.health(1).startsWith("tables-shared")
					&& cluster.health(2).startsWith("tables-shared"));
			assertThatThrownBy(() -> cluster.catchUp(1)).hasMessageContaining("its own database");
			cluster.at(1).orders().append(new Order("pen", 1)).join();
			cluster.awaitServing(3);
			assertThat(cluster.sum(3)).isEqualTo(24);
		}
	}

	@Test
	void aWholeLogIsReplayedWithoutPassingThroughItsSnapshotter() {
		try (TableCluster cluster = new TableCluster(1, Dozens.class)) {
			cluster.order("book", "lost");
			assertThat(sumAfterDeploying(cluster, FromSnapshot.class)).isEqualTo(2);
		}
	}

	@Test
	void aFailingRebuildHoldsTheLogAcrossARestartAndThenContinues() {
		try (TableCluster cluster = new TableCluster(1, Stock.class)) {
			cluster.order("book", "pen", "ink");
			for (int start = 0; start < 2; start++) {
				cluster.deploy(1, RefusingPens.class);
				await().until(() -> cluster.health(1).matches("rebuild-failed: .*No pens"));
				await().until(((DefaultReplicatedLog<?>) cluster.at(1).orders())::keepsAllEntries);
			}
			assertThat(sumAfterDeploying(cluster, Dozens.class)).isEqualTo(36);
			assertThat(cluster.at(1).orders().trim(3)).succeedsWithin(Patience.LIMIT);
		}
	}

	@Test
	void aRollbackRefillsTablesThatAFailedStartOverHasTruncated() {
		try (TableCluster cluster = new TableCluster(1, Stock.class)) {
			cluster.order("book");
			cluster.deploy(1, FailingAfterTruncate.class);
			await().until(() -> cluster.health(1).matches("rebuild-failed: .*Crash"));
			assertThat(sumAfterDeploying(cluster, Stock.class)).isEqualTo(1);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "were trimmed", "takes the snapshot" })
	void withoutACompleteSourceTheRowsStay(String reason) {
		try (TableCluster cluster = new TableCluster(1, Stock.class)) {
			cluster.order("book", "pen");
			ReplicatedLog<Order> log = cluster.at(1).orders();
			(reason.equals("were trimmed") ? log.trim(1) : log.snapshot(1, true)).join();

			assertThatThrownBy(() -> cluster.rebuild(1)).hasMessageContainingAll("The rows stay", reason);
			cluster.catchUp(1);
			cluster.deploy(1, Dozens.class);
			await().untilAsserted(
					() -> assertThat(cluster.health(1)).contains("rebuild-failed", reason, "deploy version 1"));
			assertThat(sumAfterDeploying(cluster, Stock.class)).isEqualTo(2);
		}
	}

	@Test
	void anEntryThatStopsTheProjectionLeavesARunningNodeReadyAlsoAfterARebuild() {
		try (TableCluster cluster = new TableCluster(1, RefusingPens.class)) {
			cluster.order("book");
			assertThat(cluster.health(1)).isEmpty();
			cluster.at(1).orders().append(new Order("pen", 1)).join();
			await().until(() -> cluster.at(1).orders().subscriptions().get(0).reason() != null);
			assertThat(cluster.health(1)).isEmpty();
			cluster.rebuild(1);
			assertThat(cluster.health(1)).isEmpty();
			assertThat(cluster.sum(1)).isEqualTo(12);
		}
	}

	@Test
	void aStartWaitsForTheTablesAsLongAsTheyAdvance() {
		AtomicLong seconds = new AtomicLong();
		FirstCatchUp wait = new FirstCatchUp(() -> TimeUnit.SECONDS.toNanos(seconds.get()));
		Progress progress = new Progress();
		SubscriptionStatus inBatch = new SubscriptionStatus("stock", 0, 100, SubscriptionStatus.Condition.FOLLOWING,
				null, null, Duration.ZERO);
		for (int index = 1; index < 10; index++) {
			progress.at(index);
			assertThat(wait.isAwaited(100, inBatch, progress)).isTrue();
			seconds.addAndGet(61);
		}
		progress.at(1);
		assertThat(wait.isAwaited(100, inBatch, progress)).isFalse();
	}

	@Test
	void settingsThatCannotWorkStopTheStart() {
		Map.of(Misspelt.class, "'stok', which can't be read", OnlyVersion.class, "also needs 'tables'", Twice.class,
				"Only one projection")
			.forEach((projection, message) -> assertThatThrownBy(() -> new TableCluster(1, projection).close())
				.hasStackTraceContaining(message));
	}

	private static Integer sumAfterDeploying(TableCluster cluster, Class<?> projection) {
		cluster.deploy(1, projection);
		cluster.awaitServing(1);
		return cluster.sum(1);
	}

	static class Seeded extends Stock {

		@Override
		void empty() {
			super.empty();
			jdbc().update("INSERT INTO stock VALUES ('first', 100)");
		}

	}

	static class RefusingPens extends Dozens {

		@Override
		int amount(Order order) {
			if (order.item().equals("pen")) {
				throw new IllegalArgumentException("No pens");
			}
			return super.amount(order);
		}

	}

	static class FailingAfterTruncate extends Dozens {

		@Override
		void empty() {
			super.empty();
			throw new IllegalStateException("Crash");
		}

	}

	@Projection(name = "stock", tables = "stok")
	static class Misspelt extends Stock {

	}

	@Projection(name = "stock", tables = { "stock", "STOCK" })
	static class Twice extends Stock {

	}

	@Projection(name = "stock", version = 2)
	static class OnlyVersion extends Unnamed {

	}

}
