package io.omnipaxos.autoconfigure;

import java.nio.file.Path;
import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.omnipaxos.autoconfigure.discovery.OmniPaxosDiscoveryAutoConfiguration;
import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** A node says where its data is. */
@ExtendWith(OutputCaptureExtension.class)
class DataReportTests {

	private final Logger logger = (Logger) LoggerFactory.getLogger(DataReport.class);

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosDiscoveryAutoConfiguration.class,
						OmniPaxosFileStorageAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class))
		.withUserConfiguration(OneLog.class);

	private final ApplicationContextRunner numbered = this.application.withPropertyValues("omnipaxos.server.pid=1",
			"omnipaxos.cluster.nodes=1");

	@BeforeEach
	void showAllLines() {
		this.logger.setLevel(Level.INFO);
	}

	@AfterEach
	void showWarnings() {
		this.logger.setLevel(null);
	}

	@Test
	void oneLineNamesTheModeThePlaceAndWhatTheDataSurvives(CapturedOutput output, @TempDir Path directory) {
		this.numbered.withPropertyValues("omnipaxos.storage.type=file", "omnipaxos.storage.file.path=" + directory)
			.run(DataReportTests::append);
		assertThat(linesOf(output)).singleElement()
			.asString()
			.contains("INFO", "Cluster mode 'fixed node IDs'", "the files in " + directory,
					"survives a crash of all nodes");
	}

	@Test
	void aTestGetsNoWarning(CapturedOutput output) {
		this.application.run(DataReportTests::append);
		assertThat(linesOf(output)).singleElement().asString().contains("INFO", "Cluster mode 'test'");
	}

	private static void append(ApplicationContext context) {
		assertThat(context.getBean(OneLog.class).log.append("word")).succeedsWithin(OneLog.PATIENCE);
	}

	private static List<String> linesOf(CapturedOutput output) {
		return output.getOut().lines().filter((line) -> line.contains("DataReport ")).toList();
	}

}
