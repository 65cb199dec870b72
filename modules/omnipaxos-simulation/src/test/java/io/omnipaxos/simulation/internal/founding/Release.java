package io.omnipaxos.simulation.internal.founding;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import io.omnipaxos.node.EntryType;

/**
 * A version of the application.
 *
 * @param logs the logs that it has
 */
record Release(List<EntryType<String>> logs) {

	static final EntryType<String> ORDERS = EntryType.of(String.class).named("orders");

	/** Empty for a while. */
	static final EntryType<String> PRICES = EntryType.of(String.class).named("prices");

	/** Not in every release. Their names are before and after those of the others. */
	static final List<EntryType<String>> OPTIONAL = List.of(EntryType.of(String.class).named("basket"),
			EntryType.of(String.class).named("wishes"));

	static final Release LEAST = new Release(List.of(ORDERS, PRICES));

	static final Release FULL = new Release(Stream.concat(LEAST.logs().stream(), OPTIONAL.stream()).toList());

	static Release random(SplittableRandom random) {
		List<EntryType<String>> logs = new ArrayList<>(LEAST.logs());
		OPTIONAL.stream().filter((log) -> random.nextBoolean()).forEach(logs::add);
		return new Release(List.copyOf(logs));
	}

	@Override
	public String toString() {
		return this.logs.stream().map(EntryType::name).toList().toString();
	}

}
