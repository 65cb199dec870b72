package io.omnipaxos.autoconfigure.database;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.event.Effect;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

/** A state with an effect, a scheduled command and a projection, and a durable method. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ Shop.Payments.class, Shop.Orders.class, Shop.Audit.class })
class Shop {

	@ReplicatedState(events = Seats.Booked.class)
	public static class Seats {

		final Map<String, String> seats = new TreeMap<>();

		public record Book(String seat) implements Command<Seats, Boolean> {

			@Override
			public Boolean applyTo(Seats state, Applied at) {
				boolean free = state.seats.putIfAbsent(this.seat, "booked") == null;
				if (free) {
					at.publish(new Booked(this.seat));
				}
				return free;
			}

		}

		public record Booked(String seat) {
		}

		public record Paid(String seat) implements Command<Seats, Boolean> {

			@Override
			public Boolean applyTo(Seats state, Applied at) {
				at.later("ticket/" + this.seat, Duration.ofMillis(50), new Ticketed(this.seat));
				return state.seats.put(this.seat, "paid") != null;
			}

		}

		public record Ticketed(String seat) implements Command<Seats, Boolean> {

			@Override
			public Boolean applyTo(Seats state, Applied at) {
				return state.seats.put(this.seat, "ticketed") != null;
			}

		}

	}

	static class Payments {

		@Effect(name = "payment")
		Seats.Paid pay(Seats.Booked booked) {
			return new Seats.Paid(booked.seat());
		}

	}

	@Projection(name = "audit")
	static class Audit {

		private final JdbcTemplate jdbc;

		Audit(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@OnEvents
		void on(List<Event<Seats.Booked>> events) {
			events
				.forEach((event) -> this.jdbc.update("insert into calls values (?)", "audit " + event.value().seat()));
		}

	}

	static class Orders {

		private final JdbcTemplate jdbc;

		Orders(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Durable
		String fulfil(String order, Steps steps) {
			steps.run("pay", Integer.class, (key) -> this.jdbc.update("insert into calls values (?)", "pay " + order));
			return order + " approved by " + steps.await("approval", String.class);
		}

	}

}
