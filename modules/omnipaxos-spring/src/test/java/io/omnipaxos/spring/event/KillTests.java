package io.omnipaxos.spring.event;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.test.internal.Effort;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Processes that are killed at any moment, also during a transaction. */
@Tag("long")
class KillTests {

	private static final int KILLS = Effort.times(10);

	@TempDir
	private Path directory;

	@Test
	void eachEventIsInTheTableOnce() throws IOException, InterruptedException {
		Random random = new Random();
		for (int kill = 0; kill < KILLS; kill++) {
			KilledApplication.runAndKill(this.directory, random.nextInt(2000));
		}
		try (ProjectingApplication application = KilledApplication.start(this.directory)) {
			Set<String> booked = application.seats()
				.read((seats) -> seats.customers().keySet())
				.orTimeout(Patience.SECONDS, TimeUnit.SECONDS)
				.join();
			JdbcTemplate tables = new JdbcTemplate(KilledApplication.database(this.directory));
			Awaitility.await()
				.until(() -> tables.queryForObject("SELECT COUNT(*) FROM seat", Integer.class) >= booked.size());
			List<String> taken = tables.queryForList("SELECT seat FROM seat", String.class);
			assertThat(taken).hasSameSizeAs(booked).containsExactlyInAnyOrderElementsOf(booked);
			System.out.printf("%s kills, %s events, each in the table once%n", KILLS, booked.size());
			tables.execute("SHUTDOWN");
		}
	}

}
