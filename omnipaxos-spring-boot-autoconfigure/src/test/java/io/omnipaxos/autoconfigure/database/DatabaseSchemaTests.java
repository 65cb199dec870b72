package io.omnipaxos.autoconfigure.database;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import io.omnipaxos.autoconfigure.database.Shop.Seats.Book;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;

import static io.omnipaxos.autoconfigure.database.Instances.seats;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** Starts on a database whose schemas and rights an administrator manages. */
@Tag("full")
@Timeout(300)
class DatabaseSchemaTests {

	private static final String COLUMNS = """
			select concat_ws(' ', table_name, column_name, data_type, character_maximum_length, is_nullable)
			from information_schema.columns where table_schema = ? and table_name like 'omnipaxos%'
			order by table_name, ordinal_position""";

	@RegisterExtension
	private final Instances instances = new Instances();

	@Test
	void theScriptHasTheTablesThatAnInstanceCreates() throws IOException {
		seats(this.instances.start()).submit(new Book("1a")).join();
		await().until(() -> !this.instances.jdbc().queryForList("table calls").isEmpty());
		runScriptIn("scripted");

		await().untilAsserted(() -> assertThat(columnsIn("public")).isNotEmpty().isEqualTo(columnsIn("scripted")));
	}

	@Test
	void aNewSchemaInTheSearchPathHidesNoLogs() throws IOException {
		try (ConfigurableApplicationContext instance = this.instances.start()) {
			assertThat(seats(instance).submit(new Book("1a")).join()).isTrue();
			// This table is created in the background.
			await().until(() -> columnsIn("public").toString().contains("omnipaxos_workflow "));
		}
		this.instances.jdbc().execute("create schema postgres");
		try (ConfigurableApplicationContext instance = this.instances.start()) {
			assertThat(seats(instance).submit(new Book("1a")).join()).isFalse();
		}
		assertThat(columnsIn("postgres")).isEmpty();

		runScriptIn("postgres");
		assertThatThrownBy(this.instances::start)
			.hasStackTraceContaining("The logs of 'shop' are in the schema public");
	}

	@Test
	void tablesInTheSchemaOfAMigrationAreNamed() throws IOException {
		runScriptIn("app");
		assertThatThrownBy(() -> this.instances.start("omnipaxos.storage.jdbc.initialize-schema=never"))
			.hasStackTraceContaining("spring.datasource.hikari.schema")
			.hasStackTraceContaining("add 'currentSchema=app,public' to the URL");

		String user = this.instances.name();
		this.instances.jdbc()
			.execute("create user %1$s; grant all on all tables in schema app to %1$s".formatted(user));
		assertThatThrownBy(() -> this.instances.start("omnipaxos.storage.jdbc.initialize-schema=never",
				"spring.datasource.url="
						+ this.instances.url().replace("user=postgres", "currentSchema=app&user=" + user)))
			.hasStackTraceContaining("GRANT USAGE ON SCHEMA app");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aRestrictedUserIsToldAtTheStartWhatItLacks(CapturedOutput output) throws IOException {
		String user = this.instances.name();
		runScriptIn("public");
		this.instances.jdbc()
			.execute("create user %1$s; grant select on all tables in schema public to %1$s".formatted(user));
		String[] settings = {
				"spring.datasource.url=" + this.instances.url().replace("user=postgres", "user=" + user) };
		assertThatThrownBy(() -> this.instances.start(settings))
			.hasStackTraceContaining("permission denied for table omnipaxos_shared_log");

		this.instances.jdbc()
			.execute("drop table omnipaxos_work_step; grant insert, update, delete on all tables in schema public to "
					+ user);
		assertThat(this.instances.start(settings).isRunning()).isTrue();
		assertThat(output).contains("steps.inTransaction() fails", "CREATE TABLE IF NOT EXISTS omnipaxos_work_step");
	}

	private void runScriptIn(String schema) throws IOException {
		this.instances.jdbc()
			.execute("create schema if not exists %1$s; set search_path = %1$s; ".formatted(schema)
					+ new ClassPathResource("io/omnipaxos/storage/jdbc/schema-shared-postgresql.sql")
						.getContentAsString(StandardCharsets.UTF_8));
	}

	private List<String> columnsIn(String schema) {
		return this.instances.jdbc().queryForList(COLUMNS, String.class, schema);
	}

}
