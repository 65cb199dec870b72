package io.omnipaxos.cache;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.cache.CallEvictions.Eviction;

/**
 * The evictions and puts of one call that changes many keys outside of a transaction.
 * They are sent together, because each would otherwise wait for all instances.
 */
final class Batch {

	private static final ScopedValue<Batch> CURRENT = ScopedValue.newInstance();

	private final Evictions cluster;

	private final List<Eviction> evictions = new ArrayList<>();

	private final List<Put> puts = new ArrayList<>();

	private Batch(Evictions cluster) {
		this.cluster = cluster;
	}

	/** Makes changes, and returns when they hold on all instances. */
	static void run(Evictions cluster, Runnable changes) {
		Batch batch = new Batch(cluster);
		try {
			ScopedValue.where(CURRENT, batch).run(changes);
		}
		finally {
			batch.send();
		}
	}

	/** Sends an eviction with the batch of this thread, or else alone. */
	static void add(Eviction eviction) {
		if (!CURRENT.isBound()) {
			eviction.send();
			return;
		}
		Batch batch = CURRENT.get();
		batch.evictions.add(eviction);
		// A value is only kept if the index of its eviction is known.
		if (batch.evictions.size() == Evictions.SLOTS_PER_COMMAND) {
			batch.send();
		}
	}

	/** Does the same for puts. */
	static void add(Evictions cluster, List<Put> puts) {
		if (CURRENT.isBound()) {
			CURRENT.get().puts.addAll(puts);
		}
		else {
			cluster.announce(puts);
		}
	}

	private void send() {
		List<Put> announced = List.copyOf(this.puts);
		List<Eviction> evicted = List.copyOf(this.evictions);
		this.puts.clear();
		this.evictions.clear();
		if (!announced.isEmpty()) {
			this.cluster.announce(announced);
		}
		if (!evicted.isEmpty()) {
			long index = this.cluster.evictForCaller(evicted.stream().map(Eviction::slot).distinct().toList());
			evicted.forEach((eviction) -> eviction.update().accept(index));
		}
	}

}
