package com.example.tenants;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.omnipaxos.test.internal.DatabaseServer;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkStatus.State;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.TaskDecorator;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
@EnabledIf("io.omnipaxos.test.internal.DatabaseServer#hasPostgreSql")
@DirtiesContext
@SpringBootTest(webEnvironment = WebEnvironment.NONE,
		properties = { "spring.application.name=tenants", "spring.flyway.enabled=false",
				"spring.jpa.hibernate.ddl-auto=update",
				"spring.jpa.properties.hibernate.tenant_identifier_resolver=com.example.tenants.Tenants" })
class TenantsTests {

	private static final ThreadLocal<String> TRACE = new ThreadLocal<>();

	@Autowired
	private DurableWork work;

	@Autowired
	private JdbcClient jdbc;

	@DynamicPropertySource
	static void database(DynamicPropertyRegistry properties) {
		properties.add("spring.datasource.url", DatabaseServer.untilExit(DatabaseServer::postgreSql)::url);
	}

	@Test
	void jobsAndStepsWriteWhatAsyncListenersWrite(@Autowired TransactionTemplate transactions,
			@Autowired ApplicationEventPublisher events) {
		Tenants.select("acme");
		TRACE.set("request-1");
		try {
			transactions.executeWithoutResult((status) -> {
				events.publishEvent(new Ordered(17));
				events.publishEvent(new Renewed("globex"));
			});
		}
		finally {
			Tenants.clear();
			TRACE.remove();
		}

		await()
			.untilAsserted(() -> assertThat(invoices("order-%")).containsExactlyInAnyOrder("order-async acme request-1",
					"order-job acme request-1", "order-step acme request-1"));
		await().untilAsserted(() -> assertThat(invoices("renewal-%"))
			.containsExactlyInAnyOrder("renewal-async globex request-1", "renewal-job globex request-1"));
	}

	/** The jobs have the connections that steps may use, and the row of the next job. */
	@Test
	void cancelledJobsThatIgnoreTheInterruptLoseTheirTransactions(@Autowired Hanging jobs) {
		String committed = this.work.enqueue(Hanging::afterCommit, "hung-committed").join();
		await().until(() -> jobs.hanging() == 1);
		List<String> ids = IntStream.range(0, 8)
			.mapToObj((number) -> this.work.enqueue(Hanging::inTransaction, "hung-" + number).join())
			.toList();
		await().until(() -> jobs.hanging() >= 7);
		ids.forEach((id) -> this.work.cancel(id).join());
		this.work.cancel(committed).join();

		await().atMost(Patience.LIMIT.plus(Duration.ofSeconds(10)))
			.until(() -> ids.stream().allMatch((id) -> state(id) == State.CANCELLED) && state(committed) == State.DONE);
		String healthy = this.work.enqueue(Hanging::healthy, "hung-0").join();
		await().until(() -> state(healthy) == State.DONE);
		jobs.release();

		assertThat(invoices("hung-_")).hasSize(1);
		assertThat(invoices("hung-committed")).hasSize(1);
	}

	private State state(String id) {
		return this.work.status(id).join().orElseThrow().state();
	}

	private List<String> invoices(String ids) {
		return this.jdbc.sql("SELECT concat_ws(' ', id, tenant, trace) FROM tenant_invoice WHERE id LIKE ?")
			.param(ids)
			.query(String.class)
			.list();
	}

	private static void write(EntityManager entities, String id) {
		Invoice invoice = new Invoice();
		invoice.id = id;
		invoice.trace = TRACE.get();
		entities.persist(invoice);
		entities.flush();
	}

	record Ordered(int number) {
	}

	static class Listeners {

		private final EntityManager entities;

		Listeners(EntityManager entities) {
			this.entities = entities;
		}

		@Async
		@TransactionalEventListener
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void orderBefore(Ordered event) {
			write(this.entities, "order-async");
		}

		@Durable(timeout = "1m", attempts = 10)
		@EventListener
		@Transactional
		public void order(Ordered event) {
			write(this.entities, "order-job");
		}

		@Durable
		@EventListener
		public void orderInAStep(Ordered event, Steps steps) {
			steps.inTransaction()
				.timeout(Duration.ofMinutes(1))
				.run("bill", (key) -> write(this.entities, "order-step"));
		}

		@Async
		@TransactionalEventListener
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void renewalBefore(Renewed event) {
			write(this.entities, "renewal-async");
		}

		@Durable(timeout = "1m", attempts = 10)
		@EventListener
		@Transactional
		public void renewal(Renewed event) {
			write(this.entities, "renewal-job");
		}

	}

	@Transactional
	static class Hanging {

		private final EntityManager entities;

		private final Semaphore answers = new Semaphore(0);

		private final AtomicInteger hanging = new AtomicInteger();

		Hanging(EntityManager entities) {
			this.entities = entities;
		}

		@Durable
		public void inTransaction(String id) {
			write(this.entities, id);
			hang();
		}

		@Durable
		public void afterCommit(String id) {
			write(this.entities, id);
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				@Override
				public void afterCommit() {
					hang();
				}
			});
		}

		@Durable
		public void healthy(String id) {
			write(this.entities, id);
		}

		private void hang() {
			this.hanging.incrementAndGet();
			this.answers.acquireUninterruptibly();
		}

		@Transactional(propagation = Propagation.NOT_SUPPORTED)
		public int hanging() {
			return this.hanging.get();
		}

		@Transactional(propagation = Propagation.NOT_SUPPORTED)
		public void release() {
			this.answers.release(100);
		}

	}

	/** Passes the ID of a trace on through the headers of observations, as tracers do. */
	private static final class Tracer implements ObservationHandler<Observation.Context> {

		@Override
		public boolean supportsContext(Observation.Context context) {
			return true;
		}

		@Override
		public void onStart(Observation.Context context) {
			if (context instanceof SenderContext<?> sender && TRACE.get() != null) {
				send(sender);
			}
			else if (context instanceof ReceiverContext<?> receiver) {
				receive(receiver);
			}
		}

		private static <C> void send(SenderContext<C> sender) {
			sender.getSetter().set(sender.getCarrier(), "traceparent", TRACE.get());
		}

		private static <C> void receive(ReceiverContext<C> receiver) {
			TRACE.set(receiver.getGetter().get(receiver.getCarrier(), "traceparent"));
		}

	}

	@SpringBootApplication
	@EnableAsync
	@Import({ Listeners.class, Hanging.class })
	static class Application {

		@Bean
		ObservationRegistry observations() {
			ObservationRegistry registry = ObservationRegistry.create();
			registry.observationConfig().observationHandler(new Tracer());
			return registry;
		}

		/** The application has this for {@code @Async}. */
		@Bean
		TaskDecorator context() {
			return (task) -> {
				String tenant = Tenants.current();
				String trace = TRACE.get();
				return () -> {
					Tenants.select(tenant);
					TRACE.set(trace);
					task.run();
				};
			};
		}

	}

}
