package io.omnipaxos.autoconfigure;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import io.micrometer.core.instrument.MeterRegistry;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpointAutoConfiguration;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosMetricsAutoConfiguration;
import io.omnipaxos.autoconfigure.console.OmniPaxosConsoleAutoConfiguration;
import io.omnipaxos.autoconfigure.http.OmniPaxosHttpTransportAutoConfiguration;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.lock.OmniPaxosLockAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.autoconfigure.work.OmniPaxosWorkAutoConfiguration;
import io.omnipaxos.work.Durable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementContextAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The library leaves the start and the beans of an application alone. */
class GuestTests {

	private static final String SCHEDULER = "omniPaxosScheduler";

	private static final String[] ALONE = { "omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1" };

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
				OmniPaxosJdbcStorageAutoConfiguration.class))
		.withUserConfiguration(OneLog.class)
		.withPropertyValues(ALONE);

	@Test
	void theSchedulerIsFoundByItsNameButNotByItsType() {
		AtomicReference<ExecutorService> scheduler = new AtomicReference<>();
		this.application.withBean(ByName.class).run((context) -> {
			scheduler.set(context.getBean(SCHEDULER, ExecutorService.class));
			assertThat(context.getBean(ByName.class).scheduler()).isSameAs(scheduler.get());
			assertThat(context.getBeanNamesForType(Executor.class)).isEmpty();
		});
		assertThat(scheduler.get().isShutdown()).isTrue();
	}

	@Test
	void aPrimarySchedulerOfTheApplicationIsTheOnlyOne() {
		this.application
			.withBean("own", ScheduledExecutorService.class, Executors::newSingleThreadScheduledExecutor,
					(definition) -> definition.setPrimary(true))
			.run((context) -> assertThat(context.getBeanNamesForType(Executor.class)).containsExactly("own"));
	}

	@Test
	void aSchedulerOfTheApplicationWithThatNameStaysVisible() {
		this.application
			.withBean(SCHEDULER, ScheduledExecutorService.class, Executors::newSingleThreadScheduledExecutor)
			.run((context) -> assertThat(context.getBeanNamesForType(Executor.class)).containsExactly(SCHEDULER));
	}

	@Test
	void dataSourcesAreFirstUsedByTheStartingThreadAndLazyOnesNotAtAll() {
		Watched logs = new Watched();
		Watched other = new Watched();
		this.application.withPropertyValues("omnipaxos.storage.type=jdbc")
			.withBean("logs", DataSource.class, () -> logs, (definition) -> definition.setPrimary(true))
			.withBean("other", DataSource.class, () -> other)
			.withBean("lazy", DataSource.class, Watched::new, (definition) -> definition.setLazyInit(true))
			.run((context) -> {
				assertThat(context.getBeanFactory().containsSingleton("lazy")).isFalse();
				assertThat(logs.callers).startsWith(Thread.currentThread());
				assertThat(other.callers).containsOnly(Thread.currentThread());
			});
	}

	@Test
	@Tag("full")
	void theWebServerStartsBeforeTheDataSourceAndTheNodeAreCreated() {
		List<String> early = new CopyOnWriteArrayList<>();
		new WebApplicationContextRunner(AnnotationConfigServletWebServerApplicationContext::new)
			.withConfiguration(AutoConfigurations.of(TomcatServletWebServerAutoConfiguration.class,
					DispatcherServletAutoConfiguration.class, DataSourceAutoConfiguration.class,
					EndpointAutoConfiguration.class, WebEndpointAutoConfiguration.class,
					ManagementContextAutoConfiguration.class, OmniPaxosAutoConfiguration.class,
					OmniPaxosLogAutoConfiguration.class, OmniPaxosJdbcStorageAutoConfiguration.class,
					OmniPaxosHttpTransportAutoConfiguration.class, OmniPaxosEndpointAutoConfiguration.class,
					OmniPaxosConsoleAutoConfiguration.class))
			.withUserConfiguration(OneLog.class)
			.withPropertyValues(ALONE)
			.withPropertyValues("server.address=127.0.0.1", "server.port=0", "omnipaxos.storage.type=jdbc",
					"omnipaxos.console.enabled=true", "management.endpoints.web.exposure.include=omnipaxos")
			.withInitializer((context) -> context.getBeanFactory()
				.registerSingleton("last",
						(ServletContextInitializer) (server) -> early
							.addAll(List.of(context.getBeanFactory().getSingletonNames()))))
			.run((context) -> assertThat(context).hasBean("dataSource").hasBean("omniPaxosNode"));

		assertThat(early).contains("omniPaxosConsole", "omniPaxosReadOnlyFilter")
			.doesNotContain("dataSource", "omniPaxosNode");
	}

	@Test
	void aLazyApplicationAnswersTheConsolesOfOthers() {
		new WebApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
					OmniPaxosEndpointAutoConfiguration.class, OmniPaxosConsoleAutoConfiguration.class))
			.withPropertyValues(ALONE)
			.withPropertyValues("omnipaxos.console.enabled=true", "management.endpoints.web.exposure.include=omnipaxos")
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.run((context) -> assertThat(context.getBeanFactory().getSingletonNames())
				.contains("omniPaxosClusterReports"));
	}

	@Test
	void aLogThatIsAddedAfterTheRegistryHasAllMeters() {
		this.application
			.withConfiguration(
					AutoConfigurations.of(MetricsAutoConfiguration.class, SimpleMetricsExportAutoConfiguration.class,
							CompositeMeterRegistryAutoConfiguration.class, OmniPaxosMetricsAutoConfiguration.class,
							OmniPaxosLockAutoConfiguration.class, OmniPaxosWorkAutoConfiguration.class))
			.withBean(Receipts.class)
			.run((context) -> assertThat(context.getBean(MeterRegistry.class).getMeters())
				.filteredOn((meter) -> "omnipaxos.work".equals(meter.getId().getTag("log")))
				.extracting((meter) -> meter.getId().getName())
				.contains("omnipaxos.leader", "omnipaxos.reason", "omnipaxos.state.room",
						"omnipaxos.subscription.lag"));
	}

	record ByName(@Qualifier(SCHEDULER) ScheduledExecutorService scheduler) {
	}

	static class Receipts {

		@Durable
		void send(String order) {
		}

	}

	private static final class Watched extends DriverManagerDataSource {

		private final List<Thread> callers = new CopyOnWriteArrayList<>();

		Watched() {
			super("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
		}

		@Override
		public Connection getConnection() throws SQLException {
			this.callers.add(Thread.currentThread());
			return super.getConnection();
		}

	}

}
