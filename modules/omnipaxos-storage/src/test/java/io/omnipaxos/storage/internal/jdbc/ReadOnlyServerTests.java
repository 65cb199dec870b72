package io.omnipaxos.storage.internal.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGConnectionPoolDataSource;
import org.postgresql.ds.PGSimpleDataSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.commands;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A server that is read-only, like one that is about to be promoted during a fail-over.
 */
@Tag("long")
class ReadOnlyServerTests {

	private final AtomicInteger connections = new AtomicInteger();

	@Test
	void aWriteWaitsUntilPostgreSqlTakesWrites() {
		PGConnectionPoolDataSource schema = Postgres.newSchema();
		String role = schema.getCurrentSchema();
		PGSimpleDataSource administrator = new PGSimpleDataSource();
		administrator.setUrl(schema.getUrl());
		administrator.setUser(Postgres.USER);
		Schemas.create(administrator, "postgresql");
		Postgres.execute("create role %s login".formatted(role));
		Postgres.execute("grant all on schema %1$s to %1$s".formatted(role));
		Postgres.execute("grant all on all tables in schema %1$s to %1$s".formatted(role));
		PGSimpleDataSource server = new PGSimpleDataSource();
		server.setUrl(schema.getUrl());
		server.setUser(role);

		isWaitedFor(server, () -> {
			Postgres.execute("alter role %s set default_transaction_read_only = on".formatted(role));
			Postgres
				.execute("select pg_terminate_backend(pid) from pg_stat_activity where usename = '%s'".formatted(role));
		}, () -> Postgres.execute("alter role %s reset default_transaction_read_only".formatted(role)));
	}

	/**
	 * Simulated by a trigger, because all users of this server may write in spite of the
	 * option.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1036, 1290, 1836 })
	void aWriteWaitsUntilMariaDbTakesWrites(int error) {
		DataSource server = InnoDb.MARIADB.dataSource(InnoDb.MARIADB.newDatabase());
		Schemas.create(server, "mariadb");
		LogRows.execute(server, "create table option_read_only (value integer)");
		LogRows.execute(server, """
				create trigger refuse before update on omnipaxos_log for each row
				if exists (select * from option_read_only) then
					signal sqlstate 'HY000' set mysql_errno = %d, message_text = 'running with --read-only';
				end if""".formatted(error));

		isWaitedFor(server, () -> LogRows.execute(server, "insert into option_read_only values (1)"),
				() -> LogRows.execute(server, "delete from option_read_only"));
	}

	private void isWaitedFor(DataSource server, Runnable stopWrites, Runnable takeWrites) {
		try (StorageFactory factory = new JdbcStorages(counting(server), "bank", new NodeId(1));
				Storage storage = factory.open("accounts")) {
			storage.write(List.of(new Append(0, commands(0, 5))));
			stopWrites.run();
			int before = this.connections.get();
			CompletableFuture<Void> write = CompletableFuture
				.runAsync(() -> storage.write(List.of(new Append(5, commands(5, 7)))));
			await().until(() -> write.isDone() || this.connections.get() > before + 2);

			takeWrites.run();

			assertThat(write).succeedsWithin(Patience.LIMIT);
			assertThat(storage.entries(0, 100, 1000)).isEqualTo(commands(0, 7));
		}
	}

	private DataSource counting(DataSource dataSource) {
		return (DataSource) Proxy.newProxyInstance(DataSource.class.getClassLoader(),
				new Class<?>[] { DataSource.class }, (proxy, method, arguments) -> {
					this.connections.incrementAndGet();
					try {
						return method.invoke(dataSource, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getCause();
					}
				});
	}

}
