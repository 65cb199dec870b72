package com.example.orders;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Orders {

	private final Bank bank;

	private final Warehouse warehouse;

	Orders(Bank bank, Warehouse warehouse) {
		this.bank = bank;
		this.warehouse = warehouse;
	}

	@Durable(name = "orders.fulfil")
	String fulfil(Order order, Steps steps) {
		String payment = steps.run("pay", String.class, (key) -> this.bank.charge(order.cents(), key));
		if (!steps.await("approval", Boolean.class)) {
			steps.run("refund", (key) -> this.bank.refund(payment, key));
			return "refused";
		}
		return steps.run("ship", String.class, (key) -> this.warehouse.ship(order.sku(), key));
	}

}
