package io.omnipaxos.spring.internal.work;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.micrometer.observation.ObservationRegistry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.work.Cron;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkRunner;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Durable methods of beans, in an application with a single node. */
class DurableMethodsTests {

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
		.storage(new MemoryStorageFactory("data", 0))
		.tickInterval(Timings.TICK)
		.log(WorkRunner.log())
		.log(ClusterLocks.log())
		.build();

	private final WorkRunner runner = new WorkRunner(this.node, ClusterLocks.on(this.node));

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	@BeforeEach
	void start() {
		this.context.registerBean(WorkRunner.class, () -> this.runner);
		this.context.registerBean(DurableMethods.class, () -> new DurableMethods(this.context.getBeanFactory(),
				this.context.getBeanProvider(WorkRunner.class)));
		this.node.start();
	}

	@AfterEach
	void stop() {
		this.context.close();
		this.node.stop(Duration.ofSeconds(1));
	}

	/** Spring does so with the contexts of tests that have none of their own. */
	@Test
	void worksContinueInAnApplicationThatWasStoppedAndStartedAgain() {
		this.context.registerBean(Orders.class);
		this.context.refresh();
		DurableWork work = this.runner.work();
		work.start("before", Orders::fulfil, "book").join();
		assertThat(work.result("before", String.class).orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join())
			.isEqualTo("book");

		this.context.stop();
		this.context.start();
		work.start("after", Orders::fulfil, "pen").join();
		assertThat(work.result("after", String.class).orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join())
			.isEqualTo("pen");
	}

	@Test
	void methodsOfAParentContextAreFound() {
		try (AnnotationConfigApplicationContext parent = new AnnotationConfigApplicationContext(Orders.class)) {
			this.context.setParent(parent);
			this.context.refresh();
			DurableWork work = this.runner.work();
			work.start("order", Orders::fulfil, "book").join();
			assertThat(work.result("order", String.class).orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join())
				.isEqualTo("book");
		}
	}

	@ParameterizedTest
	@CsvSource({ "InTransaction,can't have a transaction",
			"DurableMethodsTests$InJakartaTransaction,can't have a transaction",
			"DurableMethodsTests$Asynchronous,remove @Async", "DurableMethodsTests$OfARequest,Make it a singleton" })
	void aMethodThatCannotWaitForDaysIsRefused(String bean, String reason) throws ClassNotFoundException {
		this.context.register(Class.forName(getClass().getPackageName() + "." + bean));
		assertThatIllegalStateException().isThrownBy(this.context::refresh).withMessageContaining(reason);
	}

	@ParameterizedTest
	@CsvSource({ "0 3 * * *,UTC,1h,6 fields", "@daily,Mars,1h,Mars", "@daily,UTC,0s,five seconds",
			"@daily,UTC,1h,Instant turn" })
	void aScheduleThatCannotWorkIsRefused(String cron, String zone, String catchUp, String reason) {
		this.context.getEnvironment()
			.getPropertySources()
			.addFirst(new MapPropertySource("test", Map.of("cron", cron, "zone", zone, "catch-up", catchUp)));
		this.context.registerBean(WithSchedule.class);
		assertThatIllegalStateException().isThrownBy(this.context::refresh).withMessageContaining(reason);
	}

	@Test
	void aMethodMayHaveNoTransactionThoughItsClassHas() {
		this.context.registerBean(WithoutTransaction.class);
		this.context.refresh();
		DurableWork work = this.runner.work();
		work.start("order", WithoutTransaction::fulfil, "book").join();
		assertThat(work.result("order", String.class).orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join())
			.isEqualTo("book");
	}

	/** Its result would be stored, though what it has done is rolled back. */
	@Test
	void aStepInATransactionOfItsMethodIsRefused() {
		this.context.registerBean(TransactionAroundSteps.class);
		this.runner.trace(new ObservedSteps(ObservationRegistry.NOOP));
		this.context.refresh();
		DurableWork work = this.runner.work();
		work.start("order", TransactionAroundSteps::fulfil, "book").join();
		assertThat(work.result("order", String.class)).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("'pay' was called in a transaction, which ends when the method waits.");
	}

	static class Orders {

		@Durable
		String fulfil(String sku, Steps steps) {
			return steps.run("ship", String.class, (key) -> sku);
		}

	}

	@Transactional
	static class InJakartaTransaction {

		@Durable
		void fulfil(String sku, Steps steps) {
		}

	}

	@Transactional
	static class WithoutTransaction {

		@Durable
		@Transactional(TxType.NOT_SUPPORTED)
		String fulfil(String sku, Steps steps) {
			return sku;
		}

	}

	static class TransactionAroundSteps {

		@Durable
		void fulfil(String sku, Steps steps) {
			TransactionSynchronizationManager.setActualTransactionActive(true);
			try {
				steps.run("pay", (key) -> {
				});
			}
			finally {
				TransactionSynchronizationManager.setActualTransactionActive(false);
			}
		}

	}

	@Scope(scopeName = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
	static class OfARequest extends Orders {

	}

	static class Asynchronous {

		@Async
		@Durable
		void fulfil(String sku, Steps steps) {
		}

	}

	static class WithSchedule {

		@Durable
		@Cron(value = "${cron}", zone = "${zone}", catchUp = "${catch-up}")
		void close(String day, Steps steps) {
		}

	}

}
