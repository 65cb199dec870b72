package io.omnipaxos.session;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import jakarta.persistence.CollectionTable;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.PersistenceConfiguration;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
class JpaAttributesTests {

	private final AttributeCodec codec = AttributeCodec.javaSerialization(
			new AllowedClasses(List.of(), List.of(getClass().getPackageName())), new DefaultListableBeanFactory());

	@Test
	void entityWithLazyReferencesNeedsNoSetting() {
		try (EntityManagerFactory database = new PersistenceConfiguration("accounts").managedClass(Account.class)
			.property(PersistenceConfiguration.JDBC_URL, "jdbc:h2:mem:accounts")
			.property(PersistenceConfiguration.SCHEMAGEN_DATABASE_ACTION, "create")
			.createEntityManagerFactory()) {
			Account boss = new Account("boss", null);
			database
				.runInTransaction((entities) -> Stream.of(boss, new Account("ann", boss)).forEach(entities::persist));
			Account ann = database.callInTransaction((entities) -> entities.find(Account.class, "ann"));
			Account copy = (Account) this.codec.decode("user", this.codec.encode("user", ann));
			assertThat(Hibernate.isInitialized(copy.manager)).isFalse();
			assertThat(copy.manager.getName()).isEqualTo("boss");
		}
	}

	@Entity(name = "account")
	static class Account implements Serializable {

		@Id
		private String name;

		@ManyToOne(fetch = FetchType.LAZY)
		private Account manager;

		@ElementCollection
		@CollectionTable(name = "roles")
		List<String> roles = new ArrayList<>();

		Account() {
		}

		Account(String name, Account manager) {
			this.name = name;
			this.manager = manager;
		}

		public String getName() {
			return this.name;
		}

	}

}
