package io.omnipaxos.cache;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Applies each {@link Put} to the values and loads of its key, which refer to their
 * {@linkplain Name names}. The latest puts are also kept for values that are not stored
 * yet. Forgetting one can keep such a value from being stored, but evicts nothing.
 * Thread-safe.
 */
final class RecentPuts {

	static final int MOST = 1 << 14;

	/** Tells the puts of this instance from those of others. */
	private final long sender = ThreadLocalRandom.current().nextLong();

	/** A name stays as long as a value, a load or a recent put refers to it. */
	private final Map<Name, WeakReference<Name>> names = new WeakHashMap<>();

	private final Queue<Recent> oldestFirst = new ArrayDeque<>();

	/** For each slot, the stamp after the last put that may have been forgotten. */
	private final long[] forgotten = new long[Slots.COUNT];

	/** Returns what says that a key has got a value. */
	List<Put> of(KeyId key, long digest) {
		return key.puts(digest, this.sender);
	}

	/** Returns the names by which puts reach a key from now on. */
	synchronized Watch watch(KeyId key) {
		return new Watch(key.slot(),
				key.names(this.sender).mapToObj((id) -> name(id, key.slot())).toArray(Name[]::new));
	}

	/** Applies the puts of one command. */
	synchronized void add(List<Put> puts, long index) {
		for (Iterator<Put> rest = puts.iterator(); rest.hasNext();) {
			Put put = rest.next();
			boolean local = put.digest() == this.sender && rest.hasNext();
			add(name(put.key(), put.slot()), local ? rest.next().digest() : put.digest(), index);
		}
	}

	private void add(Name name, long digest, long index) {
		name.latest = new Latest(digest, index + 1, name.latest.lowestFor(digest));
		this.oldestFirst.add(new Recent(name, index + 1));
		if (this.oldestFirst.size() > MOST) {
			Recent oldest = this.oldestFirst.remove();
			this.forgotten[oldest.name().slot] = oldest.stamp();
		}
	}

	private Name name(long id, int slot) {
		Name created = new Name(id, slot, new Latest(ValueDigest.NONE, this.forgotten[slot], this.forgotten[slot]));
		WeakReference<Name> known = this.names.get(created);
		Name found = (known != null) ? known.get() : null;
		if (found != null) {
			return found;
		}
		this.names.put(created, new WeakReference<>(created));
		return created;
	}

	/** The puts of one key. */
	static final class Watch {

		private final int slot;

		private final Name[] names;

		private Watch(int slot, Name[] names) {
			this.slot = slot;
			this.names = names;
		}

		int slot() {
			return this.slot;
		}

		/** Returns whether all puts since a stamp had this digest. */
		boolean spares(long digest, long stamp) {
			for (Name name : this.names) {
				if (stamp < name.latest.lowestFor(digest)) {
					return false;
				}
			}
			return true;
		}

	}

	/** One of the {@linkplain KeyId names of a key}, and its latest put. */
	private static final class Name {

		private final long id;

		private final int slot;

		private volatile Latest latest;

		Name(long id, int slot, Latest latest) {
			this.id = id;
			this.slot = slot;
			this.latest = latest;
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Name name && name.id == this.id;
		}

		@Override
		public int hashCode() {
			return Long.hashCode(this.id);
		}

	}

	private record Recent(Name name, long stamp) {
	}

	/** The lowest stamps that are fresh after a put: for other values, and equal ones. */
	private record Latest(long digest, long lowest, long lowestIfEqual) {

		long lowestFor(long other) {
			return (other == this.digest) ? this.lowestIfEqual : this.lowest;
		}

	}

}
