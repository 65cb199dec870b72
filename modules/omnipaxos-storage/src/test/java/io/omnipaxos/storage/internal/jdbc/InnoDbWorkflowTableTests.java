package io.omnipaxos.storage.internal.jdbc;

import java.util.List;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The table of workflows on MySQL and MariaDB, in databases whose default is Latin-1. */
@Tag("full")
@Isolated("Changes a setting of the servers")
@ParameterizedClass
@CsvSource({ "MARIADB, MARIADB", "MARIADB, MYSQL", "MYSQL, MYSQL" })
class InnoDbWorkflowTableTests extends WorkflowTableContract {

	private final InnoDb server;

	private final InnoDb driver;

	private final String url;

	InnoDbWorkflowTableTests(InnoDb server, InnoDb driver) {
		this.server = server;
		this.driver = driver;
		this.url = server.newDatabase().replace(server.platform(), driver.platform());
	}

	@Override
	DataSource newDatabase() {
		this.server.execute("alter database %s character set latin1".formatted(InnoDb.nameOf(this.url)));
		return this.driver.dataSource(this.url);
	}

	@Override
	DataSource inAnotherZone() {
		return this.driver.dataSource(
				this.url + "&connectionTimeZone=-05:00&forceConnectionTimeZoneToSession=true&preserveInstants=true");
	}

	@Override
	String inUtc(String column) {
		return "cast(%s as char)".formatted(column);
	}

	@Override
	DataSource ofReader() {
		String name = InnoDb.nameOf(this.url);
		this.server.execute("create user " + name);
		this.server.execute("grant select on %1$s.* to %1$s".formatted(name));
		return this.driver.dataSource(this.url.replace("user=root", "user=" + name));
	}

	/** Such a session stores a zero where a column refuses a null. */
	@Test
	void theDeadlineHoldsWithoutTheStrictMode() {
		try (WorkflowTable lax = tableIn(
				this.driver.dataSource(this.url + "&jdbcCompliantTruncation=false&sessionVariables=sql_mode=''"))) {
			assertThatExceptionOfType(StorageException.class)
				.isThrownBy(() -> lax.write(List.of(waiting("a", 1), waiting("b", 1)), STARTED));
			assertThat(lax.heads(List.of("a", "b"))).isEmpty();
		}
	}

	@Test
	void aReplicaDoesNotSayThatARowIsMissing() {
		this.server.execute("set global read_only = on");
		try {
			assertThatExceptionOfType(StorageUnavailableException.class)
				.isThrownBy(() -> this.table.heads(List.of("a")))
				.withMessageContaining("read-only replica");
		}
		finally {
			this.server.execute("set global read_only = off");
		}
	}

}
