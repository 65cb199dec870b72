package com.example.seats;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.Replicated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
@OmniPaxosTest(nodes = 1, properties = "spring.sql.init.schema-locations=classpath:com/example/seats/schema.sql")
class SeatsTests {

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	@Test
	void aHoldEndsAfterTenMinutes(TestCluster cluster) {
		Replicated<Holds> holds = cluster.replicated(1, Holds.class);
		assertThat(holds.submit(new Holds.Hold("A1", "Ada")).join()).isTrue();

		cluster.pass(Duration.ofMinutes(11));

		await().until(() -> !holds.read((state) -> state.isHeld("A1")).join());
	}

	@Test
	void aBookingIsPaid(TestCluster cluster) {
		Replicated<Seats> seats = cluster.replicated(1, Seats.class);
		seats.submit(new Seats.Book("B1", "Ada")).join();

		await().atMost(PATIENCE).until(() -> seats.read((state) -> state.isPaid("B1")).join());
	}

	@Test
	void aBookingReachesItsTable(TestCluster cluster) {
		cluster.replicated(1, Seats.class).submit(new Seats.Book("C1", "Grace")).join();

		JdbcClient jdbc = cluster.bean(1, JdbcClient.class);
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(
					jdbc.sql("SELECT customer FROM booking WHERE seat = 'C1'").query(String.class).list())
				.containsExactly("Grace"));
	}

	@Test
	void aListenerGetsTheBookings(TestCluster cluster) {
		Replicated<Seats> seats = cluster.replicated(1, Seats.class);
		Map<String, String> seatsByCustomer = new ConcurrentHashMap<>();
		Subscription subscription = seats.followEvents(Seats.Booked.class, 0, (events, next) -> {
			for (Event<Seats.Booked> event : events) {
				seatsByCustomer.put(event.value().customer(), event.value().seat());
			}
		}, FollowOptions.DEFAULT.named("search").retrying());

		seats.submit(new Seats.Book("D1", "Edsger")).join();

		await().atMost(PATIENCE).untilAsserted(() -> assertThat(seatsByCustomer).containsEntry("Edsger", "D1"));
		subscription.close();
	}

}
