package io.omnipaxos.session;

import java.io.Serializable;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import org.springframework.context.support.GenericApplicationContext;
import org.springframework.security.core.userdetails.User;

import static org.assertj.core.api.Assertions.assertThat;

class StoredFieldsTests {

	@Test
	void namesEntitiesAndSuperclassesButNeitherBeansNorTransientFields() {
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			context.registerBean(Service.class);
			context.refresh();
			assertThat(StoredFields.obstacles(Login.class, context)).containsOnly(Team.class.getName(),
					Row.class.getName());
			assertThat(StoredFields.obstacles(User.class, context)).isEmpty();
		}
	}

	@Test
	void classThatWritesItselfDropsNothing() {
		assertThat(StoredFields.droppedSuperclasses(Account.class)).containsOnly(Row.class.getName());
		assertThat(StoredFields.droppedSuperclasses(Replaced.class)).isEmpty();
	}

	static class Login extends User {

		Account account;

		Service service;

		transient Thread thread;

		Login() {
			super("ann", "", List.of());
		}

	}

	static class Row {

		long id;

	}

	static class Account extends Row implements Serializable {

		Map<String, List<Team>> teams;

	}

	static class Replaced extends Account {

		Object writeReplace() {
			return this.id;
		}

	}

	static class Team {

		Account[] members;

	}

	static class Service {

	}

}
