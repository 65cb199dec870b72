package io.omnipaxos.autoconfigure;

import java.nio.file.Path;

import io.omnipaxos.spring.event.Projection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

class H2MigrationCheckTests {

	@Test
	void noMigrationRunsWhileTheRowsOfATableAreInItsCopy(@TempDir Path directory) {
		String url = "jdbc:h2:" + directory.resolve("shop");
		new JdbcTemplate(new DriverManagerDataSource(url))
			.execute("create table omnipaxos_projection (name int); create table orders_copy_3_0 as select 1 id");

		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
					DataSourceAutoConfiguration.class, DataSourceInitializationAutoConfiguration.class))
			.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", "omnipaxos.storage.type=memory",
					"spring.datasource.url=" + url)
			.withBean(Orders.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("the rows of ORDERS are only in ORDERS_COPY_3_0"));
	}

	@Projection(name = "orders")
	static class Orders {

	}

}
