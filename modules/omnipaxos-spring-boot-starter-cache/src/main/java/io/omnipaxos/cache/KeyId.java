package io.omnipaxos.cache;

import java.util.List;
import java.util.function.LongPredicate;

/**
 * The names by which {@linkplain Put puts} address a key. Keys of the application's own
 * class share a slot, but are told apart here if their {@linkplain KeyFields fields}
 * allow that. Of two equal keys, only one may allow it, so a put always reaches the keys
 * that can't be told apart. Within one instance, their {@code hashCode} tells them apart.
 *
 * @param shared the {@linkplain Slots#hashOfKey hash of the key}
 * @param own the hash with the fields, or else the complement of the shared one
 * @param hash the {@code hashCode} of the key, unless the shared hash says all about it
 */
record KeyId(long shared, long own, int hash) {

	static KeyId of(String cache, Object key) {
		long shared = Slots.hashOfKey(cache, key);
		long own = KeyFields.hash(List.of(cache, key)).orElse(~shared);
		return new KeyId(shared, own, (own != shared) ? key.hashCode() : 0);
	}

	int slot() {
		return Slots.ofHash(this.shared);
	}

	/** Returns whether all names that reach this key at an instance pass a test. */
	boolean allNames(long instance, LongPredicate test) {
		return test.test(this.shared)
				&& (this.own == this.shared || (test.test(this.own) && test.test(local(instance))));
	}

	/**
	 * Returns what says that this key has got a value. If other instances can't tell the
	 * key from its like, its put follows one with the sender as its digest. That has the
	 * name which the sender uses instead, and which no other instance has.
	 */
	List<Put> puts(long digest, long sender) {
		Put all = new Put(slot(), this.shared, digest);
		if (this.own == this.shared) {
			return List.of(all);
		}
		return (this.own == ~this.shared) ? List.of(new Put(slot(), local(sender), sender), all)
				: List.of(new Put(slot(), this.own, digest), new Put(slot(), ~this.shared, digest));
	}

	private long local(long instance) {
		return (this.shared * 0x9E3779B97F4A7C15L + this.hash) ^ instance;
	}

}
