package io.omnipaxos.node.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;

import org.jspecify.annotations.Nullable;

/**
 * Calls without an answer, by their numbers. These only rise, so each call has a place in
 * a ring; if an older one is still there, it waits in a map. Thread-safe.
 */
final class WaitingCalls {

	private static final int PLACES = 1 << 12;

	private final AtomicReferenceArray<@Nullable Call<?>> ring = new AtomicReferenceArray<>(PLACES);

	private final Map<Long, Call<?>> others = new ConcurrentHashMap<>();

	void add(Call<?> call) {
		if (!this.ring.compareAndSet(place(call.number()), null, call)) {
			this.others.put(call.number(), call);
		}
	}

	/** Takes a call out, or returns {@code null} if it is not there. */
	@Nullable Call<?> take(long number) {
		int place = place(number);
		Call<?> call = this.ring.get(place);
		if (call == null || call.number() != number) {
			return this.others.remove(number);
		}
		return this.ring.compareAndSet(place, call, null) ? call : null;
	}

	/** Returns those that are there now. */
	List<Call<?>> all() {
		List<Call<?>> all = new ArrayList<>(this.others.values());
		for (int place = 0; place < PLACES; place++) {
			Call<?> call = this.ring.get(place);
			if (call != null) {
				all.add(call);
			}
		}
		return all;
	}

	private static int place(long number) {
		return (int) (number % PLACES);
	}

}
