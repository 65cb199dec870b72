package io.omnipaxos.node.state;

import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/** The stock: a simple object. */
class Inventory {

	private final Map<String, Integer> stock = new TreeMap<>();

	void add(String sku) {
		this.stock.put(sku, 1);
	}

	int stock(String sku) {
		return this.stock.getOrDefault(sku, 0);
	}

	record Restock(String sku, int quantity) implements Command<Inventory, Integer> {

		@Override
		public Integer applyTo(Inventory inventory, Applied at) {
			return inventory.stock.merge(this.sku, this.quantity, Integer::sum);
		}

	}

	record Reserve(String sku, int quantity) implements Command<Inventory, Reservation> {

		@Override
		public Reservation applyTo(Inventory inventory, Applied at) {
			int left = inventory.stock(this.sku) - this.quantity;
			if (left < 0) {
				return new Reservation(false, inventory.stock(this.sku));
			}
			inventory.stock.put(this.sku, left);
			return new Reservation(true, left);
		}

	}

	record Reservation(boolean accepted, int left) {
	}

	/** Removes a product from the list, and returns nothing. */
	record Delist(String sku) implements Command<Inventory, @Nullable Void> {

		@Override
		public @Nullable Void applyTo(Inventory inventory, Applied at) {
			if (inventory.stock.remove(this.sku) == null) {
				throw new UnknownProductException(this.sku);
			}
			return null;
		}

	}

	static class UnknownProductException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		UnknownProductException(String sku) {
			super(sku);
		}

	}

}
