package com.example.inventory;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Replicated;

import org.springframework.stereotype.Service;

@Service
class Shop {

	private final Replicated<Inventory> inventory;

	Shop(Replicated<Inventory> inventory) {
		this.inventory = inventory;
	}

	CompletableFuture<Integer> restock(String sku, int quantity) {
		return this.inventory.submit(new Inventory.Restock(sku, quantity));
	}

	CompletableFuture<Boolean> order(String orderId, String sku, int quantity) {
		return this.inventory.submit(orderId, new Inventory.Reserve(sku, quantity));
	}

	CompletableFuture<Integer> stock(String sku) {
		return this.inventory.read((state) -> state.stock(sku));
	}

}
