package com.example.checkout;

import java.time.Duration;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
@OmniPaxosTest(nodes = 1)
class CheckoutClusterTests {

	@Test
	void shipsAfterTwoDays(TestCluster cluster) {
		DurableWork work = cluster.bean(1, DurableWork.class);
		work.start("order-17", Checkout::fulfil, new Checkout.Order("book", 1999)).join();
		await().until(() -> work.status("order-17").join().orElseThrow().state() == WorkStatus.State.WAITING);

		cluster.pass(Duration.ofDays(2));

		assertThat(work.result("order-17", String.class).join()).isEqualTo("parcel-1");
	}

}
