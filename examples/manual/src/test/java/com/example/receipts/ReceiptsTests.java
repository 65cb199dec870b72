package com.example.receipts;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The page on jobs. */
@Tag("full")
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE)
class ReceiptsTests {

	private static final Queue<String> SENT = new ConcurrentLinkedQueue<>();

	@Test
	void anOrderGetsItsReceiptAndItsInvoice(@Autowired Checkout checkout, @Autowired JdbcClient jdbc) {
		jdbc.sql("CREATE TABLE orders (id VARCHAR(9)); CREATE TABLE invoice (id VARCHAR(9))").update();
		checkout.place(new Checkout.Order("16", "ann"));

		await().until(() -> SENT.contains("16"));
		await().until(() -> jdbc.sql("SELECT id FROM invoice").query(String.class).list().equals(List.of("16")));
	}

	@Test
	void aCallStartsAJobNowOrLater(@Autowired DurableWork work) {
		OrderPlaced order = new OrderPlaced("17", "bob");
		String id = work.enqueue(Receipts::send, order).join();
		String later = work.enqueueAt(Instant.now().plus(Duration.ofDays(3)), Receipts::send, order).join();
		boolean isNew = work.enqueue("receipt-17", Receipts::send, order).join();

		assertThat(isNew).isTrue();
		assertThat(work.enqueue("receipt-17", Receipts::send, order).join()).isFalse();
		List.of(id, "receipt-17").forEach((one) -> work.result(one, Void.class).join());
		await().until(() -> work.status(later).join().orElseThrow().state() == State.WAITING);
		work.cancel(later).join();
		await().until(() -> work.status(later).join().orElseThrow().state() == State.CANCELLED);
		assertThat(SENT).filteredOn("17"::equals).hasSize(2);
	}

	@Test
	void oneCallStartsManyJobs(@Autowired DurableWork work) {
		List<OrderPlaced> orders = List.of(new OrderPlaced("18", "ann"), new OrderPlaced("19", "bob"));
		List<String> ids = work.enqueueAll(Receipts::send, orders).join();

		ids.forEach((id) -> work.result(id, Void.class).join());
		assertThat(SENT).containsOnlyOnce("18", "19");
	}

	@SpringBootApplication
	static class Application {

		@Bean
		Mail mail() {
			return SENT::add;
		}

	}

}
