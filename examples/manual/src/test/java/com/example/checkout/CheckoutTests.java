package com.example.checkout;

import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.TestSteps;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class CheckoutTests {

	private final RecordedServices services = new RecordedServices();

	private final Checkout checkout = new Checkout(this.services);

	private final Checkout.Order order = new Checkout.Order("book", 1999);

	@Test
	void shipsOnceTheItemIsInStock() {
		TestSteps steps = new TestSteps().send("in stock", true);

		assertThat(this.checkout.preorder(this.order, steps)).isEqualTo("parcel-1");
		assertThat(this.services.calls()).containsExactly("charge", "ship");
	}

	@Test
	void aFailedPaymentIsRefundedWhenTheOrderIsCancelled() {
		this.services.takeBankDown();
		TestSteps steps = new TestSteps();

		assertThatExceptionOfType(StepFailedException.class)
			.isThrownBy(() -> this.checkout.preorder(this.order, steps));
		steps.cancel();

		assertThat(this.services.calls()).containsExactly("charge", "charge", "charge", "refund");
	}

}
