package io.omnipaxos.work;

import java.time.Duration;
import java.util.UUID;
import java.util.stream.IntStream;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.work.internal.heap.Shares;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** A caller on a database starts more than the room holds, as fast as it can. */
@Tag("full")
class BurstTests {

	private static final int ROOM = 4 << 20;

	private static final String LARGE = "x".repeat(ROOM / 100);

	@Test
	void workflowsThatWaitAreSlowedDownAndNotRefused() {
		burst("approve");
	}

	@Test
	void jobsThatFailLeaveRoomForOtherMethods() {
		burst("call");
	}

	private static void burst(String method) {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:%s;DB_CLOSE_DELAY=30".formatted(UUID.randomUUID()));
		try (JdbcSharedStorage storage = new JdbcSharedStorage(database, "shop")) {
			storage.createTables();
		}
		Shares shares = new Shares(ROOM / 12, 2000, Duration.ofSeconds(30));
		try (WorkCluster cluster = new WorkCluster(database, shares, new Methods())) {
			IntStream.range(0, 3).forEach((node) -> Room.of(cluster.stock(node).log()).limit(ROOM));
			DurableWork work = cluster.work(0);

			IntStream.range(0, 120).forEach((number) -> answer(work.enqueue(method, LARGE)));

			assertThat(answer(work.start("order", "approve", "tea"))).isTrue();
			assertThat(answer(work.count()).values().stream().mapToInt(Integer::intValue).sum()).isEqualTo(121);
		}
	}

	static class Methods {

		@Durable(name = "approve")
		void approve(String text, Steps steps) {
			steps.await("approval", String.class);
		}

		@Durable(name = "call")
		void call(String text) {
			throw new IllegalStateException("The receiver is down");
		}

	}

}
