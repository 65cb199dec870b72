package io.omnipaxos.boot.test.shop;

import io.omnipaxos.node.state.Applied;

record Sell(String sku) implements SalesCommand<Integer> {

	@Override
	public Integer applyTo(Sales sales, Applied at) {
		return sales.sell(this.sku);
	}

}
