package io.omnipaxos.sample.store;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.event.Effect;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Has workflows, a job, a state, a projection, and an effect that fails. */
@SpringBootApplication
@EnableScheduling
public class StoreApplication {

	/** Counts the sales. */
	@ReplicatedState(events = Sales.Sold.class)
	public static class Sales {

		private int count;

		/** Adds a sale. */
		public record Sell() implements Command<Sales, Integer> {

			@Override
			public Integer applyTo(Sales sales, Applied at) {
				at.publish(new Sold(++sales.count));
				return sales.count;
			}

		}

		/** A sale was added. */
		public record Sold(int number) {
		}

	}

	@Component
	static class Office {

		@OnLeader
		@Scheduled(cron = "0 0 3 * * *")
		void closeTheDay() {
		}

		@Effect(name = "receipts")
		void mail(Sales.Sold sold) {
			throw new IllegalStateException("The mail server refuses receipt " + sold.number());
		}

	}

	@Projection(name = "revenue")
	static class Revenue {

		@OnEvents
		void on(Sales.Sold sold) {
		}

	}

}
