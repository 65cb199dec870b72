package io.omnipaxos.spring.event;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import io.omnipaxos.spring.event.Seats.Returned;
import io.omnipaxos.spring.event.Seats.Rush;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Role;
import org.springframework.dao.annotation.PersistenceExceptionTranslationPostProcessor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Projections with advice that Spring orders before a transaction. */
class AdvisedProjectionTests {

	private final DataSource database = ProjectingApplication.database("advised");

	@ParameterizedTest
	@ValueSource(classes = { Tickets.class, TransactionalTickets.class })
	void adviceRunsAroundTheTransactionOfEachCall(Class<?> projection) {
		try (ProjectingApplication application = start(projection)) {
			Guard guard = application.bean(Outer.class).guard();
			await().until(() -> guard.calls.contains("startOver outside"));
			List.of("A1", "skipped", "A2", "A3")
				.forEach((seat) -> application.seats().submit(new Book(seat, "Ann")).join());

			await().untilAsserted(() -> assertThat(seats()).containsExactly("A1", "A2", "A3"));
			assertThat(guard.calls).containsOnly("startOver outside", "booked outside");
		}
	}

	@Test
	@Tag("full")
	void theCallsForOneCommandShareATransaction() {
		try (ProjectingApplication application = start(Tickets.class)) {
			Guard guard = application.bean(Outer.class).guard();
			await().until(() -> guard.calls.contains("startOver outside"));
			application.seats().submit(new Rush(2)).join();

			await().untilAsserted(() -> assertThat(guard.calls).endsWith("returned inside", "returned inside"));
		}
	}

	@Test
	void anEventIsRepeatedIfAdviceSwallowsItsFailure() {
		try (ProjectingApplication application = start(Tickets.class)) {
			Guard guard = application.bean(Outer.class).guard();
			await().until(() -> guard.calls.contains("startOver outside"));
			application.seats().submit(new Book("fails once", "Ann")).join();

			await().untilAsserted(() -> assertThat(seats()).containsExactly("fails once"));
			assertThat(guard.calls).contains("swallowed");
		}
	}

	@Test
	void theStatusNamesASwallowedFailureAndTheWayOut() {
		try (ProjectingApplication application = start(Tickets.class)) {
			await().until(() -> application.bean(Outer.class).guard().calls.contains("startOver outside"));
			application.seats().submit(new Book("invalid", "Ann")).join();

			await().untilAsserted(() -> assertThat(application.seats().log().subscriptions().toString())
				.contains("swallowed java.lang.IllegalArgumentException: No such seat", "skip = true"));
		}
	}

	@Test
	void translationAndEvictionKeepTheBatchAndTheCacheIsEmptyAfterItsCommit() {
		try (ProjectingApplication application = new ProjectingApplication(new MemoryStorageFactory("data", 0),
				this.database, Caching.class, ConcurrentMapCacheManager.class,
				PersistenceExceptionTranslationPostProcessor.class, Stock.class)) {
			application.orders().appendAll(Collections.nCopies(100, new Order("tea", 1))).join();

			List<Integer> commits = application.bean(Stock.class).commits();
			await().until(() -> commits.contains(100));
			assertThat(commits).hasSizeLessThan(50);
			await().until(() -> application.bean(CacheManager.class).getCache("stock").get("tea") == null);
		}
	}

	private ProjectingApplication start(Class<?> projection) {
		return new ProjectingApplication(new MemoryStorageFactory("data", 0), this.database, Proxies.class, Outer.class,
				projection);
	}

	private List<@Nullable String> seats() {
		return new JdbcTemplate(this.database).queryForList("SELECT seat FROM ticket ORDER BY seat", String.class);
	}

	@EnableTransactionManagement
	static class Proxies {

	}

	@EnableCaching(proxyTargetClass = true)
	static class Caching {

	}

	@Repository
	@Projection(name = "stock")
	static class Stock implements TransactionSynchronization {

		private final CacheManager caches;

		private final List<Integer> commits = new CopyOnWriteArrayList<>();

		private int calls;

		Stock(CacheManager caches) {
			this.caches = caches;
		}

		@OnEvents
		@CacheEvict(cacheNames = "stock", key = "#p0.item")
		public void ordered(Order order) {
			this.calls++;
			TransactionSynchronizationManager.registerSynchronization(this);
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			this.caches.getCache("stock").put("tea", "what a reader has found before the commit");
			this.commits.add(this.calls);
		}

		/** Returns the number of calls at each commit. */
		List<Integer> commits() {
			return this.commits;
		}

	}

	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static class Outer extends NameMatchMethodPointcutAdvisor {

		private static final long serialVersionUID = 1L;

		Outer() {
			super(new Guard());
			setMappedNames("booked", "returned", "startOver");
			setOrder(0);
		}

		Guard guard() {
			return (Guard) getAdvice();
		}

	}

	static class Guard implements MethodInterceptor {

		final List<String> calls = new CopyOnWriteArrayList<>();

		@Override
		public @Nullable Object invoke(MethodInvocation call) throws Throwable {
			this.calls.add(call.getMethod().getName()
					+ (TransactionSynchronizationManager.isActualTransactionActive() ? " inside" : " outside"));
			try {
				return new Booked("skipped", "Ann").equals(call.getArguments()[0]) ? null : call.proceed();
			}
			catch (IllegalArgumentException ex) {
				this.calls.add("swallowed");
				return null;
			}
		}

	}

	@Projection(name = "tickets")
	static class Tickets {

		private final JdbcTemplate jdbc;

		private final AtomicBoolean failed = new AtomicBoolean();

		Tickets(DataSource database) {
			this.jdbc = new JdbcTemplate(database);
		}

		@OnEvents
		void booked(Booked event) {
			this.jdbc.update("INSERT INTO ticket VALUES (?, ?)", event.seat(), event.customer());
			if (event.seat().equals("invalid")) {
				throw new IllegalArgumentException("No such seat");
			}
			if (event.seat().equals("fails once") && !this.failed.getAndSet(true)) {
				throw new IllegalArgumentException("Not yet");
			}
		}

		@OnEvents
		void returned(Returned event) {
			this.jdbc.update("DELETE FROM ticket WHERE seat = ?", event.seat());
		}

		@StartOver
		void startOver(Seats seats) {
			this.jdbc.update("DELETE FROM ticket");
		}

	}

	@Transactional
	static class TransactionalTickets extends Tickets {

		TransactionalTickets(DataSource database) {
			super(database);
		}

		@Override
		void booked(Booked event) {
			super.booked(event);
		}

	}

}
