package io.omnipaxos.spring.internal.work;

import java.sql.Connection;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** A workflow whose step sets its isolation, or calls a service that declares one. */
record Stays(Rooms rooms) {

	@Durable
	Integer book(String how, Steps steps) {
		if (how.equals("set")) {
			return steps.inTransaction(Connection.TRANSACTION_SERIALIZABLE)
				.run("book", Integer.class, (key) -> this.rooms.book(how));
		}
		return steps.inTransaction().attempts(1).run("book", Integer.class, (key) -> {
			this.rooms.book(how);
			try {
				return this.rooms.checkStrictly();
			}
			catch (RuntimeException ex) {
				if (how.endsWith("caught")) {
					return 0;
				}
				throw ex;
			}
		});
	}

	static class Rooms {

		private final JdbcTemplate jdbc;

		Rooms(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Transactional
		Integer book(String guest) {
			this.jdbc.update("INSERT INTO booking VALUES (?)", guest);
			return this.jdbc.execute(Connection::getTransactionIsolation);
		}

		@Transactional(isolation = Isolation.SERIALIZABLE)
		Integer checkStrictly() {
			return this.jdbc.execute(Connection::getTransactionIsolation);
		}

	}

}
