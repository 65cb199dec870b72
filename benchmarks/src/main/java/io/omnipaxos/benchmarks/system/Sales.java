package io.omnipaxos.benchmarks.system;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;

/** Number of sales for each product. */
class Sales {

	private static final int PRODUCTS = 1000;

	private static final AtomicLong SOLD = new AtomicLong();

	/** Size of a sale in JSON without the order. */
	private static final int OVERHEAD = 46;

	private final Map<String, Integer> sold = new HashMap<>();

	/** Returns a different product in each call. */
	static String anySku() {
		return "sku-" + (PRODUCTS + SOLD.getAndIncrement() % PRODUCTS);
	}

	int sold(String sku) {
		return this.sold.getOrDefault(sku, 0);
	}

	/**
	 * A sale, which returns the total number sold so far.
	 *
	 * @param sku product
	 * @param quantity number of pieces
	 * @param order text that gives the command the required size
	 */
	record Sale(String sku, int quantity, String order) implements Command<Sales, Integer> {

		/**
		 * Returns the sale of one piece of a product, with the given size in bytes as
		 * JSON.
		 */
		static Sale ofLength(int length) {
			return new Sale(anySku(), 1, "o".repeat(Math.max(0, length - OVERHEAD)));
		}

		@Override
		public Integer applyTo(Sales sales, Applied at) {
			return sales.sold.merge(this.sku, this.quantity, Integer::sum);
		}

	}

}
