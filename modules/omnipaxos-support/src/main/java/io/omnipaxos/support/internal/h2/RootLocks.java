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

	private final Method tryLock;

	private final Method unlock;

	private final Method isSingleWriter;

	/** The maps that a commit has locked. Guarded by the lock of the store. */
	private final Queue<MVMap<?, ?>> locked = new ArrayDeque<>();

	RootLocks() throws NoSuchMethodException {
		this.tryLock = PrivateMembers.method(RootReference.class, "tryLock", int.class);
		this.unlock = PrivateMembers.method(MVMap.class, "unlockRoot");
		this.isSingleWriter = PrivateMembers.method(MVMap.class, "isSingleWriter");
	}

	/**
	 * Locks the maps, and leaves them in the order of their locks. A writer may have one
	 * root and need another, so this only waits while it has none.
	 */
	void lockAll(List<MVMap<?, ?>> maps) {
		while (this.locked.size() < maps.size()) {
			int next = this.locked.size();
			if (invoke(this.tryLock, maps.get(next).getRoot(), 1) != null) {
				this.locked.add(maps.get(next));
			}
			else {
				unlockAll();
				maps.add(0, maps.remove(next));
				LockSupport.parkNanos(1);
			}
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
