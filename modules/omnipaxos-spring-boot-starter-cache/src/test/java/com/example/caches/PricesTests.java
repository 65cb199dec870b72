package com.example.caches;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

@OmniPaxosTest(classes = PricesTests.Application.class,
		properties = "spring.cache.caffeine.spec=maximumSize=10000,expireAfterWrite=10m")
@Tag("full")
class PricesTests {

	@Test
	void changeAtOneInstanceIsSeenAtTheOther(TestCluster cluster) {
		cluster.bean(1, JdbcClient.class).sql("CREATE TABLE price AS SELECT 'book' sku, 100 cents").update();
		assertThat(cluster.bean(2, Prices.class).find("book")).isEqualTo(100);
		cluster.bean(1, Prices.class).change("book", 120);
		assertThat(cluster.bean(2, Prices.class).find("book")).isEqualTo(120);
	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Prices.class)
	static class Application {

		@Bean
		JdbcClient jdbc() {
			return JdbcClient.create(new DriverManagerDataSource("jdbc:h2:mem:prices;DB_CLOSE_DELAY=-1"));
		}

	}

}
