package io.omnipaxos.boot.test.shop;

import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.autoconfigure.ReplicatedState;

/** Number of sold items of each product. */
@ReplicatedState
class Sales {

	private final Map<String, Integer> sold = new TreeMap<>();

	int sell(String sku) {
		return this.sold.merge(sku, 1, Integer::sum);
	}

	int sold(String sku) {
		return this.sold.getOrDefault(sku, 0);
	}

}
