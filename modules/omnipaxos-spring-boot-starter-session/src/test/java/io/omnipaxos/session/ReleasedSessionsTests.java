package io.omnipaxos.session;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Replicated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Opens the files of a node of release 0.0.5, which are never written again. They have
 * the same sessions in a snapshot and in the commands after it: one whose ID a login has
 * changed, an anonymous one, and one that has logged out.
 */
@Tag("full")
@Isolated
class ReleasedSessionsTests {

	@TempDir
	private Path directory;

	@Test
	void sessionsOfTheFifthReleaseContinue() throws Exception {
		try (ConfigurableApplicationContext context = start()) {
			// A single node distrusts its clock once these files are a year old.
			Replicated.allOn(context.getBean(OmniPaxosNode.class)).forEach((state) -> state.resetTime().join());
			ClusterSessionRepository sessions = Site.patientSessions(context);
			check(sessions, "snapshot");
			check(sessions, "log");
		}
	}

	private static <S extends Session> void check(FindByIndexNameSessionRepository<S> sessions, String place) {
		assertThat(sessions.findByPrincipalName(place + "-ada")).containsOnlyKeys(place + "-login");
		assertThat(sessions.findById(place + "-before-login")).isNull();
		assertThat(sessions.findById(place + "-logout")).isNull();
		assertThat(sessions.findById(place + "-anonymous").<Integer>getAttribute("visits")).isEqualTo(3);
		S session = sessions.findById(place + "-login");
		assertThat(session.<List<String>>getAttribute("cart")).containsExactly("book", "pen");
		assertThat(session.getMaxInactiveInterval()).isEqualTo(Duration.ofDays(20_000));

		session.setAttribute("paid", true);
		sessions.save(session);

		assertThat(sessions.findById(place + "-login").getAttributeNames()).contains("cart", "paid")
			.doesNotContain("coupon");
	}

	private ConfigurableApplicationContext start() throws Exception {
		Path zip = Path.of(getClass().getResource("/released/sessions-0.0.5.zip").toURI());
		try (FileSystem files = FileSystems.newFileSystem(zip)) {
			FileSystemUtils.copyRecursively(files.getPath("/"), this.directory);
		}
		return SpringApplication.run(Application.class, "--omnipaxos.server.pid=1", "--omnipaxos.cluster.nodes=1",
				"--omnipaxos.storage.type=file", "--omnipaxos.storage.file.path=" + this.directory, "--server.port=0",
				"--server.address=127.0.0.1", "--omnipaxos.transport.secret=" + "s".repeat(32));
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
