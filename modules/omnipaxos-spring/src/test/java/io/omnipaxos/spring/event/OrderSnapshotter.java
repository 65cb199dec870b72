package io.omnipaxos.spring.event;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.ProjectingApplication.Orders;

/** Adds up the ordered quantities. */
final class OrderSnapshotter implements Snapshotter<Order, Orders> {

	@Override
	public Orders create(List<Order> entries) {
		Map<String, Integer> counts = new TreeMap<>();
		entries.forEach((order) -> counts.merge(order.item(), order.count(), Integer::sum));
		return new Orders(counts);
	}

	@Override
	public Orders merge(Orders base, Orders delta) {
		Map<String, Integer> counts = new TreeMap<>(base.counts());
		delta.counts().forEach((item, count) -> counts.merge(item, count, Integer::sum));
		return new Orders(counts);
	}

}
