package io.omnipaxos.spring.event;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import io.omnipaxos.spring.event.Seats.Returned;
import io.omnipaxos.spring.event.Seats.Rush;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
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
