package io.omnipaxos.boot.test.shop;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.TestSteps;
import io.omnipaxos.work.WorkStatus;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** As users test durable methods: with nodes, and without any. */
@Tag("full")
@OmniPaxosTest(nodes = 3)
class OrderTests {

	@Test
	void anOrderWaitsForDays(TestCluster cluster) {
		cluster.bean(1, DurableWork.class).start("order-17", Orders::fulfil, "book").join();
		awaitStep(cluster, "cool off");

		cluster.pass(Duration.ofDays(2));
		awaitStep(cluster, "approval");
		cluster.bean(2, DurableWork.class).answer("order-17", "approval", true).join();
		assertThat(cluster.bean(1, DurableWork.class)
			.result("order-17", Integer.class)
			.orTimeout(Patience.SECONDS, TimeUnit.SECONDS)
			.join()).isEqualTo(1);
	}

	/** A workflow shows a step a moment before it waits there, and its delay begins. */
	private static void awaitStep(TestCluster cluster, String step) {
		Awaitility.await()
			.until(() -> cluster.bean(2, DurableWork.class)
				.status("order-17")
				.join()
				.filter((status) -> status.state() == WorkStatus.State.WAITING && step.equals(status.step()))
				.isPresent());
	}

	@Test
	void anOrderThatIsNotApprovedSellsNothing(TestCluster cluster) {
		Replicated<Sales> sales = cluster.replicated(1, Sales.class);
		TestSteps steps = new TestSteps().answer("approval", false);

		assertThat(new Orders(new Shop(sales)).fulfil("pen", steps)).isZero();
		assertThat(steps.names()).containsExactly("cool off", "approval");
	}

}
