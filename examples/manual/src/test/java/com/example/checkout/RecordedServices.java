package com.example.checkout;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the calls of other services, and can refuse payments. */
class RecordedServices implements Checkout.Services {

	private final List<String> calls = new CopyOnWriteArrayList<>();

	private volatile boolean bankIsDown;

	List<String> calls() {
		return List.copyOf(this.calls);
	}

	void takeBankDown() {
		this.bankIsDown = true;
	}

	@Override
	public void charge(Checkout.Order order, String key) {
		this.calls.add("charge");
		if (this.bankIsDown) {
			throw new IllegalStateException("The bank is down");
		}
	}

	@Override
	public void refund(Checkout.Order order, String key) {
		this.calls.add("refund");
	}

	@Override
	public String ship(Checkout.Order order, String key) {
		this.calls.add("ship");
		return "parcel-1";
	}

}
