package com.example.trips;

import java.time.Duration;

import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkFailedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.inOrder;

@Tag("full")
@SpringBootTest
class TripsTests {

	@Autowired
	private DurableWork work;

	@MockitoBean
	private Agency agency;

	@Test
	void theHotelIsCancelledWhenTheFlightIsSoldOut() {
		willThrow(new SoldOut()).given(this.agency).bookFlight("trip-17", "Lisbon");

		this.work.start("trip-17", Trips::book, "Lisbon").join();

		assertThat(this.work.result("trip-17", Void.class)).failsWithin(Duration.ofSeconds(30))
			.withThrowableThat()
			.withCauseInstanceOf(WorkFailedException.class)
			.withMessageContaining("undone after a failure: ");
		InOrder calls = inOrder(this.agency);
		calls.verify(this.agency).bookHotel("trip-17", "Lisbon");
		calls.verify(this.agency).cancelFlight("trip-17");
		calls.verify(this.agency).cancelHotel("trip-17");
	}

}
