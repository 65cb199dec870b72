package io.omnipaxos.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseServer;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.callback.Callback;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Flyway meets a new database in which the storage tool has created its tables. */
@Tag("full")
@Isolated
@EnabledIf("io.omnipaxos.test.internal.DatabaseServer#hasPostgreSql")
class FirstMigrationTests {

	@AutoClose
	private static DatabaseServer server;

	@TempDir
	private Path migrations;

	@BeforeAll
	static void startServer(@TempDir Path directory) throws IOException {
		server = DatabaseServer.postgreSql(directory.resolve("data"), FreePorts.take());
	}

	@BeforeEach
	void reset() throws IOException {
		jdbc(server.url()).execute("drop schema public cascade; create schema public");
		Files.writeString(this.migrations.resolve("V0__country.sql"), "create table country (id int)");
		Files.writeString(this.migrations.resolve("V1__customer.sql"), "create table customer (id int)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "enabled=true", "baseline-on-migrate=true", "validate-on-migrate=false",
			"create-schemas=false", "table=omnipaxos_history", "schemas=public,archive" })
	void allMigrationsRun(String setting) {
		assertApplies(restoredTo(server.url()).withPropertyValues("spring.flyway." + setting), "country", "customer");
		assertThat(jdbc(server.url()).queryForList("select * from country, customer")).isEmpty();
	}

	@Test
	@Tag("long")
	@EnabledIf("io.omnipaxos.test.internal.DatabaseServer#hasMySql")
	void allMigrationsRunOnMySql(@TempDir Path directory) throws IOException {
		try (DatabaseServer mySql = DatabaseServer.mySql(directory.resolve("data"), FreePorts.take())) {
			jdbc(mySql.url()).execute("create database shop");

			assertApplies(restoredTo(mySql.url().replace("/?", "/shop?")), "country", "customer");
		}
	}

	@Test
	void allMigrationsRunAfterAStrategyHasRepairedTheHistory() {
		assertApplies(restoredTo(server.url()).withBean(FlywayMigrationStrategy.class, () -> (flyway) -> {
			flyway.repair();
			flyway.migrate();
		}), "country", "customer");
	}

	@Test
	void theApplicationKeepsItsCallbacksToItself() {
		ApplicationContextRunner application = restoredTo(server.url()).withBean(FlywayConfigurationCustomizer.class,
				() -> (flyway) -> flyway.callbacks(new Callback[0]));

		assertApplies(application, "country", "customer");
		application.run((context) -> assertThat(context).doesNotHaveBean(Callback.class));
	}

	@Test
	void aStrategyCanStillSetABaseline() {
		assertApplies(restoredTo(server.url()).withBean(FlywayMigrationStrategy.class, () -> Flyway::baseline),
				"<< Flyway Baseline >>");
	}

	@ParameterizedTest
	@ValueSource(strings = { "table invoice (id int)", "view answer as select 42" })
	void aSchemaWithAnObjectOfTheApplicationIsStillRefused(String object) {
		jdbc(server.url()).execute("create " + object);

		restoredTo(server.url())
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("non-empty schema"));
	}

	private ApplicationContextRunner restoredTo(String url) {
		try (JdbcSharedStorage storage = new JdbcSharedStorage(new DriverManagerDataSource(url), "shop")) {
			storage.createTables();
		}
		return new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withPropertyValues("spring.application.name=shop", "omnipaxos.cluster.discovery=database",
					"spring.datasource.url=" + url, "spring.data.jpa.repositories.enabled=false",
					"spring.flyway.locations=filesystem:" + this.migrations);
	}

	private static void assertApplies(ApplicationContextRunner application, String... descriptions) {
		application.run((context) -> assertThat(context.getBean(Flyway.class).info().applied())
			.filteredOn(MigrationInfo::isVersioned)
			.extracting(MigrationInfo::getDescription)
			.containsExactly(descriptions));
	}

	private static JdbcTemplate jdbc(String url) {
		return new JdbcTemplate(new DriverManagerDataSource(url));
	}

	@EnableAutoConfiguration(exclude = HibernateJpaAutoConfiguration.class)
	static class Application {

	}

}
