package io.omnipaxos.spring.event;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.TableCluster.Dozens;
import io.omnipaxos.spring.event.TableCluster.FromSnapshot;
import io.omnipaxos.spring.event.TableCluster.NextFromSnapshot;
import io.omnipaxos.spring.event.TableCluster.Renamed;
import io.omnipaxos.spring.event.TableCluster.Stock;
import io.omnipaxos.spring.event.TableCluster.Tickets;
import io.omnipaxos.spring.event.TableCluster.Unnamed;
import io.omnipaxos.spring.internal.tables.ComparedProjection;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

@Tag("full")
class TableComparisonTests {

	private static final String EQUAL = "The tables are equal on nodes 1, 2, 3";

	@Test
	void anOutvotedNodeServesNothingUntilItsRebuildNotEvenAfterARestart() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book", "pen");
			cluster.jdbc(3).update("UPDATE stock SET amount = 4711 WHERE item = 'pen'");

			assertThat(cluster.compare())
				.isEqualTo("The table stock of the projection stock differs on node 3 at index 2");
			assertThat(cluster.health(1)).startsWith("tables-differ: ").contains("node 3");
			assertThat(cluster.health(3)).startsWith("tables-diverged: ").doesNotContain("4711");
			cluster.deploy(3, Stock.class);
			assertThatExceptionOfType(SubscriptionEndedException.class).isThrownBy(() -> cluster.catchUp(3))
				.withMessageContaining("rebuild");

			cluster.rebuild(3);
			cluster.catchUp(3);
			assertThat(cluster.sum(3)).isEqualTo(2);
			await().until(() -> cluster.health(1).isEmpty() && cluster.health(3).isEmpty());
			assertThat(cluster.at(1).orders().indexes().decided()).isEqualTo(2);
		}
	}

	@Test
	void aStartComparesTheTables() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book");
			cluster.compare();
			cluster.kill(3);
			cluster.jdbc(3).update("DELETE FROM stock");
			cluster.deploy(3, Stock.class);
			await().until(() -> cluster.health(3).startsWith("tables-diverged"));
		}
	}

	@Test
	void constantWritesCauseNoFalseAlarm() {
		try (TableCluster cluster = new TableCluster(3, Stock.class, Tickets.class)) {
			AtomicBoolean writing = new AtomicBoolean(true);
			CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
				for (int i = 0; writing.get(); i++) {
					cluster.at(1 + i % 3).orders().append(new Order("item " + i % 500, 1)).join();
					cluster.at(1 + i % 3).seats().submit(new Seats.Book("seat " + i % 500, "guest " + i)).join();
				}
			}, DaemonThread::run);
			try {
				IntStream.range(0, 50).forEach((round) -> assertThat(cluster.compare()).isEqualTo(EQUAL));
			}
			finally {
				writing.set(false);
				writer.join();
			}
			assertThat(cluster.sum(1)).isPositive();
		}
	}

	@Test
	void aMajorityHasToAgreeOnAllProjections() {
		try (TableCluster cluster = new TableCluster(3, Stock.class, Tickets.class)) {
			cluster.order("book");
			cluster.at(1).seats().submit(new Seats.Book("A1", "Ada")).join();
			cluster.compare();
			cluster.jdbc(2).update("DELETE FROM ticket");
			cluster.jdbc(3).update("DELETE FROM stock");

			assertThat(cluster.compare()).contains("tickets differs on node 2", "stock differs on node 3");
			assertThat(cluster.health(3)).startsWith("tables-differ: ").contains("No majority");
			cluster.catchUp(3);

			cluster.tables(2).rebuild(cluster.at(2).seats().log(), "tickets").join();
			await().until(() -> cluster.health(3).startsWith("tables-diverged"));
		}
	}

	@Test
	void aCoordinatorThatLacksAProjectionAcquitsNoNode() {
		try (TableCluster cluster = new TableCluster(3, Stock.class, Tickets.class)) {
			cluster.order("book");
			cluster.jdbc(3).update("DELETE FROM stock");
			cluster.compare();
			cluster.deploy(1, Tickets.class);
			await().untilAsserted(() -> assertThatThrownBy(() -> cluster.tables(1).compare().join())
				.hasMessageContaining("Node 3 is left out, because it has other projections"));
			assertThat(cluster.health(3)).startsWith("tables-diverged");
		}
	}

	@Test
	void aDifferenceThatSurvivesARebuildOnlyWarns() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book");
			List.of(1, 2).forEach((pid) -> cluster.jdbc(pid).update("INSERT INTO stock VALUES ('by hand', 1)"));
			cluster.rebuild(3);
			cluster.compare();
			assertThat(cluster.health(3)).startsWith("tables-differ: ").contains("A rebuild has not removed");
			cluster.catchUp(3);
		}
	}

	@Test
	void tablesFromASnapshotDoNotOutvoteReplayedOnes() {
		try (TableCluster cluster = new TableCluster(3, FromSnapshot.class)) {
			cluster.order("book", "lost");
			for (int pid : List.of(1, 2)) {
				cluster.at(pid).orders().snapshot(2, true).join();
				cluster.rebuild(pid);
			}
			cluster.at(3).orders().snapshot(2, true).join();
			cluster.compare();
			assertThat(cluster.health(3)).startsWith("tables-differ: ").contains("last copy");
			cluster.catchUp(3);
			assertThat(List.of(cluster.sum(1), cluster.sum(3))).containsExactly(1, 2);
		}
	}

	@Test
	void aRepairKeepsTheRowsThatOnlyTheOutvotedNodeHad() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book");
			cluster.jdbc(3).update("INSERT INTO stock VALUES ('from a migration', 7)");
			cluster.compare();

			await().until(() -> {
				List.of(1, 2, 3).forEach((pid) -> cluster.tables(pid).repair());
				return cluster.health(3).isEmpty();
			});

			assertThat(cluster.compare()).isEqualTo(EQUAL);
			assertThat(List.of(1, 2, 3)).map((pid) -> cluster.tables(pid).repairs()).containsExactly(0L, 0L, 1L);
			assertThat(itemsAside(cluster, 3)).containsExactly("book", "from a migration");
		}
	}

	@Test
	void aNewVersionKeepsTheRowsThatTheSnapshotLacks() {
		try (TableCluster cluster = new TableCluster(3, FromSnapshot.class)) {
			cluster.order("book", "lost");
			for (int pid : List.of(1, 2, 3)) {
				await().ignoreExceptions().untilAsserted(() -> cluster.at(pid).orders().snapshot(2, true).join());
			}
			cluster.compare();
			cluster.rebuild(1);
			cluster.compare();

			cluster.deploy(3, NextFromSnapshot.class);
			cluster.awaitServing(3);

			assertThat(cluster.sum(3)).isOne();
			assertThat(itemsAside(cluster, 3)).containsExactly("book", "lost");
			assertThat(itemsAside(cluster, 1)).as("rows that all nodes had are not copied").isEmpty();
		}
	}

	@Test
	void aRenamedProjectionKeepsTheRowsThatItFinds() {
		try (TableCluster cluster = new TableCluster(3, FromSnapshot.class)) {
			cluster.order("book", "lost");
			await().ignoreExceptions().untilAsserted(() -> cluster.at(3).orders().snapshot(2, true).join());

			cluster.deploy(3, Renamed.class);

			await().untilAsserted(() -> assertThat(cluster.sum(3)).isOne());
			assertThat(itemsAside(cluster, 3)).containsExactly("book", "lost");
		}
	}

	@Test
	void aNodeThatDiffersFromItsOnlyPeerNoLongerClaimsTheMajority() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book");
			cluster.jdbc(3).update("DELETE FROM stock");
			cluster.compare();
			assertThat(cluster.health(1)).contains("the rows of the majority");
			cluster.deploy(3, Unnamed.class);

			cluster.jdbc(1).update("UPDATE stock SET amount = 7");

			await().ignoreExceptions().untilAsserted(() -> {
				cluster.tables(1).compare().join();
				assertThat(cluster.health(1)).contains("Too few nodes");
			});
		}
	}

	@Test
	void rowsThatDifferStayIfTheyCannotBeCopied() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book");
			cluster.jdbc(3).update("UPDATE stock SET amount = 7");
			cluster.compare();
			// Each name that a copy could get is taken.
			IntStream.range(0, 120)
				.mapToObj((second) -> LocalDateTime.now(ZoneOffset.UTC).plusSeconds(second))
				.map(DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT)::format)
				.forEach((time) -> cluster.jdbc(3)
					.execute("CREATE VIEW IF NOT EXISTS omnipaxos_aside_%s_1_stock AS SELECT 1".formatted(time)));

			assertThatThrownBy(() -> cluster.rebuild(3)).hasMessageContaining("The rows stay");

			assertThat(cluster.health(3)).startsWith("tables-diverged").contains("can't be copied");
			assertThat(cluster.sum(3)).isEqualTo(7);
		}
	}

	@Test
	void aRebuildThatFailsInTheProjectionsOwnCodeIsNoDamage() {
		try (TableCluster cluster = new TableCluster(3, FromSnapshot.class)) {
			cluster.order("book");
			cluster.compare();
			cluster.jdbc(3)
				.execute("CREATE TABLE note (item VARCHAR(20) REFERENCES stock); INSERT INTO note VALUES ('book')");
			ComparedProjection stock = cluster.tables(3).projections().get(0);

			var _ = stock.rebuild();
			await().until(() -> cluster.health(3).startsWith("rebuild-failed"));

			assertThat(stock.hasDamagedIndex()).isFalse();
		}
	}

	@Test
	void aNodeThatServesDisputedRowsKeepsItsStorage() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book");
			cluster.compare();
			assertThat(cluster.tables(1).projections().get(0).refillObstacle()).isEmpty();

			cluster.jdbc(3).update("DELETE FROM stock");
			cluster.compare();

			assertThat(cluster.tables(1).projections().get(0).refillObstacle()).get().asString().contains("last copy");
			assertThat(cluster.tables(3).projections().get(0).refillObstacle()).isEmpty();
		}
	}

	@Test
	void anIdentityColumnIsNamedAndNotRepaired() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			for (int pid : List.of(1, 2, 3)) {
				cluster.jdbc(pid)
					.execute("ALTER TABLE stock ADD id INT GENERATED BY DEFAULT AS IDENTITY (START WITH %s)"
						.formatted(1 + pid / 3));
				cluster.deploy(pid, Stock.class);
			}
			cluster.at(1).orders().append(new Order("book", 1)).join();
			await().until(() -> cluster.compare().contains("differs on node 3"));

			cluster.tables(3).repair();

			assertThat(cluster.health(3)).startsWith("tables-diverged").contains("the identity column stock.ID");
			assertThat(cluster.tables(3).repairs()).isZero();
		}
	}

	private static List<String> itemsAside(TableCluster cluster, int pid) {
		return cluster.jdbc(pid)
			.queryForList("SELECT table_name FROM information_schema.tables WHERE table_name LIKE 'OMNIPAXOS_ASIDE%'",
					String.class)
			.stream()
			.flatMap((table) -> cluster.jdbc(pid)
				.queryForList("SELECT item FROM %s ORDER BY 1".formatted(table), String.class)
				.stream())
			.toList();
	}

	@Test
	void nodesOfOtherReleasesAndPausedOnesAreLeftOut() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book");
			cluster.deploy(3, Unnamed.class);
			awaitLeftOut(cluster, "not answered");
			cluster.deploy(3, Dozens.class);
			awaitLeftOut(cluster, "other projections, versions");
			cluster.deploy(3, Stock.class);
			assertThat(cluster.compare()).isEqualTo(EQUAL);
			cluster.jdbc(3).execute("ALTER TABLE stock ADD note VARCHAR DEFAULT 'new'");
			awaitLeftOut(cluster, "columns");
			cluster.at(3).orders().pause("stock");
			awaitLeftOut(cluster, "paused");
			assertThat(List.of(1, 2, 3)).map(cluster::health).containsOnly("");
		}
	}

	@Test
	void aTableThatCannotBeReadIsReported() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book");
			cluster.jdbc(3).execute("DROP TABLE stock");
			awaitLeftOut(cluster, "can't be read");
			assertThat(cluster.health(3)).startsWith("tables-unreadable");
		}
	}

	@Test
	void twoCoordinatorsFinishNextToASilentNode() {
		try (TableCluster cluster = new TableCluster(3, Stock.class)) {
			cluster.order("book");
			cluster.deploy(3, Unnamed.class);
			cluster.order("pen");
			assertThat(List.of(cluster.tables(1).compare(), cluster.tables(2).compare()))
				.allSatisfy((result) -> assertThat(result).succeedsWithin(Patience.LIMIT)
					.asString()
					.contains("equal on nodes 1, 2"));
		}
	}

	private static void awaitLeftOut(TableCluster cluster, String reason) {
		await().ignoreExceptions()
			.untilAsserted(() -> assertThat(cluster.tables(1).compare().join())
				.startsWith("The tables are equal on nodes 1, 2. Node 3 is left out")
				.contains(reason));
	}

}
