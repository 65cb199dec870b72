package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Load on replicated state: {@link Customers} who reserve one item after the other. Each
 * reservation takes one item, and returns the remaining stock.
 */
final class Reservations implements AutoCloseable {

	private static final int STOCK = 1_000_000;

	private final List<KvClient> nodes;

	private final String sku;

	private final Customers customers;

	Reservations(SampleCluster cluster, String sku) throws IOException {
		this(cluster.nodes().stream().map(SampleNode::client).toList(), sku);
	}

	Reservations(List<KvClient> nodes, String sku) throws IOException {
		this.nodes = nodes;
		this.sku = sku;
		this.nodes.get(0).stock(sku, Integer.toString(STOCK)).ok();
		this.customers = new Customers(this.nodes, sku, Duration.ofMillis(25),
				(node, number, key, patience) -> node.reserve(sku, "{\"quantity\":1}", key, patience));
	}

	/** Lets every client finish its order, which requires a healthy cluster. */
	@Override
	public void close() {
		this.customers.close();
	}

	/**
	 * Checks that each order took one item, and that no two had the same result.
	 * @return number of orders
	 */
	int check() throws IOException {
		int orders = this.customers.taken().size();
		System.out.println("Reservations: " + this.customers);
		assertThat(orders).isPositive();
		assertThat(this.customers.taken()).allMatch(Customers.Taken::accepted)
			.extracting(Customers.Taken::left)
			.containsExactlyInAnyOrderElementsOf(
					IntStream.rangeClosed(1, orders).mapToObj((sold) -> STOCK - sold).toList());
		for (KvClient client : this.nodes) {
			assertThat(client.get("stock/" + this.sku).ok().body().get("left").intValue()).isEqualTo(STOCK - orders);
		}
		return orders;
	}

}
