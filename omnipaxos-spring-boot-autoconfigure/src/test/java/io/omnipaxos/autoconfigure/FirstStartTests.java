package io.omnipaxos.autoconfigure;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.http.OmniPaxosHttpTransportAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;
import io.omnipaxos.test.internal.Patience;
import jakarta.servlet.ServletContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.TomcatContextCustomizer;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What a new user is told of the usual mistakes in the settings. */
@ExtendWith(OutputCaptureExtension.class)
class FirstStartTests {

	private final WebApplicationContextRunner application = new WebApplicationContextRunner(
			AnnotationConfigServletWebServerApplicationContext::new)
		.withConfiguration(
				AutoConfigurations.of(OmniPaxosAutoConfiguration.class, TomcatServletWebServerAutoConfiguration.class,
						OmniPaxosHttpTransportAutoConfiguration.class, OmniPaxosJdbcStorageAutoConfiguration.class,
						OmniPaxosFileStorageAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class))
		.withUserConfiguration(OneLog.class)
		.withPropertyValues("server.address=127.0.0.1", "server.port=0", "omnipaxos.server.pid=1",
				"omnipaxos.cluster.nodes=1", "omnipaxos.election-timeout=50ms");

	private final WebApplicationContextRunner withJdbc = this.application
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class));

	private final WebApplicationContextRunner deployed = this.application
		.withInitializer((context) -> context.getBeanFactory()
			.registerSingleton(Surroundings.class.getName(), Surroundings.MACHINE));

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			storage.type=h2        | the type is 'jdbc'
			peers.2=127.0.0.1:8082 | begins with http://
			transport.secret=short | 32
			""")
	void aWrongSettingIsReportedBeforeTomcatStarts(String setting, String advice, CapturedOutput output) {
		AtomicBoolean prepared = new AtomicBoolean();
		this.application.withPropertyValues("omnipaxos." + setting)
			.withBean(TomcatContextCustomizer.class, () -> (tomcat) -> prepared.set(true))
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining(advice));
		assertThat(prepared).isFalse();
		assertThat(output).doesNotContain("are ignored");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			storage.type=jdbc      | needs a data source, from spring-boot-starter-jdbc
			storage.type=file      | must name the directory
			storage.file.path=data | must be 'file'
			cluster.nodes=1,2      | must be the address of the web server of n2
			""")
	void aSettingThatLacksAnotherIsReported(String setting, String advice) {
		this.application.withPropertyValues("omnipaxos." + setting)
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining(advice));
	}

	@Test
	void aUrlWithoutTheStarterForJdbcNamesIt() {
		this.deployed.withPropertyValues("spring.datasource.url=jdbc:h2:./data/kv")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("has no effect without the dependency spring-boot-starter-jdbc"));
	}

	@Test
	void aDataSourceOfTheApplicationMayNeedTheWebServer() {
		this.application.withUserConfiguration(FromTheServer.class)
			.run((context) -> assertThat(context).getBean(StorageFactory.class).isInstanceOf(JdbcStorageFactory.class));
	}

	@Test
	@Tag("full")
	void aFileOfH2GetsItsTablesOnce(@TempDir Path directory) throws SQLException {
		String url = "jdbc:h2:" + directory.resolve("kv");
		WebApplicationContextRunner node = this.withJdbc.withPropertyValues("spring.datasource.url=" + url,
				"spring.datasource.username=sa");
		node.run((context) -> assertThat(context.getBean(OneLog.class).log.append("word"))
			.succeedsWithin(Patience.LIMIT));
		try (Connection connection = DriverManager.getConnection(url, "sa", "");
				Statement statement = connection.createStatement()) {
			statement
				.execute("create user app password ''; grant select, insert, update, delete on schema public to app");
		}
		node.withPropertyValues("spring.datasource.username=app").run((context) -> assertThat(context).hasNotFailed());
	}

	static class FromTheServer {

		@Bean
		DataSource dataSource(ServletContext server) {
			return new DriverManagerDataSource(
					"jdbc:h2:mem:servlet%s;DB_CLOSE_DELAY=-1".formatted(server.getMajorVersion()));
		}

	}

}
