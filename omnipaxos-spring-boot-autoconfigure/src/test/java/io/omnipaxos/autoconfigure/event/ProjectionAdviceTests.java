package io.omnipaxos.autoconfigure.event;

import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.discovery.OmniPaxosDiscoveryAutoConfiguration;
import io.omnipaxos.autoconfigure.event.EmptyStartTests.Book;
import io.omnipaxos.autoconfigure.event.EmptyStartTests.Booked;
import io.omnipaxos.autoconfigure.event.EmptyStartTests.Rooms;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.StartOver;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An application without a web server follows the advice for its projections. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class ProjectionAdviceTests {

	private final DataSource database = new DriverManagerDataSource(
			"jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private final ApplicationContextRunner node = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
				OmniPaxosDiscoveryAutoConfiguration.class, OmniPaxosProjectionAutoConfiguration.class))
		.withBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(this.database))
		.withBean(JdbcTemplate.class, () -> this.jdbc)
		.withUserConfiguration(Desk.class)
		.withPropertyValues("omnipaxos.cluster.name=inn", "omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1",
				Timings.ELECTION_PROPERTY, "omnipaxos.projections.accept-empty-start=false");

	@BeforeEach
	void createTable() {
		this.jdbc.execute("CREATE TABLE booking (guest VARCHAR(20))");
	}

	/** All nodes of a database log the same statements. */
	@Test
	void eachStatementIsLoggedAndChangesNothingTheSecondTime(CapturedOutput output) {
		ApplicationContextRunner application = this.node.withUserConfiguration(FirstReport.class, SecondReport.class);
		application.run((context) -> book(context, "Ann", "Ann", "Ann"));

		application.run((context) -> {
			List<String> statements = List.of(accept(output, "report-1"), accept(output, "report-2"));
			await().until(context.getBean(ProgressWatch.class).health()::isUp);
			book(context, "Bob", "Ann", "Ann", "Bob", "Bob");

			assertThat(statements).map(this.jdbc::update).containsOnly(0);
		});
	}

	@Test
	void aNewProjectionDeletesNothingUntilTheEmptyStartIsAccepted(CapturedOutput output) {
		this.node.withUserConfiguration(EarlierReport.class).run((context) -> book(context, "Ann", "Ann"));

		this.node.withUserConfiguration(EarlierReport.class, Added.class).run((context) -> {
			await().until(() -> guests().isEmpty() || context.getBean(Desk.class).rooms.log()
				.subscriptions()
				.stream()
				.anyMatch((subscription) -> subscription.name().equals("added") && subscription.reason() != null));
			assertThat(guests()).containsExactly("Ann");

			accept(output, "earlier-report");
			await().until(() -> guests().isEmpty());
		});
	}

	@Test
	void theStatementForALogWithoutASnapshotterChangesNothingTheSecondTime() {
		this.node.withUserConfiguration(Plain.class).run((context) -> {
			ReplicatedLog<Signed> log = context.getBean(Plain.class).log;
			log.append(new Signed("Ann")).join();
			await().until(() -> guests().size() == 1);
			this.jdbc.update("UPDATE omnipaxos_projection SET next_index = -1");
			log.append(new Signed("Bob")).join();
			String reason = await().until(() -> String.valueOf(log.subscriptions().get(0).reason()),
					(found) -> found.contains("run: "));
			String statement = reason.replaceFirst(".*run: ", "");

			this.jdbc.update("DELETE FROM booking");
			assertThat(this.jdbc.update(statement)).isOne();
			await().untilAsserted(() -> assertThat(guests()).containsExactly("Ann", "Bob"));
			assertThat(this.jdbc.update(statement)).isZero();
		});
	}

	/** Runs the statement that was logged for a projection, and returns it. */
	private String accept(CapturedOutput output, String projection) {
		String line = await().until(() -> output.getOut()
			.lines()
			.filter((logged) -> logged.contains("This node takes no writes") && logged.contains(projection))
			.findFirst()
			.orElse(""), (logged) -> !logged.isEmpty());
		String statement = line.replaceFirst(".*run: ", "");
		assertThat(this.jdbc.update(statement)).isOne();
		return statement;
	}

	private void book(ApplicationContext context, String guest, String... rows) {
		context.getBean(Desk.class).rooms.submit(new Book("7", guest)).join();
		await().untilAsserted(() -> assertThat(guests()).containsExactly(rows));
	}

	private List<String> guests() {
		return this.jdbc.queryForList("SELECT guest FROM booking ORDER BY guest", String.class);
	}

	record Desk(Replicated<Rooms> rooms) {

		@Bean
		static StateType<Rooms> roomsStateType() {
			return StateType.of(Rooms.class, Book.class).publishing(Booked.class);
		}

	}

	abstract static class Report {

		@Autowired
		JdbcTemplate jdbc;

		@OnEvents
		void on(Booked booked) {
			this.jdbc.update("INSERT INTO booking VALUES (?)", booked.guest());
		}

	}

	@Projection(name = "report-1")
	static class FirstReport extends Report {

	}

	@Projection(name = "report-2")
	static class SecondReport extends Report {

	}

	@Projection(name = "earlier-report")
	static class EarlierReport extends Report {

	}

	record Signed(String guest) {
	}

	@Projection(name = "plain")
	record Plain(ReplicatedLog<Signed> log, JdbcTemplate jdbc) {

		@Bean
		static EntryType<Signed> signedEntryType() {
			return EntryType.of(Signed.class);
		}

		@OnEvents
		void on(Signed signed) {
			this.jdbc.update("INSERT INTO booking VALUES (?)", signed.guest());
		}

		@StartOver
		void startOver(Signed snapshot) {
			this.jdbc.update("DELETE FROM booking");
		}

	}

	@Projection(name = "added")
	static class Added extends Report {

		@StartOver
		void startOver(Rooms rooms) {
			this.jdbc.update("DELETE FROM booking");
		}

	}

}
