package io.omnipaxos.autoconfigure.actuate;

import java.nio.file.Path;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpointWebExtension.Format;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

class JournalRollbackTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theEndpointNamesTheJournalAsAnObstacle(boolean journal, @TempDir Path directory) {
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosEndpointAutoConfiguration.class,
							OmniPaxosJdbcStorageAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1",
					"management.endpoints.web.exposure.include=omnipaxos",
					"spring.datasource.url=jdbc:h2:file:" + directory.resolve("node"),
					"omnipaxos.storage.jdbc.journal=" + journal)
			.run((context) -> {
				Format format = context.getBean(OmniPaxosEndpointWebExtension.class).omniPaxos().format();
				assertThat(format.rollbackPossible()).isEqualTo(!journal);
				assertThat(format.description().contains("'omnipaxos.storage.jdbc.journal'")).isEqualTo(journal);
			});
	}

}
