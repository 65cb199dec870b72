package io.omnipaxos.objects.internal.json;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import tools.jackson.databind.ObjectWriter;

/**
 * Measures the time for writing an entry: by Jackson alone, by a codec for a safe type,
 * and by one that has to read each entry back. Prints the median of several rounds in
 * nanoseconds.
 */
final class EncodingMeasurements {

	private static final int ROUNDS = 15;

	private static final int ENTRIES = 200_000;

	private static long blackhole;

	private EncodingMeasurements() {
	}

	public static void main(String[] args) {
		Order order = new Order("o-4711",
				List.of(new Line("book", 2, new BigDecimal("12.50")), new Line("pen", 1, BigDecimal.ONE)),
				Instant.parse("2026-12-20T10:15:30.123456789Z"), Map.of("channel", "web"));
		measure("a pair", new Pair("k17", 17), new OpenPair("k17", 17));
		measure("an order with two lines", order,
				new OpenOrder(order.id(), order.lines(), order.at(), Map.of("channel", "web")));
		measureReading(order, FormerOrder.class);
	}

	/**
	 * Compares reading present entries with reading those that have an unknown component.
	 */
	private static void measureReading(Object entry, Class<?> former) {
		JsonCodec<Object> codec = JsonCodec.of(entry.getClass());
		JsonCodec<Object> changed = JsonCodec.of(former);
		byte[] written = codec.encode(entry);
		double[][] nanos = new double[2][ROUNDS];
		for (int round = -5; round < ROUNDS; round++) {
			double[] measured = { time(codec::decode, written), time(changed::decode, written) };
			for (int i = 0; i < measured.length && round >= 0; i++) {
				nanos[i][round] = measured[i];
			}
		}
		System.out.printf("an order is read in %.0f ns, without a component in %.0f ns%n", median(nanos[0]),
				median(nanos[1]));
	}

	private static void measure(String name, Object safe, Object open) {
		ObjectWriter jackson = LogMapper.INSTANCE.writerFor(safe.getClass());
		JsonCodec<Object> codec = JsonCodec.of(safe.getClass());
		JsonCodec<Object> checking = JsonCodec.of(open.getClass());
		double[][] nanos = new double[3][ROUNDS];
		for (int round = -5; round < ROUNDS; round++) {
			double[] measured = { time(jackson::writeValueAsBytes, safe), time(codec::encode, safe),
					time(checking::encode, open) };
			for (int i = 0; i < measured.length && round >= 0; i++) {
				nanos[i][round] = measured[i];
			}
		}
		System.out.printf("%s: Jackson %.0f ns, safe type %.0f ns, checked type %.0f ns%n", name, median(nanos[0]),
				median(nanos[1]), median(nanos[2]));
	}

	private static <T> double time(Function<T, ?> work, T entry) {
		long start = System.nanoTime();
		for (int i = 0; i < ENTRIES; i++) {
			blackhole += work.apply(entry).hashCode();
		}
		return (double) (System.nanoTime() - start) / ENTRIES;
	}

	private static double median(double[] values) {
		double[] sorted = values.clone();
		Arrays.sort(sorted);
		return sorted[sorted.length / 2];
	}

	record Pair(String key, long value) {
	}

	record OpenPair(String key, Object value) {
	}

	record Line(String sku, int quantity, BigDecimal price) {
	}

	record Order(String id, List<Line> lines, Instant at, Map<String, String> attributes) {
	}

	record FormerOrder(String id, List<Line> lines, Instant at) {
	}

	record OpenOrder(String id, List<Line> lines, Instant at, Map<String, Object> attributes) {
	}

}
