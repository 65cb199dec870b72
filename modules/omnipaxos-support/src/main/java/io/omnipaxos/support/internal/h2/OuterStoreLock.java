package io.omnipaxos.support.internal.h2;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

import org.h2.mvstore.MVMap;

/**
 * Wraps the lock of a store, so that it is taken before the roots of maps, as a commit
 * does. When much is unsaved, H2 lets a writer commit in the middle of a change, which
 * would deadlock if that writer kept a root.
 */
final class OuterStoreLock extends ReentrantLock {

	private static final long serialVersionUID = 1L;

	/** H2's own lock, which some threads may still use directly. */
	private final ReentrantLock lock;

	private final Collection<MVMap<?, ?>> maps;

	private final RootLocks roots;

	OuterStoreLock(ReentrantLock lock, Collection<MVMap<?, ?>> maps, RootLocks roots) {
		this.lock = lock;
		this.maps = maps;
		this.roots = roots;
	}

	/**
	 * A rollback comes here with the root of its undo log. It can release that root while
	 * it waits, because no other thread writes to that log.
	 */
	@Override
	public void lock() {
		List<MVMap<?, ?>> undoLogs = heldTooEarly().filter(this.roots::hasSingleWriter).toList();
		undoLogs.forEach(this.roots::unlock);
		this.lock.lock();
		undoLogs.forEach(this.roots::lock);
	}

	@Override
	public boolean tryLock() {
		return heldTooEarly().findAny().isEmpty() && this.lock.tryLock();
	}

	@Override
	public boolean tryLock(long timeout, TimeUnit unit) throws InterruptedException {
		return heldTooEarly().findAny().isEmpty() && this.lock.tryLock(timeout, unit);
	}

	private Stream<MVMap<?, ?>> heldTooEarly() {
		return isHeldByCurrentThread() ? Stream.empty()
				: this.maps.stream().filter((map) -> map.getRoot().isLockedByCurrentThread());
	}

	@Override
	public void unlock() {
		this.lock.unlock();
	}

	@Override
	public boolean isHeldByCurrentThread() {
		return this.lock.isHeldByCurrentThread();
	}

}
