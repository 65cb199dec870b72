package io.omnipaxos.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import io.omnipaxos.spring.event.Projection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.init.DataSourceInitializer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

class H2MigrationCheckTests {

	@TempDir
	private Path directory;

	@Test
	void noMigrationRunsWhileTheRowsOfATableAreInItsCopy() throws IOException {
		new JdbcTemplate(new DriverManagerDataSource(url()))
			.execute("create table omnipaxos_projection (name int); create table orders_copy_3_0 as select 1 id");
		Path schema = Files.writeString(this.directory.resolve("schema.sql"),
				"create table if not exists orders (id int)");

		application()
			.withPropertyValues("spring.sql.init.mode=always", "spring.sql.init.schema-locations=" + schema.toUri())
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("the rows of ORDERS are only in ORDERS_COPY_3_0"));
	}

	@Test
	void anInitializerWithoutScriptsLeavesTheDatabaseUnopened() {
		application().run((context) -> assertThat(context).hasNotFailed());
		assertThat(this.directory).isEmptyDirectory();
	}

	@Test
	void anotherDatabaseIsAskedForNoConnection() {
		List<String> asked = new ArrayList<>();
		check(new DriverManagerDataSource("jdbc:postgresql://127.0.0.1/reports") {

			@Override
			public Connection getConnection() throws SQLException {
				asked.add(getUrl());
				throw new SQLException("The database is down");
			}

		});
		assertThat(asked).isEmpty();
	}

	@Test
	void aLazyDataSourceThatHasNoTenantYetDoesNotEndTheStart() {
		LazyConnectionDataSourceProxy lazy = new LazyConnectionDataSourceProxy();
		lazy.setDefaultAutoCommit(true);
		lazy.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
		lazy.setTargetDataSource(new DriverManagerDataSource() {

			@Override
			public Connection getConnection() {
				throw new IllegalStateException("There is no tenant");
			}

		});
		assertThatNoException().isThrownBy(() -> check(lazy));
	}

	private static void check(DataSource dataSource) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerSingleton("orders", new Orders());
		DataSourceInitializer migration = new DataSourceInitializer();
		migration.setDataSource(dataSource);
		new H2MigrationCheck(beans).postProcessBeforeInitialization(migration, "migration");
	}

	private ApplicationContextRunner application() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
					DataSourceAutoConfiguration.class, DataSourceInitializationAutoConfiguration.class))
			.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", "omnipaxos.storage.type=memory",
					"spring.datasource.url=" + url())
			.withBean(Orders.class);
	}

	private String url() {
		return "jdbc:h2:" + this.directory.resolve("shop");
	}

	@Projection(name = "orders")
	static class Orders {

	}

}
