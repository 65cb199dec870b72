package io.omnipaxos.autoconfigure.operations;

import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.event.Effect;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * An application with a state, a projection, an effect and a workflow. It notes each call
 * of another service in the table {@code calls}, with its idempotency key.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ Theatre.Payments.class, Theatre.Orders.class, Theatre.Audit.class })
class Theatre {

	static final String TABLES = "create table calls (name text, key text); create table audit (seat text);"
			+ " create table outage (since timestamp)";

	public static void main(String[] args) {
		SpringApplication.run(Theatre.class, args);
	}

	@ReplicatedState(events = Seats.Booked.class)
	public static class Seats {

		/** The time of each booking, in milliseconds of the epoch. */
		final Map<String, Long> booked = new TreeMap<>();

		public record Book(String seat) implements Command<Seats, Boolean> {

			@Override
			public Boolean applyTo(Seats state, Applied at) {
				boolean free = state.booked.putIfAbsent(this.seat, at.time().toEpochMilli()) == null;
				if (free) {
					at.publish(new Booked(this.seat));
				}
				return free;
			}

		}

		public record Booked(String seat) {
		}

	}

	static class Payments {

		private final JdbcTemplate jdbc;

		Payments(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Effect(name = "payment")
		void pay(Event<Seats.Booked> event) {
			if (this.jdbc.update("insert into calls select ?, ? where not exists (select from outage)",
					"pay " + event.value().seat(), event.key()) == 0) {
				throw new IllegalStateException("The bank is down");
			}
		}

	}

	@Projection(name = "audit")
	static class Audit {

		private final JdbcTemplate jdbc;

		Audit(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@OnEvents
		void on(Seats.Booked booked) {
			this.jdbc.update("insert into audit values (?)", booked.seat());
		}

	}

	static class Orders {

		private final JdbcTemplate jdbc;

		Orders(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Durable
		String fulfil(String order, Steps steps) {
			steps.inTransaction().run("pack", (key) -> note("pack " + order, key));
			steps.await("approval", String.class);
			steps.run("ship", (key) -> note("ship " + order, key));
			return order;
		}

		private void note(String name, String key) {
			this.jdbc.update("insert into calls values (?, ?)", name, key);
		}

	}

}
