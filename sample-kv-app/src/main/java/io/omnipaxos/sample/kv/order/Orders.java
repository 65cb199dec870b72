package io.omnipaxos.sample.kv.order;

import java.time.Duration;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.sample.kv.order.Bank.DeclinedException;
import io.omnipaxos.sample.kv.stock.GiveBack;
import io.omnipaxos.sample.kv.stock.Inventory;
import io.omnipaxos.sample.kv.stock.Reservation;
import io.omnipaxos.sample.kv.stock.Reserve;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.stereotype.Service;

/** Fulfils orders, as a saga. Each step uses its key, so that it takes effect once. */
@Service
class Orders {

	private static final Logger logger = LoggerFactory.getLogger(Orders.class);

	private final Replicated<Inventory> inventory;

	private final Bank bank = new Bank();

	Orders(Replicated<Inventory> inventory) {
		this.inventory = inventory;
	}

	/** An order that is not paid in time, or whose payment is declined, undoes itself. */
	@Durable(undoOn = { NotPaidException.class, DeclinedException.class })
	Outcome fulfil(Order order, Steps steps) {
		String number = steps.run("number", String.class, (key) -> key);
		steps.onCancel("give back", (key) -> {
			if (reserve(order, number).accepted()) {
				giveBack(order, key);
			}
		});
		if (!steps.run("reserve", Reservation.class, (key) -> reserve(order, number)).accepted()) {
			return Outcome.SOLD_OUT;
		}
		String payment = steps.await("payment", String.class, Duration.ofMinutes(10))
			.orElseThrow(NotPaidException::new);
		// A bank that does not answer is asked again, and one that declines is not.
		steps.timeout(Duration.ofSeconds(30))
			.failOn(DeclinedException.class)
			.run("collect", (key) -> this.bank.collect(payment, key));
		steps.run("send", (key) -> logger.info("Parcel {}: {} of {}", key, order.quantity(), order.sku()));
		return Outcome.SENT;
	}

	/**
	 * Reserves once for each number. If a crash has hidden the answer, another call gets
	 * it: the state remembers its latest 100,000 requests.
	 */
	private Reservation reserve(Order order, String number) {
		return this.inventory.submit(number, new Reserve(order.sku(), order.quantity())).join();
	}

	private void giveBack(Order order, String key) {
		this.inventory.submit(key, new GiveBack(order.sku(), order.quantity())).join();
	}

	static final class NotPaidException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		NotPaidException() {
			super("The payment has not come in time");
		}

	}

}
