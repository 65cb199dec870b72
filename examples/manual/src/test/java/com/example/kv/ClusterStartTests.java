package com.example.kv;

import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.web.server.WebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.core.env.Environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

@Tag("full")
class ClusterStartTests {

	private static final String HOME = "catalina.home";

	/** Tomcats that create the same directory at the same time fail by chance. */
	@Test
	void sharedDirectoriesExistBeforeTomcatStarts(@TempDir Path directory) {
		String before = System.setProperty(HOME, directory.resolve("deleted with an earlier server").toString());
		try (TestCluster cluster = TestCluster.start(2, List.of(KvApplication.class, DirectoryCheck.class),
				List.of("server.address=127.0.0.1", "server.shutdown=immediate",
						"server.tomcat.basedir=" + directory.resolve("base")),
				true)) {
			assertThat(cluster.running()).hasSize(2);
		}
		finally {
			System.getProperties().compute(HOME, (name, changed) -> before);
		}
	}

	@Test
	void aFailedStartNamesItsCause() {
		assertThatRuntimeException()
			.isThrownBy(() -> TestCluster.start(1, List.of(KvApplication.class, Failing.class), List.of(), false))
			.withMessageContainingAll("Node 1 of the test did not start", "The licence has expired");
	}

	record DirectoryCheck(Environment environment) implements WebServerFactoryCustomizer<WebServerFactory> {

		@Override
		public void customize(WebServerFactory factory) {
			assertThat(Path.of(System.getProperty(HOME))).isDirectory();
			assertThat(Path.of(this.environment.getRequiredProperty("server.tomcat.basedir"))).isDirectory();
		}

	}

	static class Failing {

		Failing() {
			throw new IllegalStateException("The licence has expired");
		}

	}

}
