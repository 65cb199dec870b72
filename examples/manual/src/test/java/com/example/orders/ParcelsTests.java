package com.example.orders;

import io.omnipaxos.work.TestSteps;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class ParcelsTests {

	@Test
	void aDayWithoutAScanCausesAReminder() {
		TestSteps steps = new TestSteps().send("scan", null).send("scan", "delivered");

		new Parcels(mock(Warehouse.class)).track(new Order("book", 1999), steps);

		assertThat(steps.names()).containsExactly("scan#1", "remind 1", "scan#2");
	}

}
