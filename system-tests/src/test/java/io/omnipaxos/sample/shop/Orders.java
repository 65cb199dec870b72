package io.omnipaxos.sample.shop;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;

/** The names of all orders, in their order. */
@ReplicatedState(events = Orders.Placed.class)
public class Orders {

	private final List<String> names = new ArrayList<>();

	List<String> names() {
		return List.copyOf(this.names);
	}

	/** Adds an order. */
	public record Place(String name) implements Command<Orders, Integer> {

		@Override
		public Integer applyTo(Orders orders, Applied at) {
			orders.names.add(this.name);
			at.publish(new Placed(this.name));
			return orders.names.size();
		}

	}

	/** An order was added. */
	public record Placed(String name) {
	}

}
