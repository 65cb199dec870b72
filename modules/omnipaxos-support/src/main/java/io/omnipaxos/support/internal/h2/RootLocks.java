package io.omnipaxos.support.internal.h2;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;

import org.h2.mvstore.MVMap;
import org.h2.mvstore.RootReference;
import org.jspecify.annotations.Nullable;

/**
 * Locks the roots of maps, so that nobody else can change those maps.
 */
final class RootLocks {

	/**
	 * H2 estimates contention by the attempts that a lock took. At a low estimate, the
	 * writers of H2 2.4 wait in a way that breaks their transaction if they are
	 * interrupted.
	 */
	private static final int CLAIMED_ATTEMPTS = 1 << 20;

	private final Method tryLock;

	private final Method unlock;

	private final Method unlockWithVersion;

	private final Method dropOldVersions;

	private final Method isSingleWriter;

	private final boolean fragileWaits;

	/** The maps that a commit has locked. Guarded by the lock of the store. */
	private final Queue<MVMap<?, ?>> locked = new ArrayDeque<>();

	/**
	 * Creates the locks.
	 * @param fragileWaits whether this is H2 2.4 or earlier
	 */
	RootLocks(boolean fragileWaits) throws NoSuchMethodException {
		this.tryLock = PrivateMembers.method(RootReference.class, "tryLock", int.class);
		this.unlock = PrivateMembers.method(MVMap.class, "unlockRoot");
		this.unlockWithVersion = PrivateMembers.method(RootReference.class, "tryUnlockAndUpdateVersion", long.class,
				int.class);
		this.dropOldVersions = PrivateMembers.method(MVMap.class, "removeUnusedOldVersions", RootReference.class);
		this.isSingleWriter = PrivateMembers.method(MVMap.class, "isSingleWriter");
		this.fragileWaits = fragileWaits;
	}

	/**
	 * Locks the maps, and leaves them in the order of their locks. A writer may have one
	 * root and need another, so this only waits while it has none.
	 */
	void lockAll(List<MVMap<?, ?>> maps) {
		while (this.locked.size() < maps.size()) {
			int next = this.locked.size();
			if (invoke(this.tryLock, maps.get(next).getRoot(), CLAIMED_ATTEMPTS) != null) {
				this.locked.add(maps.get(next));
			}
			else {
				unlockAll();
				maps.add(0, maps.remove(next));
				LockSupport.parkNanos(1);
			}
		}
	}

	/**
	 * H2 is about to give a locked map the version of its commit, which would reset the
	 * estimate. So this takes the same step before it, and claims the attempts again.
	 */
	void keepEstimateHigh(MVMap<?, ?> map) {
		long version = map.getStore().getCurrentVersion();
		if (this.fragileWaits && !map.isClosed() && map.flushAndGetRoot().version < version) {
			lock(map);
			invoke(this.unlockWithVersion, map.getRoot(), version, CLAIMED_ATTEMPTS);
			invoke(this.dropOldVersions, map, map.getRoot());
		}
	}

	void unlockFirst() {
		unlock(this.locked.remove());
	}

	void unlockAll() {
		while (!this.locked.isEmpty()) {
			unlockFirst();
		}
	}

	void lock(MVMap<?, ?> map) {
		while (invoke(this.tryLock, map.getRoot(), 1) == null) {
			LockSupport.parkNanos(1);
		}
	}

	void unlock(MVMap<?, ?> map) {
		invoke(this.unlock, map);
	}

	boolean hasSingleWriter(MVMap<?, ?> map) {
		return Boolean.TRUE.equals(invoke(this.isSingleWriter, map));
	}

	private static @Nullable Object invoke(Method method, Object target, Object... arguments) {
		try {
			return method.invoke(target, arguments);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
