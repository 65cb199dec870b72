package io.omnipaxos.spring.internal.work;

import java.util.UUID;

import javax.sql.DataSource;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.PlatformTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The same with Hibernate, which writes its changes at the commit, and may fail then. */
@Tag("full")
class JpaTransactionsTests extends SpringTransactionsTests {

	private final EntityManager entities = SharedEntityManagerCreator
		.createSharedEntityManager(((JpaTransactionManager) this.manager).getEntityManagerFactory());

	@Override
	PlatformTransactionManager newManager(DataSource database) {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(database);
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setManagedTypes(PersistenceManagedTypes.of(Seat.class.getName()));
		factory.afterPropertiesSet();
		return new JpaTransactionManager(factory.getObject());
	}

	@BeforeEach
	void takeASeat() {
		this.jdbc.execute("CREATE TABLE seat (name VARCHAR(10) PRIMARY KEY)");
		this.jdbc.update("INSERT INTO seat VALUES ('taken')");
	}

	/** Spring's transaction manager for JPA sets no savepoints. */
	@Test
	@Override
	void aStartAfterASavepointIsRolledBackWithIt() {
		assertThatExceptionOfType(NestedTransactionNotSupportedException.class)
			.isThrownBy(super::aStartAfterASavepointIsRolledBackWithIt);
		assertThat(get(this.work.status("outer"))).isEmpty();
	}

	@Test
	void aStartIsRolledBackWithAnEntityThatFailsAtTheCommit() {
		assertThatExceptionOfType(DataIntegrityViolationException.class)
			.isThrownBy(() -> this.transactions.executeWithoutResult((status) -> {
				this.entities.persist(new Seat("taken"));
				get(this.work.start("refused", Orders::fulfil, "book"));
				assertThat(this.jdbc.queryForList("SELECT * FROM omnipaxos_work_start")).hasSize(1);
			}));
		assertThat(this.jdbc.queryForList("SELECT * FROM omnipaxos_work_start")).isEmpty();
		assertThat(get(this.work.status("refused"))).isEmpty();
	}

	@Test
	void aStepIsOnlyDoneOnceItsEntitiesAreWritten() throws Exception {
		WorkTables tables = WorkTables.of(this.manager, "default", false);
		String key = UUID.randomUUID().toString();
		assertThatExceptionOfType(DataIntegrityViolationException.class)
			.isThrownBy(() -> tables.steps().once("order", key, () -> book("taken")));
		assertThat(tables.steps().once("order", key, () -> book("free"))).isEqualTo("free");
		assertThat(tables.steps().once("order", key, () -> book("again"))).isEqualTo("free");
		assertThat(this.jdbc.queryForList("SELECT name FROM seat", String.class)).containsExactlyInAnyOrder("taken",
				"free");
	}

	private String book(String seat) {
		this.entities.persist(new Seat(seat));
		return seat;
	}

	@Entity(name = "seat")
	static class Seat {

		@Id
		String name = "";

		Seat() {
		}

		Seat(String name) {
			this.name = name;
		}

	}

}
