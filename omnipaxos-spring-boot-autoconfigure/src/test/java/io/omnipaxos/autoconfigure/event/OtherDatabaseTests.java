package io.omnipaxos.autoconfigure.event;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.discovery.OmniPaxosDiscoveryAutoConfiguration;
import io.omnipaxos.autoconfigure.event.EmptyStartTests.Book;
import io.omnipaxos.autoconfigure.event.EmptyStartTests.Hotel;
import io.omnipaxos.autoconfigure.event.EmptyStartTests.Rooms;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosDatabaseAutoConfiguration;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.lock.OmniPaxosLockAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.MissingDataException;
import io.omnipaxos.node.state.Replicated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/** The logs have their own database, and a setting names an empty one by mistake. */
@Tag("full")
class OtherDatabaseTests {

	private static final AutoConfigurations NODE = AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
			OmniPaxosLogAutoConfiguration.class, OmniPaxosDiscoveryAutoConfiguration.class,
			OmniPaxosDatabaseAutoConfiguration.class, OmniPaxosJdbcStorageAutoConfiguration.class,
			OmniPaxosLockAutoConfiguration.class, OmniPaxosProjectionAutoConfiguration.class);

	private final DataSource tables = new DriverManagerDataSource(
			"jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));

	private final JdbcTemplate jdbc = new JdbcTemplate(this.tables);

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(
			strings = { "omnipaxos.cluster.discovery=database", "omnipaxos.server.pid=1 omnipaxos.cluster.nodes=1" })
	void theRowsStayOnTheSameMachine(String settings) {
		this.jdbc.execute("CREATE TABLE booking (guest VARCHAR(20))");
		withEmptyLogs(settings, (rooms) -> {
			rooms.submit(new Book("7", "Ann")).join();
			await().until(() -> guests().equals(List.of("Ann")));
		});

		withEmptyLogs(settings,
				(rooms) -> assertThatException().isThrownBy(rooms.submit(new Book("7", "Bob"))::join)
					.havingCause()
					.isInstanceOfSatisfying(MissingDataException.class,
							(refusal) -> assertThat(refusal.code()).isEqualTo(HealthCode.POSITION_TAKEN)));
		assertThat(guests()).containsExactly("Ann");
	}

	/** Starts on another thread, as a test would start over without asking. */
	private void withEmptyLogs(String settings, Consumer<Replicated<Rooms>> use) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			TestPropertyValues.of(settings.split(" "))
				.and("omnipaxos.cluster.name=hotel", "omnipaxos.storage.jdbc.initialize-schema=always")
				.applyTo(context);
			context.registerBean(DataSource.class, this::emptyDatabase);
			context.registerBean(DataSourceTransactionManager.class,
					() -> new DataSourceTransactionManager(this.tables));
			context.registerBean(JdbcTemplate.class, () -> this.jdbc);
			context.register(Hotel.class);
			context.register(Configurations.getClasses(NODE));
			CompletableFuture.runAsync(context::refresh, (start) -> new Thread(start).start()).join();
			use.accept(context
				.<Replicated<Rooms>>getBeanProvider(ResolvableType.forClassWithGenerics(Replicated.class, Rooms.class))
				.getObject());
		}
	}

	private List<String> guests() {
		return this.jdbc.queryForList("SELECT guest FROM booking", String.class);
	}

	/** A database in memory would count as memory. The context closes the pool. */
	private DataSource emptyDatabase() {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl("jdbc:h2:" + this.directory.resolve(UUID.randomUUID().toString()));
		return pool;
	}

}
