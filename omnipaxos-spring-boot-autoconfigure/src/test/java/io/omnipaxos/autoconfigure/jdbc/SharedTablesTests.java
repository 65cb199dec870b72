package io.omnipaxos.autoconfigure.jdbc;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.support.internal.shared.SharedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** Applications with a cluster name start after the logs of {@code kv} have arrived. */
class SharedTablesTests {

	private final DataSource database = new DriverManagerDataSource(
			"jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));

	@BeforeEach
	void restore() {
		try (JdbcSharedStorage tables = new JdbcSharedStorage(this.database, "kv")) {
			tables.createTables();
			tables.replace(List.of(), List.of(new SharedLog("seats", 1, null, null)));
		}
	}

	@Test
	void anotherNameOnlyStartsEmptyOnceAnInstanceHasUsedThem() {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class).isThrownBy(() -> start("shop"))
			.withMessageContainingAll("set it to 'kv'", "'database-kv'");

		start("kv");

		assertThatNoException().isThrownBy(() -> start("shop"));
	}

	@Test
	void anotherNameStartsIfTheyAreGivenUp() {
		assertThatNoException().isThrownBy(() -> start("shop", "database-kv"));
	}

	@Test
	void anApplicationThatHasLogsStarts() {
		try (JdbcSharedStorage tables = new JdbcSharedStorage(this.database, "books")) {
			tables.register(List.of(new SharedLog("seats", 2, null, null)));
		}
		assertThatNoException().isThrownBy(() -> start("books"));
	}

	@Test
	void aDatabaseThatCannotRunTheStatementsIsRefused() {
		SharedTables tables = new SharedTables(new DriverManagerDataSource(
				"jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1;MODE=Oracle".formatted(UUID.randomUUID())), "kv");
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> tables.prepare(new OmniPaxosJdbcProperties(), true, List.of()))
			.withMessageContainingAll("The database can't keep the logs", "docs/deploy/database.md");
	}

	/** Such as the one that Spring Boot creates if the URL is missing. */
	@Test
	void aDatabaseInMemoryIsNotSaidToSurviveTheInstances() {
		DatabaseFormation formation = new DatabaseFormation("kv", new SharedTables(this.database, "kv"), null, 1 << 20);
		assertThat(formation.safety(formation.transport().storage()).survives()).startsWith("until this process ends");
	}

	@Test
	void aDatabaseFileIsNotSaidToBeShared(@TempDir Path directory) {
		SharedTables tables = new SharedTables(new DriverManagerDataSource("jdbc:h2:" + directory.resolve("kv")), "kv");
		DatabaseFormation formation = new DatabaseFormation("kv", tables, null, 1 << 20);
		assertThat(formation.safety(formation.transport().storage()).place()).endsWith("other machines don't share");
	}

	@Test
	void theUrlOfTheLogsAlsoServesTheWatchOfTheirDataSource() {
		SharedTables tables = new SharedTables(this.database, ((DriverManagerDataSource) this.database).getUrl(), "kv");
		DatabaseFormation formation = new DatabaseFormation("kv", tables, null, 1 << 20);

		assertThat(formation.bypassOf(this.database)).isNotNull();
		assertThat(formation.bypassOf(new DriverManagerDataSource("jdbc:h2:mem:other"))).isNull();
	}

	@Test
	void theUrlOfTheLogsHasToLeadToTheSameTables() {
		String same = ((DriverManagerDataSource) this.database).getUrl();
		assertThatNoException().isThrownBy(() -> startAt(same));
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> startAt(same.replace("mem:", "mem:other")))
			.withMessageContaining("the same database and schema");
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> startAt("jdbc:unknown:shop?password=sesame"))
			.withMessageContaining("must be a JDBC URL")
			.withMessageNotContaining("sesame");
	}

	private void startAt(String url) {
		new SharedTables(this.database, url, "kv").prepare(new OmniPaxosJdbcProperties(), true, List.of());
	}

	private void start(String cluster, String... givenUp) {
		new SharedTables(this.database, cluster).prepare(new OmniPaxosJdbcProperties(), true, List.of(givenUp));
	}

}
