package com.example.rooms;

import java.time.Duration;

import io.omnipaxos.work.DurableWork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@SpringBootTest(properties = "spring.sql.init.schema-locations=classpath:com/example/rooms/schema.sql")
class BookingsTests {

	@Test
	void onlyABookingThatCommitsGetsAnInvoice(@Autowired Bookings bookings, @Autowired DurableWork work,
			@Autowired TransactionTemplate transactions, @Autowired JdbcClient jdbc) {
		transactions.executeWithoutResult((status) -> {
			bookings.book("rolled back");
			status.setRollbackOnly();
		});
		bookings.book("committed");

		assertThat(work.result("committed", Void.class)).succeedsWithin(Duration.ofMinutes(1));
		assertThat(work.status("rolled back").join()).isEmpty();
		assertThat(jdbc.sql("SELECT booking FROM invoice").query(String.class).list()).containsExactly("committed");
	}

}
