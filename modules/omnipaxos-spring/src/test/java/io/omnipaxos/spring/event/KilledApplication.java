package io.omnipaxos.spring.event;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import io.omnipaxos.storage.file.FileStorageFactory;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A process that books seats until it is killed, with its log and its table in files. */
final class KilledApplication {

	private static final int UNDER_WAY = 20;

	private KilledApplication() {
	}

	/**
	 * Books seats until it is killed.
	 * @param args directory of the files
	 */
	public static void main(String[] args) {
		Path directory = Path.of(args[0]);
		ProjectingApplication application = start(directory);
		System.out.println("started");
		while (true) {
			List<CompletableFuture<Long>> answers = new ArrayList<>();
			for (int i = 0; i < UNDER_WAY; i++) {
				answers.add(application.seats().submit(new Book(UUID.randomUUID().toString(), "Ann")));
			}
			answers.forEach(CompletableFuture::join);
		}
	}

	/** Starts the application on its files. */
	static ProjectingApplication start(Path directory) {
		DataSource database = database(directory);
		new JdbcTemplate(database)
			.execute("CREATE TABLE IF NOT EXISTS seat (event VARCHAR(50) NOT NULL, seat VARCHAR(50) NOT NULL)");
		return new ProjectingApplication(new FileStorageFactory(directory.resolve("log"), "seats", new NodeId(1)),
				database, Taken.class);
	}

	/** Each transaction has its own connection, and the database stays open. */
	static DataSource database(Path directory) {
		return new DriverManagerDataSource(
				"jdbc:h2:file:%s;DB_CLOSE_DELAY=-1".formatted(directory.resolve("tables").toAbsolutePath()));
	}

	/** Runs the application for some time, and kills it. */
	static void runAndKill(Path directory, long millis) throws IOException, InterruptedException {
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
				KilledApplication.class.getName(), directory.toString())
			.redirectErrorStream(true)
			.start();
		try (BufferedReader output = process.inputReader()) {
			String line = output.readLine();
			while (line != null && !line.equals("started")) {
				line = output.readLine();
			}
			CompletableFuture<Void> rest = CompletableFuture.runAsync(() -> output.lines().forEach((said) -> {
			}));
			process.waitFor(millis, TimeUnit.MILLISECONDS);
			process.destroyForcibly().waitFor();
			rest.exceptionally((closed) -> null).join();
		}
	}

	/** Rows without a key, so a duplicate would be visible. */
	@Projection(name = "taken")
	static class Taken {

		private final JdbcTemplate tables;

		Taken(DataSource database) {
			this.tables = new JdbcTemplate(database);
		}

		@OnEvents
		void on(List<Event<Booked>> events) {
			events.forEach(
					(event) -> this.tables.update("INSERT INTO seat VALUES (?, ?)", event.key(), event.value().seat()));
		}

	}

}
