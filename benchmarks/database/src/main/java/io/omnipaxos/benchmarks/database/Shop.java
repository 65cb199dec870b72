package io.omnipaxos.benchmarks.database;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.messaging.ClusterEvent;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.event.Effect;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;

/** An instance with a state, a projection, an effect, workflows and the four starters. */
@EnableCaching
@EnableAutoConfiguration
@Import({ Shop.Audit.class, Shop.Reactions.class })
record Shop(Replicated<Seats> seats, DurableWork work, ClusterLocks locks, CacheManager caches, Reactions reactions,
		ConfigurableApplicationContext context) {

	@ReplicatedState(events = Booked.class)
	static class Seats {

		private int booked;

	}

	record Book() implements Command<Seats, Integer> {

		@Override
		public Integer applyTo(Seats seats, Applied at) {
			at.publish(new Booked(++seats.booked));
			return seats.booked;
		}

	}

	record Booked(int seat) {
	}

	@ClusterEvent
	record Message() {
	}

	@Projection(name = "audit")
	record Audit(JdbcTemplate jdbc) {

		@OnEvents
		void on(Booked booked) {
			this.jdbc.update("insert into audit values (?)", booked.seat());
		}

	}

	static class Reactions {

		/** Gets a permit for each answer, whichever instance continues its workflow. */
		static final Semaphore ANSWERS = new Semaphore(0);

		/** Gets a permit for each message that reaches this instance. */
		final Semaphore messages = new Semaphore(0);

		@EventListener
		void on(Message message) {
			this.messages.release();
		}

		@Effect(name = "pay")
		void pay(Booked booked) {
		}

		@Durable
		Integer order(Integer count, Steps steps) {
			IntStream.range(0, count).forEach((step) -> steps.run("step " + step, Integer.class, (key) -> 1));
			steps.sleep("pause", Duration.ofMillis(100));
			return count;
		}

		@Durable
		String ask(String question, Steps steps) {
			String answer = steps.await(question, String.class);
			steps.run("next", (key) -> ANSWERS.release());
			return answer;
		}

	}

}
