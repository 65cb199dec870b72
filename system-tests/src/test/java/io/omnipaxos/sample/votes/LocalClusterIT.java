package io.omnipaxos.sample.votes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application without any setting of this library is started several times.
 */
@Tag("full")
class LocalClusterIT {

	@TempDir
	private Path directory;

	private final List<VotesProcess> instances = new ArrayList<>();

	@AfterEach
	void kill() {
		this.instances.forEach(VotesProcess::kill);
	}

	@Test
	void threeInstancesAreAClusterThatKeepsEveryVote() throws IOException {
		VotesProcess first = start();
		assertThat(first.vote("tea")).isEqualTo(1);
		VotesProcess second = start();
		VotesProcess third = start();
		assertThat(second.vote("tea")).isEqualTo(2);
		assertThat(third.counts()).isEqualTo("{\"tea\":2}");

		first.kill();
		assertThat(second.vote("tea")).isEqualTo(3);
		assertThat(third.vote("tea")).isEqualTo(4);

		this.instances.forEach(VotesProcess::kill);
		// The application is renamed.
		Path logs = this.directory.resolve("data/omnipaxos");
		Files.move(logs.resolve("com.example.votes"), logs.resolve("polls"));
		assertThat(start("--spring.application.name=polls").vote("tea")).isEqualTo(5);
	}

	private VotesProcess start(String... arguments) throws IOException {
		VotesProcess started = new VotesProcess(this.directory, arguments);
		this.instances.add(started);
		return started;
	}

}
