package io.omnipaxos.sample.kv;

import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** Sends each request to any of the nodes that are ready. Thread-safe. */
final class LoadBalancer implements Supplier<KvClient> {

	private final Map<SampleNode, KvClient> ready = new ConcurrentHashMap<>();

	void add(SampleNode node) {
		this.ready.put(node, node.client());
	}

	void remove(SampleNode node) {
		this.ready.remove(node);
	}

	List<SampleNode> nodes() {
		return List.copyOf(this.ready.keySet());
	}

	/** Returns a number of nodes, each of which is any that is ready when it is used. */
	List<KvClient> asNodes(int count) {
		return new AbstractList<>() {

			@Override
			public KvClient get(int index) {
				return LoadBalancer.this.get();
			}

			@Override
			public int size() {
				return count;
			}

		};
	}

	@Override
	public KvClient get() {
		List<KvClient> clients = List.copyOf(this.ready.values());
		return clients.get(ThreadLocalRandom.current().nextInt(clients.size()));
	}

}
