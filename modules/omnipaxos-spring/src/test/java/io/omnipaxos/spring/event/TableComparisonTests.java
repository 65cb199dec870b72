package io.omnipaxos.spring.event;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.TableCluster.Dozens;
import io.omnipaxos.spring.event.TableCluster.FromSnapshot;
import io.omnipaxos.spring.event.TableCluster.Stock;
import io.omnipaxos.spring.event.TableCluster.Tickets;
import io.omnipaxos.spring.event.TableCluster.Unnamed;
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
