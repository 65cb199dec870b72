package com.example.bookshop;

import java.util.UUID;
import java.util.stream.Stream;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.web.server.ResponseStatusException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag("full")
@OmniPaxosTest(properties = "spring.flyway.locations=classpath:db/bookshop")
class BookshopTests {

	@Test
	void threeNodesSellTheLastBookOnce(TestCluster cluster) {
		cluster.bean(1, ShopController.class).changeStock(UUID.randomUUID(), "book", 1);

		Stream<Boolean> sold = Stream.of(1, 2, 3)
			.parallel()
			.map((pid) -> cluster.bean(pid, ShopController.class).changeStock(UUID.randomUUID(), "book", -1));

		assertThat(sold).containsExactlyInAnyOrder(true, false, false);
		cluster.assertTablesRebuild();
	}

	@Test
	void anAddressIsTakenOnceAndARepeatedRequestGetsItsAnswer(TestCluster cluster) {
		UUID id = UUID.randomUUID();

		assertThat(cluster.bean(1, ShopController.class).register(id, "ada@example.com")).isTrue();
		assertThat(cluster.bean(2, ShopController.class).register(UUID.randomUUID(), "ada@example.com")).isFalse();
		assertThat(cluster.bean(3, ShopController.class).register(id, "ada@example.com")).isTrue();
		cluster.assertTablesRebuild();
	}

	@Test
	void anAddressThatIsTooLongDoesNotStopTheShop(TestCluster cluster) {
		ShopController shop = cluster.bean(1, ShopController.class);

		assertThatExceptionOfType(ResponseStatusException.class)
			.isThrownBy(() -> shop.register(UUID.randomUUID(), "a".repeat(101)));
		assertThat(shop.register(UUID.randomUUID(), "a".repeat(100))).isTrue();
	}

}
