package io.omnipaxos.spring.event;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.RetainedProjectionTests.Rows;
import io.omnipaxos.spring.event.Seats.Book;
import io.omnipaxos.spring.event.Seats.Booked;
import io.omnipaxos.test.internal.Patience;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Hibernate writes the changes at the end of the transaction, and may fail then. */
@Tag("full")
class JpaProjectionTests {

	@Test
	void rowsOfHibernateAndThePositionAreWrittenTogether() {
		DataSource database = ProjectingApplication.database("jpa");
		JdbcTemplate tables = new JdbcTemplate(database);
		tables.update("INSERT INTO ticket VALUES ('A2', 'in the way')");
		try (ProjectingApplication application = new ProjectingApplication(new MemoryStorageFactory("data", 0),
				database, Factory.class, Manager.class, Tickets.class)) {
			List.of("A1", "A2", "A3").forEach((seat) -> application.seats().submit(new Book(seat, "Ann")).join());
			Awaitility.await().until(() -> Tickets.calls.get() > 2);
			assertThat(seats(tables)).doesNotContain("A3");

			tables.update("DELETE FROM ticket WHERE customer = 'in the way'");
			Awaitility.await().until(() -> seats(tables).size() == 3);
			assertThat(seats(tables)).containsExactly("A1", "A2", "A3");
		}
	}

	@Test
	void aRequestWithAnOpenEntityManagerMayOnlyCatchUpBeforeItsFirstQuery() {
		try (ProjectingApplication application = new ProjectingApplication(new MemoryStorageFactory(),
				ProjectingApplication.database("in-view"), Factory.class, Manager.class, Rows.class);
				EntityManager inView = application.bean(EntityManagerFactory.class).createEntityManager()) {
			TransactionSynchronizationManager.bindResource(application.bean(EntityManagerFactory.class),
					new EntityManagerHolder(inView));
			try {
				application.orders().append(new Order("A1", 1)).join();
				application.bean(Projections.class).catchUp("rows", Patience.LIMIT);
				assertThat(inView.find(Ticket.class, "A1")).isNotNull();
				assertThatIllegalStateException().isThrownBy(() -> application.bean(Projections.class).catchUp("rows"))
					.withMessageContaining("spring.jpa.open-in-view");
			}
			finally {
				TransactionSynchronizationManager.unbindResource(application.bean(EntityManagerFactory.class));
			}
		}
	}

	private static List<String> seats(JdbcTemplate tables) {
		return tables.queryForList("SELECT seat FROM ticket ORDER BY seat", String.class);
	}

	@Projection(name = "tickets")
	static class Tickets {

		static final AtomicInteger calls = new AtomicInteger();

		private final EntityManager entities;

		Tickets(EntityManagerFactory factory) {
			this.entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
		}

		@OnEvents
		void booked(List<Booked> events) {
			events.forEach((event) -> this.entities.persist(new Ticket(event.seat(), event.customer())));
			calls.incrementAndGet();
		}

	}

	@Entity(name = "ticket")
	static class Ticket {

		@Id
		private String seat = "";

		String customer = "";

		Ticket() {
		}

		Ticket(String seat, String customer) {
			this.seat = seat;
			this.customer = customer;
		}

	}

	static class Factory extends LocalContainerEntityManagerFactoryBean {

		private static final long serialVersionUID = 1L;

		Factory(DataSource database) {
			setDataSource(database);
			setManagedTypes(PersistenceManagedTypes.of(Ticket.class.getName()));
			setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		}

	}

	static class Manager extends JpaTransactionManager {

		private static final long serialVersionUID = 1L;

		Manager(EntityManagerFactory factory) {
			super(factory);
		}

	}

}
