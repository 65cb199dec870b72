package io.omnipaxos.spring.internal.work;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.Servers;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkStatus.State;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Version;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static io.omnipaxos.spring.internal.work.SpringTransactionsTests.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/** What a workflow stores of a step is what Hibernate has committed to PostgreSQL. */
@Tag("full")
class JpaStepTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final String schema = "steps_" + UUID.randomUUID().toString().replace("-", "");

	private final AtomicBoolean down = new AtomicBoolean();

	private final DataSource database = new DriverManagerDataSource(
			Servers.postgreSql() + "&currentSchema=" + this.schema) {

		@Override
		public Connection getConnection() throws SQLException {
			if (JpaStepTests.this.down.get()) {
				throw new SQLTransientConnectionException("The database is down");
			}
			return super.getConnection();
		}

	};

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private final JpaTransactionManager manager = newManager();

	private final EntityManager entities = SharedEntityManagerCreator
		.createSharedEntityManager(this.manager.getEntityManagerFactory());

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(new NodeId(1))))
		.storage(new MemoryStorageFactory("data", 0))
		.tickInterval(Duration.ofMillis(5))
		.log(WorkRunner.log())
		.log(ClusterLocks.log())
		.build();

	private final WorkRunner runner = new WorkRunner(this.node, ClusterLocks.on(this.node));

	private final DurableWork work = this.runner.work();

	private JpaTransactionManager newManager() {
		this.jdbc.execute("CREATE SCHEMA " + this.schema);
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(this.database);
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create-only"));
		factory.setManagedTypes(PersistenceManagedTypes.of(Account.class.getName(), Invoice.class.getName()));
		factory.afterPropertiesSet();
		return new JpaTransactionManager(factory.getObject());
	}

	@BeforeEach
	void openAccount() {
		this.jdbc.update("INSERT INTO account (id, version, balance) VALUES (1, 0, 0)");
	}

	@AfterEach
	void stop() {
		get(this.runner.stop());
		this.node.stop(Duration.ZERO);
	}

	@Test
	void aStoredEntityHasTheVersionThatWasCommitted() {
		CompletableFuture<Account> stored = new CompletableFuture<>();
		start((steps) -> stored.complete(steps.inTransaction().run("credit", Account.class, (key) -> add(10))));

		assertThat(get(stored).version).isOne();
	}

	@Test
	void aStepThatLosesARaceWhileItsUpdateWaitsForALockRollsBack() throws SQLException {
		CompletableFuture<Integer> ended = new CompletableFuture<>();
		try (Connection other = this.database.getConnection()) {
			other.setAutoCommit(false);
			other.createStatement().execute("SELECT * FROM account FOR UPDATE");
			start((steps) -> steps.first("race", List.of(true, false), (credits) -> credits ? steps.inTransaction()
				.run("credit", Account.class, (key) -> credit(new TransactionSynchronization() {
					@Override
					public void afterCompletion(int status) {
						ended.complete(status);
					}
				})) : steps.run("watch", Boolean.class, (key) -> await().until(this::isAwaited, (is) -> is))));
			awaitState(State.DONE);
		}

		assertThat(get(ended)).isNotEqualTo(TransactionSynchronization.STATUS_COMMITTED);
		assertThat(account()).isEqualTo("0 after 0 changes");
	}

	private boolean isAwaited() {
		return !this.jdbc
			.queryForList("SELECT 1 FROM pg_locks WHERE locktype = 'tuple' AND relation = 'account'::regclass")
			.isEmpty();
	}

	@Test
	void aStepThatIsInterruptedInItsCommitIsAwaitedAndUndone() {
		startSaga(new TransactionSynchronization() {
			@Override
			public void beforeCommit(boolean readOnly) {
				JpaStepTests.this.work.cancel("saga").join();
				while (!Thread.interrupted()) {
					LockSupport.park();
				}
			}
		});

		awaitState(State.CANCELLED);
		assertThat(account()).isEqualTo("0 after 2 changes");
	}

	@Test
	void aStepWhoseInstanceNeverLearnsOfTheCommitIsUndone() {
		startSaga(new TransactionSynchronization() {
			@Override
			public void afterCommit() {
				JpaStepTests.this.down.set(true);
				throw new IllegalStateException("The answer to the commit is lost");
			}
		});
		await().untilTrue(this.down);
		get(this.runner.stop());
		get(this.work.cancel("saga"));

		this.down.set(false);
		this.runner.start();

		awaitState(State.CANCELLED);
		assertThat(account()).isEqualTo("0 after 2 changes");
	}

	@Test
	void aStepWhoseCommitFailsIsNotUndone() {
		startSaga(new TransactionSynchronization() {
			@Override
			public void beforeCommit(boolean readOnly) {
				throw new IllegalStateException("A listener refuses the credit");
			}
		});

		awaitState(State.CANCELLED);
		assertThat(account()).isEqualTo("0 after 0 changes");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aPlainStepThatWritesAtItsTimeoutIsAwaitedAndUndone(boolean withJpa) throws SQLException {
		CompletableFuture<Boolean> undone = new CompletableFuture<>();
		// Hibernate's first transaction is slow.
		new TransactionTemplate(this.manager).execute((status) -> add(0));
		try (Connection other = this.database.getConnection()) {
			other.setAutoCommit(false);
			other.createStatement().execute("SELECT * FROM account FOR UPDATE");
			startPlainSaga(undone, withJpa ? () -> new TransactionTemplate(this.manager).execute((status) -> add(10))
					: () -> this.jdbc.update("UPDATE account SET balance = 10, version = 1"));
			await().until(this::isAwaited);
			await().during(TIMEOUT.multipliedBy(2)).until(() -> !undone.isDone());
		}

		assertThat(get(undone)).isTrue();
		assertThat(account()).isEqualTo("0 after 2 changes");
	}

	@Test
	void aPlainStepThatIgnoresItsTimeoutCannotCommitAfterItsCompensation() {
		CompletableFuture<Boolean> undone = new CompletableFuture<>();
		CompletableFuture<Account> credit = new CompletableFuture<>();
		startPlainSaga(undone, () -> {
			undone.join();
			credit.completeAsync(() -> new TransactionTemplate(this.manager).execute((status) -> add(10)),
					Runnable::run);
		});

		assertThatException().isThrownBy(() -> get(credit)).withMessageContaining("may already be undone");
		assertThat(account()).isEqualTo("0 after 0 changes");
	}

	/** Its compensation tells whether it has found the credit. */
	private void startPlainSaga(CompletableFuture<Boolean> undone, Runnable credit) {
		start((steps) -> {
			steps.onCancel("debit", (key) -> undone
				.complete(this.jdbc.update("UPDATE account SET balance = 0, version = 2 WHERE balance = 10") > 0));
			steps.attempts(1).timeout(TIMEOUT).run("credit", (key) -> credit.run());
		});
	}

	/** Small results fill the work, and a large one fills an entry. */
	@ParameterizedTest
	@ValueSource(ints = { 900_000, 5_000_000 })
	void aStepWhoseResultIsTooLargeRollsBack(int length) {
		start((steps) -> {
			for (int i = 0; i < 10; i++) {
				steps.inTransaction().run("credit " + i, String.class, (key) -> add(10).balance + "x".repeat(length));
				steps.inTransaction().onCancel("debit " + i, (key) -> add(-10));
			}
		});
		assertThatException().isThrownBy(() -> get(this.work.result("saga", Void.class)))
			.withMessageContaining("can't be stored");
		get(this.work.cancel("saga"));

		awaitState(State.CANCELLED);
		assertThat(account()).startsWith("0 after");
	}

	@Test
	void aStepThatCommitsWhileItsWorkflowFillsUpIsUndone() {
		String large = "x".repeat(900_000);
		start((steps) -> {
			steps.inTransaction().run("credit", String.class, (key) -> credit(new TransactionSynchronization() {
				@Override
				public void afterCommit() {
					IntStream.range(0, 4)
						.forEach((i) -> get(JpaStepTests.this.work.send("saga", "note", large, "note " + i)));
				}
			}).balance + large);
			steps.inTransaction().onCancel("debit", (key) -> add(-10));
			steps.sleep("rest", Duration.ofDays(1));
		});
		await().until(() -> "rest".equals(get(this.work.status("saga")).orElseThrow().step()));
		get(this.work.cancel("saga"));

		awaitState(State.CANCELLED);
		assertThat(account()).isEqualTo("0 after 2 changes");
	}

	@Test
	void aPlainStepWhoseResultIsTooLargeRunsOnce() {
		start((steps) -> steps.run("bill", String.class, (key) -> bill().id + "x".repeat(5_000_000)));
		for (int run = 0; run < 2; run++) {
			assertThatException().isThrownBy(() -> get(this.work.result("saga", Void.class)))
				.withMessageContainingAll("'bill' can't be stored", "Run it without a result");
			get(this.work.retry("saga"));
		}

		assertThat(this.jdbc.queryForList("SELECT * FROM invoice")).hasSize(1);
	}

	@Test
	void anEntityThatCannotBeStoredIsInsertedOnce() {
		AtomicBoolean repaired = new AtomicBoolean();
		start((steps) -> {
			if (repaired.get()) {
				steps.run("bill", (key) -> bill());
			}
			else {
				steps.run("bill", Invoice.class, (key) -> bill());
			}
		});
		for (boolean repair : List.of(false, true)) {
			assertThatException().isThrownBy(() -> get(this.work.result("saga", Void.class)))
				.withMessageContainingAll("'bill' can't be stored", "Run it without a result");
			repaired.set(repair);
			get(this.work.retry("saga"));
		}

		awaitState(State.DONE);
		assertThat(this.jdbc.queryForList("SELECT * FROM invoice")).hasSize(1);
	}

	private Invoice bill() {
		return new TransactionTemplate(this.manager).execute((status) -> {
			Invoice invoice = new Invoice();
			invoice.account = this.entities.getReference(Account.class, 1L);
			this.entities.persist(invoice);
			return invoice;
		});
	}

	private void startSaga(TransactionSynchronization trouble) {
		start((steps) -> {
			steps.inTransaction().attempts(1).timeout(Duration.ofDays(1)).run("credit", (key) -> credit(trouble));
			steps.inTransaction().onCancel("debit", (key) -> add(-10));
		});
	}

	private Account credit(TransactionSynchronization callbacks) {
		TransactionSynchronizationManager.registerSynchronization(callbacks);
		return add(10);
	}

	private Account add(int amount) {
		Account account = this.entities.find(Account.class, 1L);
		account.balance += amount;
		return account;
	}

	private String account() {
		return this.jdbc.queryForObject("SELECT balance || ' after ' || version || ' changes' FROM account",
				String.class);
	}

	private void start(Consumer<Steps> method) {
		this.runner.add(new Saga(method));
		this.runner.virtualThreads(false);
		this.runner.transactions(
				new SpringTransactions(new StaticListableBeanFactory(Map.of("manager", this.manager)), this.runner));
		this.node.start();
		this.runner.start();
		get(this.work.start("saga", Saga::run, "Ann"));
	}

	private void awaitState(State state) {
		await().until(() -> get(this.work.status("saga")).orElseThrow(), (status) -> status.state() == state);
	}

	record Saga(Consumer<Steps> method) {

		@Durable(undoOn = StepFailedException.class)
		void run(String customer, Steps steps) {
			this.method.accept(steps);
		}

	}

	@Entity(name = "account")
	public static class Account {

		@Id
		public long id;

		@Version
		public long version;

		public int balance;

		public int getBalance() {
			return this.balance;
		}

	}

	@Entity(name = "invoice")
	public static class Invoice {

		@Id
		@GeneratedValue
		public long id;

		@ManyToOne(fetch = FetchType.LAZY)
		public @Nullable Account account;

	}

}
