package com.example.orders;

import java.time.Duration;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

/** The next release of a workflow. */
record CheckedOrders(Warehouse warehouse) {

	@Durable(name = "orders.deliver")
	String deliver(Order order, Steps steps) {
		if (steps.added("fraud check")) {
			steps.run("fraud check", (key) -> this.warehouse.checkForFraud(order));
		}
		String parcel = steps.run("ship", String.class, (key) -> this.warehouse.ship(order.sku(), key));
		steps.sleep("return period", Duration.ofDays(14));
		return parcel;
	}

}
