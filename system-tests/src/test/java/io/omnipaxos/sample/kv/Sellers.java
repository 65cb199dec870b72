package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Load on tables and effects: {@link Customers} who buy items of products, which are
 * nearly sold out one after the other. Each sale is an event: every node has a row for it
 * in its own table. If few items are left, one node orders more.
 */
final class Sellers implements AutoCloseable {

	private static final int PRODUCTS = 20;

	/** A box is ordered after the sale that leaves this number. */
	private static final int FEW = 4;

	private static final int BOX = 20;

	/** Events are processed one after the other, also on a busy machine. */
	private static final Duration REST = Duration.ofMillis(200);

	/** Longer than the lease of a stopped node. */
	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private final String name;

	private final Customers customers;

	/** Starts selling at some nodes. */
	Sellers(List<SampleNode> shops, String name) throws IOException {
		this.name = name;
		List<KvClient> nodes = shops.stream().map(SampleNode::client).toList();
		for (int product = 0; product < PRODUCTS; product++) {
			nodes.get(0).stock(sku(product), Integer.toString(stock(product))).ok();
		}
		this.customers = new Customers(nodes, name, REST,
				(node, number, key, patience) -> node.sell(sku(number % PRODUCTS), "{\"quantity\":1}", key, patience));
	}

	private String sku(int product) {
		return "%s-%d".formatted(this.name, product);
	}

	/** Boxes are ordered one after the other while there are customers. */
	private static int stock(int product) {
		return FEW + 1 + product;
	}

	/** Lets every client finish its order, which requires a healthy cluster. */
	@Override
	public void close() {
		this.customers.close();
	}

	/**
	 * In the end, every node has each sale once in its table, and each box once in stock.
	 */
	void check(List<SampleNode> nodes) {
		System.out.println("Sales: " + this.customers);
		assertThat(this.customers.taken()).isNotEmpty();
		List<KvClient> clients = nodes.stream().map(SampleNode::client).toList();
		IntStream.range(0, PRODUCTS).forEach((product) -> {
			Books books = books(product);
			assertThat(clients).allSatisfy((node) -> await().atMost(PATIENCE)
				.untilAsserted(() -> assertThat(books(node, sku(product))).as(sku(product)).isEqualTo(books)));
		});
	}

	/**
	 * Returns the expected data of each product, according to the answers to customers.
	 */
	private Books books(int product) {
		List<Customers.Taken> sales = this.customers.taken()
			.stream()
			.filter((order) -> order.accepted() && order.number() % PRODUCTS == product)
			.toList();
		int boxes = (int) sales.stream().filter((sale) -> sale.left() == FEW).count();
		return new Books(sales.size(), stock(product) + boxes * BOX - sales.size());
	}

	private static Books books(KvClient node, String sku) throws IOException {
		return new Books(node.get("stock/%s/sales".formatted(sku)).ok().body().intValue(),
				node.get("stock/" + sku).ok().body().get("left").intValue());
	}

	/**
	 * The data of a product on a node.
	 *
	 * @param sold sum in its table
	 * @param left stock in its state
	 */
	private record Books(int sold, int left) {
	}

}
