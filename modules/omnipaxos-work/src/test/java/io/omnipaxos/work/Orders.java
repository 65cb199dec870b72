package io.omnipaxos.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A method with steps of every kind, and what it has done outside of the cluster. */
public class Orders {

	/** What was done, on whichever node. */
	final List<String> done;

	/** Is called at the beginning of each step. */
	private final Consumer<String> step;

	Orders() {
		this(Collections.synchronizedList(new ArrayList<>()), (name) -> {
		});
	}

	Orders(List<String> done, Consumer<String> step) {
		this.done = done;
		this.step = step;
	}

	@Durable
	Receipt fulfil(Order order, Steps steps) {
		steps.onCancel("refund", (key) -> act("refund", key));
		Payment payment = steps.run("pay", Payment.class, (key) -> new Payment(act("pay", key), order.price()));
		steps.onCancel("take back", (key) -> act("take back", key));
		steps.sleep("cool off", Duration.ofDays(2));
		Optional<Boolean> approved = steps.await("approval", Boolean.class, Duration.ofDays(7));
		if (!approved.orElse(false)) {
			steps.run("refuse", (key) -> act("refuse", key));
			return new Receipt(payment, List.of());
		}
		List<String> parcels = steps.all(order.items(),
				(item) -> steps.run("ship " + item, String.class, (key) -> act("ship " + item, key)));
		steps.run("bill", (key) -> act("bill", key));
		return new Receipt(payment, parcels);
	}

	private String act(String name, String key) {
		this.step.accept(name);
		this.done.add(name + " " + key);
		return name + "!";
	}

	public record Order(List<String> items, int price) {

		public static final Order BOOKS = new Order(List.of("book", "pen"), 30);

	}

	record Payment(String receipt, int price) {
	}

	record Receipt(Payment payment, List<String> parcels) {
	}

}
