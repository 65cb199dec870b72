package com.example.shop;

import com.example.shop.Subscriptions.Subscription;
import io.omnipaxos.work.TestSteps;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class ShopStepsTests {

	@Test
	void aSubscriptionContinuesWithTheNextMonth() {
		TestSteps steps = new TestSteps();
		Subscriptions subscriptions = new Subscriptions(mock(Backend.class));

		Object next = steps.untilRestart(() -> subscriptions.bill(new Subscription("ann", 1), steps));

		assertThat(next).isEqualTo(new Subscription("ann", 2));
	}

	@Test
	void aParcelWithoutNewsIsLost() {
		assertThat(new Shipping(mock(Backend.class)).deliver("order-17", new TestSteps())).isEqualTo("lost");
	}

	@Test
	void aPurchasePublishesItsStages() {
		TestSteps steps = new TestSteps().answer("packed", true);
		new Purchases(new ShopApplication().backend()).buy("order-17", steps);
		assertThat(steps.published("stage")).containsExactly("packing", "shipped");
	}

}
