package io.omnipaxos.benchmarks.system;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Number of sales for each product, for the state machines of other systems. It is the
 * counterpart of {@link Sales}, with commands in a minimal binary format.
 */
final class PlainSales {

	private static final int HEAD = 2 * Integer.BYTES;

	private final Map<String, Integer> sold = new HashMap<>();

	/** Returns the sale of one piece of a product, with the given size in bytes. */
	static byte[] sale(int length) {
		return request(1, length);
	}

	/** Returns the question of how many pieces of a product were sold. */
	static byte[] query() {
		return request(0, 0);
	}

	private static byte[] request(int quantity, int length) {
		byte[] sku = Sales.anySku().getBytes(StandardCharsets.UTF_8);
		ByteBuffer command = ByteBuffer.allocate(Math.max(length, HEAD + sku.length));
		return command.putInt(quantity).putInt(sku.length).put(sku).array();
	}

	/** Applies a sale or a query, and returns the total number sold so far. */
	byte[] apply(ByteBuffer command) {
		int quantity = command.getInt();
		byte[] sku = new byte[command.getInt()];
		command.get(sku);
		String product = new String(sku, StandardCharsets.UTF_8);
		int sum = (quantity == 0) ? this.sold.getOrDefault(product, 0)
				: this.sold.merge(product, quantity, Integer::sum);
		return ByteBuffer.allocate(Integer.BYTES).putInt(sum).array();
	}

}
