package com.example.orders;

import io.omnipaxos.work.TestSteps;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class CheckedOrdersTests {

	private final CheckedOrders orders = new CheckedOrders(mock(Warehouse.class));

	@Test
	void onlyOrdersThatHaveNotShippedAreChecked() {
		TestSteps fresh = new TestSteps();
		this.orders.deliver(new Order("book", 1999), fresh);
		assertThat(fresh.names()).containsExactly("fraud check", "ship", "return period");

		TestSteps shipped = new TestSteps().past("fraud check");
		this.orders.deliver(new Order("book", 1999), shipped);
		assertThat(shipped.names()).containsExactly("ship", "return period");
	}

}
