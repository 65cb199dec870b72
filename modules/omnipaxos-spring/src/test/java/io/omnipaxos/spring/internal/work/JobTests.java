package io.omnipaxos.spring.internal.work;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.work.Cron;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkStatus.State;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** Durable methods without steps, in an application with a single node and a database. */
@Isolated("Captures the output")
class JobTests {

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
		.storage(new MemoryStorageFactory("data", 0))
		.tickInterval(Timings.TICK)
		.log(WorkRunner.log())
		.log(ClusterLocks.log())
		.build();

	private final WorkRunner runner = new WorkRunner(this.node, ClusterLocks.on(this.node));

	private final DurableWork work = this.runner.work();

	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
		.generateUniqueName(true)
		.build();

	private final JdbcClient jdbc = JdbcClient.create(this.database);

	private final JdbcTransactionManager manager = new JdbcTransactionManager(this.database);

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	@AfterEach
	void stop() {
		this.context.close();
		this.node.stop(Duration.ZERO);
		this.database.shutdown();
	}

	@Test
	void listenersRunIfAndOnlyIfTheTransactionCommits() {
		start(Jobs.class);
		TransactionTemplate transactions = new TransactionTemplate(this.manager);
		transactions.executeWithoutResult((status) -> {
			this.context.publishEvent(new Placed("undone"));
			status.setRollbackOnly();
		});
		transactions.executeWithoutResult((status) -> {
			this.context.publishEvent(new Placed("a"));
			assertThat(this.work.list(WorkFilter.ALL, null, 9).join()).isEmpty();
		});
		this.context.publishEvent(new Placed("free"));

		await()
			.untilAsserted(() -> assertThat(rows()).containsExactlyInAnyOrder("job a", "workflow a", "workflow free"));
		assertThat(this.work.list(WorkFilter.ALL, null, 9).join()).hasSize(3);
	}

	@Test
	void anInnerTransactionHasItsOwnStarts() {
		start(Jobs.class);
		TransactionTemplate separate = new TransactionTemplate(this.manager);
		separate.setPropagationBehavior(TransactionTemplate.PROPAGATION_REQUIRES_NEW);
		separate.executeWithoutResult((outer) -> {
			this.work.enqueue("before", Jobs::now, "x").join();
			separate.executeWithoutResult((inner) -> this.work.enqueue("inner", Jobs::now, "x").join());
			assertThat(this.work.status("inner").join()).isPresent();
			assertThat(this.work.status("before").join()).isEmpty();
			this.work.enqueue("after", Jobs::now, "x").join();
		});

		assertThat(List.of("before", "after")).allMatch((id) -> this.work.status(id).join().isPresent());
	}

	@Test
	void aTransactionalJobIsRolledBackUntilItsAttemptsAreUsedUpAndCommitsWithItsResult() {
		start(Jobs.class);
		String id = this.work.enqueue(Jobs::bill, 3).join();

		assertThatThrownBy(() -> this.work.result(id, List.class).join()).hasMessageContaining("call 2");
		assertThat(rows()).isEmpty();
		this.work.retry(id).join();

		assertThat((Object) this.work.result(id, List.class).join()).isEqualTo(List.of(new Placed("level 8")));
		assertThat(rows()).containsExactly("invoice");
		assertThat(this.jdbc.sql("SELECT content FROM omnipaxos_work_step").query(String.class).single())
			.contains("level 8");
	}

	@Test
	void aJobThatIsCancelledWhileItRunsIsDoneIfAndOnlyIfItCommits() {
		start(Cancelled.class);
		this.work.enqueue("commits", Cancelled::bill, "commits").join();
		this.work.enqueue("fails", Cancelled::bill, "fails").join();

		assertThat(this.work.result("commits", String.class).join()).isEqualTo("commits");
		assertThatThrownBy(() -> this.work.result("fails", String.class).join()).hasMessageContaining("cancelled");
		assertThat(rows()).containsExactly("commits");
	}

	@Test
	void adviceRunsAroundTheTransactionAndGetsTheResultOfTheJob() throws IOException {
		assertThat(resultWith((call) -> isInTransaction() + " " + call.proceed() + " " + rows()))
			.isEqualTo("false true [call 1]");
		assertThat(this.jdbc.sql("SELECT content FROM omnipaxos_work_step").query(String.class).single())
			.contains("true");

		this.context.getBean(Guarded.class).bill(0);
		assertThat(rows()).containsExactly("call 1", "call 2");
	}

	@Test
	void adviceThatSwallowsAnExceptionDoesNotMakeTheJobDone() {
		start(Guarded.class, (call) -> {
			try {
				return call.proceed();
			}
			catch (IOException ex) {
				return "swallowed";
			}
		});
		String id = this.work.enqueue(Guarded::bill, 1).join();

		assertThatThrownBy(() -> this.work.result(id, String.class).join()).hasMessageContaining("No invoice");
		assertThat(rows()).isEmpty();
	}

	@Test
	void aJobOfAPackagePrivateSuperclassCommitsWithItsResult() {
		start(Inheriting.class, (call) -> isInTransaction() + " " + call.proceed());

		assertThat(this.work.result(this.work.enqueue(Inheriting::bill, 0).join(), String.class).join())
			.isEqualTo("false true");
		assertThat(this.jdbc.sql("SELECT content FROM omnipaxos_work_step").query(String.class).list()).hasSize(1);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void adviceThatChangesTheThreadGetsAWarning(CapturedOutput output) {
		start(Inheriting.class, (call) -> {
			FutureTask<@Nullable Object> elsewhere = new FutureTask<>(() -> assertDoesNotThrow(call::proceed));
			new Thread(elsewhere).start();
			return elsewhere.get();
		});

		assertThat(this.work.result(this.work.enqueue(Inheriting::bill, 0).join(), String.class).join())
			.isEqualTo("true");
		assertThat(output).contains("bill(int) has returned without proceeding", "commit twice");
	}

	@Test
	void aJobThatTheTransactionOfItsSubclassDoesNotCoverIsRefused() {
		assertThatException().isThrownBy(() -> start(Uncovered.class))
			.withMessageContainingAll("tick", "has no transaction");
	}

	@Test
	void adviceMaySkipTheJob() {
		assertThat(resultWith((call) -> "skipped")).isEqualTo("skipped");
		assertThat(rows()).isEmpty();
	}

	@Test
	void aJobThatHasCommittedIsDoneAlthoughItsAdviceThrows() {
		assertThat(resultWith((call) -> {
			throw new IllegalStateException("After " + call.proceed());
		})).isEqualTo("true");
		assertThat(rows()).containsExactly("call 1");
	}

	@Test
	void eachCallThatAdviceMakesCommitsOnce() {
		start(Guarded.class,
				(call) -> ((ProxyMethodInvocation) call).invocableClone().proceed() + " " + call.proceed());
		String id = this.work.enqueue(Guarded::bill, 2).join();
		assertThatThrownBy(() -> this.work.result(id, String.class).join()).hasMessageContaining("No invoice");
		this.work.retry(id).join();

		assertThat(this.work.result(id, String.class).join()).isEqualTo("true true");
		assertThat(rows()).containsExactly("call 1", "call 3");
	}

	@Test
	void aWorkflowKeepsTheAdviceOfAMethodOutsideByCallingItInAPlainStepOrAsAChild() {
		this.context.register(Caller.class);
		start(Guarded.class, (call) -> isInTransaction() + " " + call.proceed());
		this.work.start("caller", Caller::run, "x").join();

		assertThat(this.work.result("caller", String.class).join()).isEqualTo("false true, false true");
	}

	@Test
	void theNextInstanceOfAScopedBeanHasItsAdviceOutsideToo() {
		this.context.getBeanFactory().registerScope("thread", new SimpleThreadScope());

		start(Scoped.class, (call) -> isInTransaction() + " " + call.proceed());

		assertThat(this.work.result(this.work.enqueue(Scoped::bill, 0).join(), String.class).join())
			.isEqualTo("false true");
		assertThat(this.jdbc.sql("SELECT content FROM omnipaxos_work_step").query(String.class).list()).hasSize(1);
	}

	@Test
	void aJobIsNotStuckWhileItsInstanceStarts() {
		this.runner.add(new Jobs(this.jdbc));
		this.node.start();
		String id = this.work.enqueue(Jobs::now, "x").join();

		assertThat(this.work.status(id).join().orElseThrow().state()).isEqualTo(State.WAITING);
		assertThat(this.work.count().join()).containsEntry(State.STUCK, 0).containsEntry(State.WAITING, 1);
		assertThat(this.work.list(State.STUCK, 1).join()).isEmpty();
	}

	@Test
	void aJobWaitsForItsTime() {
		start(Jobs.class);
		Instant time = Instant.now().plusMillis(300).truncatedTo(ChronoUnit.MILLIS);

		assertThat(this.work.result(this.work.enqueueAt(time, Jobs::now, "x").join(), Instant.class).join())
			.isAfterOrEqualTo(time);
		assertThatThrownBy(() -> this.work.enqueueAt(Instant.MAX, Jobs::now, "x").join())
			.hasMessageContaining("a hundred years");
		assertThatThrownBy(() -> this.work.enqueueAt(time, Jobs::bill, 1).join()).hasMessageContaining("block its key");
	}

	@Test
	@Tag("full")
	void aScheduleStartsAJobWithoutAParameter() {
		start(Ticks.class);

		await().until(() -> this.context.getBean(Ticks.class).calls.get() > 0);
	}

	@ParameterizedTest
	@CsvSource({ "Asynchronous,remove @Async", "AfterCommit,Use @EventListener", "Timed,Use @Cron",
			"Retried,Remove @Retryable", "Separate,Remove the propagation", "Lenient,catch it",
			"Elsewhere,primary transaction manager", "WithSource,Publish a record",
			"Selective,Select them in the method", "Unreachable,needs a parameter", "Wide,in a record",
			"Undone,no steps that undoOn", "Limited,use steps.attempts", "Unitless,is no duration",
			"Shrinking,Pauses can't grow" })
	void whatCannotWorkIsRefusedAtTheStart(String bean, String reason) {
		assertThatThrownBy(() -> start(Class.forName(getClass().getName() + "$" + bean))).hasMessageContaining(reason);
	}

	private String resultWith(MethodInterceptor advice) {
		start(Guarded.class, advice);
		return this.work.result(this.work.enqueue(Guarded::bill, 0).join(), String.class).join();
	}

	private static boolean isInTransaction() {
		return TransactionSynchronizationManager.isActualTransactionActive();
	}

	/** Starts with advice that Spring orders before the transaction of a method. */
	private void start(Class<?> bean, MethodInterceptor advice) {
		NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(advice);
		advisor.setMappedName("bill");
		advisor.setOrder(0);
		this.context.registerBean(Advisor.class, () -> advisor,
				(one) -> one.setRole(BeanDefinition.ROLE_INFRASTRUCTURE));
		start(bean);
	}

	private void start(Class<?> bean) {
		this.jdbc.sql("CREATE TABLE note (text VARCHAR(99))").update();
		this.context.registerBean(WorkRunner.class, () -> this.runner);
		this.context.registerBean(DurableMethods.class, () -> new DurableMethods(this.context.getBeanFactory(),
				this.context.getBeanProvider(WorkRunner.class)));
		this.context.registerBean(DurableListeners.class, () -> new DurableListeners(this.context));
		this.context.registerBean(JdbcClient.class, () -> this.jdbc);
		this.context.registerBean(JdbcTransactionManager.class, () -> this.manager, (one) -> one.setPrimary(true));
		this.context.registerBean("other", JdbcTransactionManager.class,
				() -> new JdbcTransactionManager(this.database));
		this.context.register(WithTransactions.class, bean);
		this.node.start();
		this.context.refresh();
	}

	private List<@Nullable String> rows() {
		return this.jdbc.sql("SELECT text FROM note").query(String.class).list();
	}

	@EnableTransactionManagement
	static class WithTransactions {

	}

	record Placed(String id) {
	}

	static class Jobs {

		private final JdbcClient jdbc;

		private final AtomicInteger calls = new AtomicInteger();

		Jobs(JdbcClient jdbc) {
			this.jdbc = jdbc;
		}

		@Durable
		@EventListener(condition = "#p0.id != 'free'")
		void send(Placed order) {
			note("job " + order.id());
		}

		@Durable
		@EventListener
		void fulfil(Placed order, Steps steps) {
			steps.run("note", (key) -> note("workflow " + order.id()));
		}

		@Durable(attempts = 2, perKey = 1)
		@Transactional(isolation = Isolation.SERIALIZABLE)
		List<Placed> bill(int succeedsAt) throws IOException {
			note("invoice");
			if (this.calls.incrementAndGet() < succeedsAt) {
				throw new IOException("call " + this.calls);
			}
			return List
				.of(new Placed("level " + TransactionSynchronizationManager.getCurrentTransactionIsolationLevel()));
		}

		@Durable
		@Transactional(readOnly = true)
		Instant now(String argument) {
			return Instant.now();
		}

		private void note(String text) {
			this.jdbc.sql("INSERT INTO note VALUES (?)").param(text).update();
		}

	}

	static class Cancelled {

		private final JdbcClient jdbc;

		private final DurableWork work;

		Cancelled(JdbcClient jdbc, WorkRunner runner) {
			this.jdbc = jdbc;
			this.work = runner.work();
		}

		@Durable
		@Transactional
		String bill(String id) throws IOException {
			this.jdbc.sql("INSERT INTO note VALUES (?)").param(id).update();
			this.work.cancel(id).join();
			if (id.equals("fails")) {
				throw new IOException("No invoice");
			}
			return id;
		}

	}

	static class Guarded {

		private final JdbcClient jdbc;

		private final AtomicInteger calls = new AtomicInteger();

		Guarded(JdbcClient jdbc) {
			this.jdbc = jdbc;
		}

		@Durable(attempts = 1)
		@Transactional
		String bill(int failingCall) throws IOException {
			this.jdbc.sql("INSERT INTO note VALUES (?)").param("call " + this.calls.incrementAndGet()).update();
			if (this.calls.get() == failingCall) {
				throw new IOException("No invoice");
			}
			return String.valueOf(isInTransaction());
		}

	}

	@Scope(scopeName = "thread", proxyMode = ScopedProxyMode.TARGET_CLASS)
	static class Scoped extends Guarded {

		Scoped(JdbcClient jdbc) {
			super(jdbc);
		}

	}

	abstract static class Billing {

		@Durable
		@Transactional
		public String bill(int number) {
			return String.valueOf(isInTransaction());
		}

	}

	/** The compiler gives it a bridge to the method. */
	public static class Inheriting extends Billing {

	}

	@Transactional
	static class Uncovered extends Ticks {

	}

	record Caller(Guarded guarded) {

		@Durable
		String run(String argument, Steps steps) {
			return steps.run("plain", String.class, (key) -> this.guarded.bill(0)) + ", "
					+ steps.call("child", "guarded.bill", 0, String.class);
		}

	}

	static class Ticks {

		final AtomicInteger calls = new AtomicInteger();

		@Durable
		@Cron("* * * * * *")
		void tick() {
			this.calls.incrementAndGet();
		}

	}

	static class Asynchronous {

		@Durable
		@Async
		void run(String argument) {
		}

	}

	static class AfterCommit {

		@Durable
		@TransactionalEventListener
		void run(String argument) {
		}

	}

	static class Timed {

		@Durable
		@Scheduled(fixedRate = 1)
		void run() {
		}

	}

	static class Retried {

		@Durable
		@Retryable
		void run(String argument) {
		}

	}

	static class Separate {

		@Durable
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		void run(String argument) {
		}

	}

	static class Lenient {

		@Durable
		@Transactional(noRollbackFor = Exception.class)
		void run(String argument) {
		}

	}

	static class Elsewhere {

		@Durable
		@Transactional("other")
		void run(String argument) {
		}

	}

	static class WithSource {

		@Durable
		@EventListener
		void run(ApplicationEvent event) {
		}

	}

	static class Selective {

		@Durable
		@EventListener(condition = "true")
		void run(String argument, Steps steps) {
		}

	}

	static class Unreachable {

		@Durable
		void run() {
		}

	}

	static class Wide {

		@Durable
		void run(String one, String other) {
		}

	}

	static class Undone {

		@Durable(undoOn = Exception.class)
		void run(String argument) {
		}

	}

	static class Unitless {

		@Durable(timeout = "5")
		void run(String argument) {
		}

	}

	static class Shrinking {

		@Durable(pauses = { "1h", "1s" })
		void run(String argument) {
		}

	}

	static class Limited {

		@Durable(attempts = 3)
		void run(String argument, Steps steps) {
		}

	}

}
