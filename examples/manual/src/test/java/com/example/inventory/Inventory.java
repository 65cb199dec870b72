package com.example.inventory;

import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;

@ReplicatedState(name = "inventory")
public class Inventory {

	private final Map<String, Integer> stock = new TreeMap<>();

	public int stock(String sku) {
		return this.stock.getOrDefault(sku, 0);
	}

	public record Restock(String sku, int quantity) implements Command<Inventory, Integer> {

		@Override
		public Integer applyTo(Inventory inventory, Applied at) {
			return inventory.stock.merge(this.sku, this.quantity, Integer::sum);
		}

	}

	public record Reserve(String sku, int quantity) implements Command<Inventory, Boolean> {

		@Override
		public Boolean applyTo(Inventory inventory, Applied at) {
			int left = inventory.stock(this.sku) - this.quantity;
			if (left >= 0) {
				inventory.stock.put(this.sku, left);
			}
			return left >= 0;
		}

	}

}
