package io.omnipaxos.cache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Says that an instance has stored a value that may be loaded or changed. It evicts every
 * other value of the key, and spares equal ones.
 * <p>
 * A put is stored as an eviction of ten slots: twice that of its key, and then its two
 * numbers in pieces of 16 bits. No other eviction names a slot twice. Release 0.0.6
 * evicts these slots, which is safe. It would stop at a new command, so an unchanged
 * application could no longer go back to it.
 *
 * @param key one of the {@linkplain KeyId names of the key}
 * @param digest the {@linkplain ValueDigest digest of the value}
 */
record Put(int slot, long key, long digest) {

	static final int SLOTS = 10;

	static List<Integer> encode(Collection<Put> puts) {
		List<Integer> slots = new ArrayList<>();
		for (Put put : puts) {
			slots.addAll(List.of(put.slot(), put.slot()));
			split(put.key(), slots);
			split(put.digest(), slots);
		}
		return slots;
	}

	/** Returns no puts for a plain eviction. */
	@SuppressWarnings("MixedMutabilityReturnType")
	static List<Put> decode(List<Integer> slots) {
		if (slots.size() < SLOTS || !slots.get(0).equals(slots.get(1))) {
			return List.of();
		}
		List<Put> puts = new ArrayList<>();
		for (int at = 0; at < slots.size(); at += SLOTS) {
			puts.add(new Put(slots.get(at), join(slots.subList(at + 2, at + 6)),
					join(slots.subList(at + 6, at + SLOTS))));
		}
		return puts;
	}

	private static void split(long number, List<Integer> pieces) {
		for (int shift = Long.SIZE - Short.SIZE; shift >= 0; shift -= Short.SIZE) {
			pieces.add((int) (number >>> shift) & 0xFFFF);
		}
	}

	private static long join(List<Integer> pieces) {
		return pieces.stream().mapToLong(Integer::longValue).reduce(0, (high, low) -> (high << Short.SIZE) | low);
	}

}
