package io.omnipaxos.support.internal.h2;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;

/**
 * Makes each commit store all maps of a database as they were at one moment.
 * <p>
 * Each table, index and undo log is a map. A commit visits one after the other, while
 * other transactions change them. After a crash, such a transaction could exist in part,
 * or lock its rows permanently. So this class wraps H2's registry of maps. It locks them
 * all before that visit, and unlocks each when H2 has taken its root, before anything is
 * written.
 */
final class ConsistentMaps extends ConcurrentHashMap<Integer, MVMap<?, ?>> {

	private static final long serialVersionUID = 1L;

	/** H2's own registry, which some threads may still use directly. */
	private final Map<Integer, MVMap<?, ?>> maps;

	private final MVStore store;

	private final ReentrantLock storeLock;

	private final AtomicBoolean committing;

	private final RootLocks roots;

	ConsistentMaps(Map<Integer, MVMap<?, ?>> maps, MVStore store, ReentrantLock storeLock, AtomicBoolean committing,
			RootLocks roots) {
		this.maps = maps;
		this.store = store;
		this.storeLock = storeLock;
		this.committing = committing;
		this.roots = roots;
	}

	@Override
	public Collection<MVMap<?, ?>> values() {
		if (!this.storeLock.isHeldByCurrentThread()) {
			return this.maps.values();
		}
		// After a visit has failed, H2 comes here again to close the maps.
		this.roots.unlockAll();
		if (this.committing.get()) {
			return new Visit(new ArrayList<>(this.maps.values()));
		}
		// Before a commit, H2 asks whether any map has changed.
		return DeferredCommits.areOn(this.store) ? List.of() : this.maps.values();
	}

	@Override
	public @Nullable MVMap<?, ?> get(Object id) {
		return this.maps.get(id);
	}

	@Override
	public @Nullable MVMap<?, ?> putIfAbsent(Integer id, MVMap<?, ?> map) {
		return this.maps.putIfAbsent(id, map);
	}

	@Override
	public @Nullable MVMap<?, ?> remove(Object id) {
		return this.maps.remove(id);
	}

	@Override
	public void clear() {
		this.maps.clear();
	}

	/** The maps of one commit, which have to be iterated once, and to their end. */
	private final class Visit extends AbstractCollection<MVMap<?, ?>> {

		private final List<MVMap<?, ?>> all;

		Visit(List<MVMap<?, ?>> all) {
			this.all = all;
		}

		@Override
		public int size() {
			return this.all.size();
		}

		@Override
		public Iterator<MVMap<?, ?>> iterator() {
			ConsistentMaps.this.roots.lockAll(this.all);
			return new Unlocking(this.all);
		}

	}

	private final class Unlocking implements Iterator<MVMap<?, ?>> {

		private final List<MVMap<?, ?>> all;

		private int returned;

		private int unlocked;

		Unlocking(List<MVMap<?, ?>> all) {
			this.all = all;
		}

		@Override
		public boolean hasNext() {
			for (; this.unlocked < this.returned; this.unlocked++) {
				ConsistentMaps.this.roots.unlockFirst();
			}
			return this.returned < this.all.size();
		}

		@Override
		public MVMap<?, ?> next() {
			return this.all.get(this.returned++);
		}

		@Override
		public void remove() {
			ConsistentMaps.this.maps.remove(this.all.get(this.returned - 1).getId());
		}

	}

}
