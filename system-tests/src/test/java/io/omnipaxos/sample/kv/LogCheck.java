package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Conditions that a cluster has to meet after all faults: no answered write is missing or
 * duplicated, the results of the clients are linearizable, and all nodes have the same
 * log.
 */
final class LogCheck {

	private static final Duration CONVERGENCE = Duration.ofSeconds(60);

	private LogCheck() {
	}

	/**
	 * Checks a cluster after the last write.
	 * @param from length of the log before the first call of the history
	 * @return present length
	 */
	static long check(SampleCluster cluster, KvHistory history, long from) throws IOException {
		return check(cluster.nodes(), history, from);
	}

	/**
	 * Checks some nodes of a cluster after the last write.
	 * @param from length of the log before the first call of the history
	 * @return present length
	 */
	static long check(List<SampleNode> nodes, KvHistory history, long from) throws IOException {
		assertThat(history.keysNotLinearizable()).as("keys whose history is not linearizable").isEmpty();
		long end = awaitSameEnd(nodes);
		List<JsonNode> log = nodes.get(0).client().log(from);
		assertEachWriteStandsOnce(history, log);
		for (SampleNode node : nodes.subList(1, nodes.size())) {
			assertThat(before(end, node.client().log(from))).as("the log of " + node.port())
				.isEqualTo(before(end, log));
		}
		return end;
	}

	/** A new node may get its vote while the logs are read, which adds a stop-sign. */
	private static List<JsonNode> before(long end, List<JsonNode> log) {
		return log.stream().filter((entry) -> entry.get("index").longValue() < end).toList();
	}

	/** Waits until all nodes have decided the same number of entries, and returns it. */
	static long awaitSameEnd(SampleCluster cluster) {
		return awaitSameEnd(cluster.nodes());
	}

	private static long awaitSameEnd(List<SampleNode> nodes) {
		return await().atMost(CONVERGENCE).ignoreExceptions().until(() -> {
			List<Long> ends = new ArrayList<>();
			for (SampleNode node : nodes) {
				JsonNode status = node.client().status();
				ends.add(status.get("decidedIndex").longValue());
				long accepted = status.get("acceptedIndex").longValue();
				// The status may be a tick older than the log.
				ends.add(accepted + node.client().log(accepted).size());
			}
			return ends.stream().distinct().toList();
		}, (ends) -> ends.size() == 1).get(0);
	}

	/** Returns the values that were written from an index on. */
	static Set<Object> values(SampleCluster cluster, long from) throws IOException {
		return values(cluster.node(1), from);
	}

	/** Returns the values that a node has from an index on. */
	static Set<Object> values(SampleNode node, long from) throws IOException {
		return node.client()
			.log(from)
			.stream()
			.filter(LogCheck::isWrite)
			.map(LogCheck::value)
			.collect(Collectors.toSet());
	}

	/** If members change, there is a stop-sign between the writes. */
	private static boolean isWrite(JsonNode line) {
		String kind = line.get("kind").stringValue();
		assertThat(kind).isIn("decided", "stopsign");
		return kind.equals("decided");
	}

	private static Object value(JsonNode line) {
		return line.get("entry").get("value").longValue();
	}

	private static void assertEachWriteStandsOnce(KvHistory history, List<JsonNode> log) {
		Map<Object, List<Long>> indexes = new HashMap<>();
		log.stream()
			.filter(LogCheck::isWrite)
			.forEach((line) -> indexes.computeIfAbsent(value(line), (value) -> new ArrayList<>())
				.add(line.get("index").longValue()));
		assertThat(indexes).allSatisfy((value, places) -> assertThat(places).as("places of " + value).hasSize(1));
		assertThat(history.writes()).filteredOn(KvHistory.Call::answered)
			.isNotEmpty()
			.allSatisfy((write) -> assertThat(indexes.get(write.value())).as("answered write " + write)
				.containsExactly(write.index()));
	}

}
