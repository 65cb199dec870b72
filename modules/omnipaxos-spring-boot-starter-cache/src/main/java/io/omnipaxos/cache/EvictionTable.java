package io.omnipaxos.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.node.state.internal.FewEvents;

/**
 * The replicated state: the instances that may answer from their caches, and how far each
 * has followed the evictions.
 */
final class EvictionTable implements FewEvents {

	/** Part of what the commands do, so it can't be changed. */
	static final Duration LEASE = Duration.ofSeconds(2);

	/** For each holder of a lease, the index below which it knows all evictions. */
	private final Map<String, Long> holders = new TreeMap<>();

	static StateType<EvictionTable> type() {
		return StateType.of(EvictionTable.class, Evict.class, Renew.class, Release.class)
			.publishing(Evicted.class)
			.named("omnipaxos.caches");
	}

	/** About 4,000 evictions. An instance that misses one treats all values as old. */
	@Override
	public long roomForEvents() {
		return 512 << 10;
	}

	/** Returns the holders that have not confirmed the eviction at an index. */
	List<String> unawareOf(long index) {
		return this.holders.keySet().stream().filter((holder) -> isUnaware(holder, index)).toList();
	}

	boolean isUnaware(String holder, long index) {
		return this.holders.getOrDefault(holder, Long.MAX_VALUE) <= index;
	}

	record Evicted(List<Integer> slots) {
	}

	/** Returns its index. */
	record Evict(List<Integer> slots) implements Command<EvictionTable, Long> {

		@Override
		public Long applyTo(EvictionTable table, Applied at) {
			at.publish(new Evicted(this.slots));
			return at.index();
		}

	}

	/** Renews a lease, and confirms the evictions below an index. Returns its index. */
	record Renew(String holder, long known) implements Command<EvictionTable, Long> {

		@Override
		public Long applyTo(EvictionTable table, Applied at) {
			table.holders.merge(this.holder, this.known, Math::max);
			at.later(this.holder, LEASE, new Release(this.holder));
			return at.index();
		}

	}

	record Release(String holder) implements Command<EvictionTable, Boolean> {

		@Override
		public Boolean applyTo(EvictionTable table, Applied at) {
			at.cancelLater(this.holder);
			return table.holders.remove(this.holder) != null;
		}

	}

}
