package io.omnipaxos.node.internal.heap;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;

/**
 * Notices a heap that stays nearly full, from the collections that happen anyway. That is
 * a guess, because soft references look alive, so it only leads to a warning.
 * Thread-safe.
 */
final class ApplicationHeap {

	/** So many collections in a row have to agree, which ignores a short peak. */
	private static final int AGREEING = 3;

	/** No collector lets garbage fill more than this. */
	private static final double NEARLY_FULL = 0.8;

	private static final List<GarbageCollectorMXBean> COLLECTORS = ManagementFactory.getGarbageCollectorMXBeans();

	private static final List<MemoryPoolMXBean> POOLS = ManagementFactory.getMemoryPoolMXBeans()
		.stream()
		.filter((pool) -> pool.getType() == MemoryType.HEAP)
		.toList();

	private long collections;

	private int full;

	synchronized boolean staysFull() {
		long now = COLLECTORS.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
		if (now != this.collections) {
			this.collections = now;
			long left = POOLS.stream().mapToLong(ApplicationHeap::leftIn).sum();
			this.full = (left > NEARLY_FULL * Runtime.getRuntime().maxMemory()) ? this.full + 1 : 0;
		}
		return this.full >= AGREEING;
	}

	/**
	 * Minor collections add to the old generation without reporting that. Eden and
	 * survivors have no threshold, because they are meant to fill up.
	 */
	private static long leftIn(MemoryPoolMXBean pool) {
		boolean old = pool.isUsageThresholdSupported() && POOLS.size() > 1;
		MemoryUsage usage = old ? pool.getUsage() : pool.getCollectionUsage();
		return (usage != null) ? usage.getUsed() : 0;
	}

}
