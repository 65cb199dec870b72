package com.example.bookshop;

import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.StartOver;

@Projection(name = "shop", tables = { "customer", "item", "outcome" }, version = 1)
record ShopTables(Customers customers, Items items, Outcomes outcomes) {

	@OnEvents
	void on(Request request) {
		if (this.outcomes.existsById(request.id())) {
			return;
		}
		Outcome outcome = new Outcome();
		outcome.id = request.id();
		if (request instanceof Request.Register register) {
			outcome.accepted = register(register);
		}
		else if (request instanceof Request.ChangeStock change) {
			outcome.accepted = changeStock(change);
		}
		this.outcomes.save(outcome);
	}

	private boolean register(Request.Register request) {
		if (this.customers.existsByEmail(request.email())) {
			return false;
		}
		Customer customer = new Customer();
		customer.id = request.id();
		customer.email = request.email();
		customer.since = request.time();
		this.customers.save(customer);
		return true;
	}

	private boolean changeStock(Request.ChangeStock request) {
		Item item = this.items.findById(request.item()).orElseGet(Item::new);
		if (item.stock + request.amount() < 0) {
			return false;
		}
		item.name = request.item();
		item.stock += request.amount();
		this.items.save(item);
		return true;
	}

	@StartOver
	void empty() {
		this.customers.deleteAllInBatch();
		this.items.deleteAllInBatch();
		this.outcomes.deleteAllInBatch();
	}

}
