package io.omnipaxos.boot.test.shop;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.node.state.Replicated;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Like a user's test: an application on three nodes, with faults. */
@Tag("full")
@OmniPaxosTest(nodes = 3)
class ShopTests {

	private final TestCluster cluster;

	ShopTests(TestCluster cluster) {
		this.cluster = cluster;
	}

	@Test
	void everyNodeIsAnApplicationOfItsOwn() {
		assertThat(this.cluster.running()).containsExactly(1L, 2L, 3L);
		assertThat(this.cluster.bean(1, Shop.class)).isNotSameAs(this.cluster.bean(2, Shop.class));
		assertThatIllegalArgumentException().isThrownBy(() -> this.cluster.bean(4, Shop.class))
			.withMessage("There is no node 4, but [1, 2, 3]");
	}

	@Test
	void aNodeThatWasCutOffComesToHoldTheSame() {
		this.cluster.isolate(3);
		int sold = this.cluster.bean(1, Shop.class).sell("cut");
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> this.cluster.bean(3, Shop.class)
			.sales()
			.read((sales) -> sales.sold("cut"))
			.orTimeout(500, TimeUnit.MILLISECONDS)
			.join());

		this.cluster.heal();
		this.cluster.awaitSame();
		assertThat(this.cluster.replicated(3, Sales.class).readLocal((sales) -> sales.sold("cut")).join())
			.isEqualTo(sold);
	}

	@Test
	void whatIsScheduledIsAppliedAsTimePasses() {
		Replicated<Sales> sales = this.cluster.replicated(1, Sales.class);
		sales.submitLater(Instant.now().plus(Duration.ofHours(1)), new Sell("later")).join();
		assertThat(sales.read((it) -> it.sold("later")).join()).isZero();

		this.cluster.pass(Duration.ofHours(1));
		Awaitility.await().until(() -> sales.readLocal((it) -> it.sold("later")).join() == 1);
		this.cluster.awaitSame();
	}

	@Test
	void aNodeThatWasKilledComesBackWithWhatItHad() {
		this.cluster.bean(1, Shop.class).sell("killed");
		this.cluster.kill(1);
		assertThat(this.cluster.running()).containsExactly(2L, 3L);
		int sold = this.cluster.bean(2, Shop.class).sell("killed");

		this.cluster.restart(1);
		this.cluster.awaitSame();
		assertThat(this.cluster.bean(1, Shop.class).sales().readLocal((sales) -> sales.sold("killed")).join())
			.isEqualTo(sold);
	}

}
