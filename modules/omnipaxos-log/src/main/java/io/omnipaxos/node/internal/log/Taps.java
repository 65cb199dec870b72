package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.omnipaxos.core.model.Entry;

/** Taps that are woken together, and don't wait for those of another group. */
final class Taps {

	/** Up to this number, the log's thread wakes listeners itself, which is faster. */
	private static final int FEW = 4;

	private final List<DecidedTap> taps = new CopyOnWriteArrayList<>();

	private final DecidedRelay relay;

	/** Creates an empty group, with the name of the thread that it may need. */
	Taps(String thread) {
		this.relay = new DecidedRelay(this.taps, thread);
	}

	void add(DecidedTap tap) {
		this.taps.add(tap);
	}

	void remove(DecidedTap tap) {
		this.taps.remove(tap);
	}

	void forEach(Consumer<DecidedTap> action) {
		this.taps.forEach(action);
	}

	/** Passes entries on. For the replica's thread. */
	void decided(long from, List<Entry> entries) {
		if (this.taps.isEmpty()) {
			return;
		}
		long bytes = Entry.sizeOf(entries);
		boolean many = this.taps.size() > FEW || this.relay.isWorking();
		if (!many || !this.relay.offer(from, entries, bytes)) {
			this.taps.forEach((tap) -> tap.decided(from, entries, bytes));
		}
	}

	void close() {
		this.relay.stop();
		this.taps.forEach(DecidedTap::close);
	}

}
