package io.omnipaxos.boot.test.shop;

import io.omnipaxos.node.state.Replicated;

import org.springframework.stereotype.Component;

@Component
record Shop(Replicated<Sales> sales) {

	/** Returns the number of sold items, including this one. */
	int sell(String sku) {
		return this.sales.submit(new Sell(sku)).join();
	}

}
