package io.omnipaxos.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageOp;
import org.jspecify.annotations.Nullable;

/**
 * Storages in memory that fail, or are slow, when they are told to. A write of only the
 * decided index neither fails nor is held: it comes at a tick, and could overtake the
 * write that a test means.
 */
public final class FaultyStorageFactory extends StorageFactoryDecorator {

	private static final String ANY = "*";

	private final Map<String, String> writeFaults = new ConcurrentHashMap<>();

	private final Map<String, String> openFaults = new ConcurrentHashMap<>();

	private final Set<String> open = ConcurrentHashMap.newKeySet();

	private volatile @Nullable StorageException readFault;

	private volatile @Nullable Exception undeclaredFault;

	private volatile long writeNanos;

	private final AtomicInteger failedReads = new AtomicInteger();

	private final Gate writes = new Gate();

	private final Gate reads = new Gate();

	public FaultyStorageFactory() {
		super(new MemoryStorageFactory("faulty", 0));
	}

	public void failWrites(String reason) {
		failWritesOf(ANY, reason);
	}

	/** Makes writes throw a checked exception, as a storage in Kotlin can. */
	public void failWritesUndeclared(Exception fault) {
		this.undeclaredFault = fault;
	}

	public void failWritesOf(String log, String reason) {
		this.writeFaults.put(log, reason);
	}

	/** Has every write take at least so long. */
	public void slowDown(Duration write) {
		this.writeNanos = write.toNanos();
	}

	/** Writes pass here. */
	public Gate writes() {
		return this.writes;
	}

	/** Every read passes here. */
	public Gate reads() {
		return this.reads;
	}

	public void failReads(StorageException fault) {
		this.readFault = fault;
	}

	public int failedReads() {
		return this.failedReads.get();
	}

	public void failOpening(String log, String reason) {
		this.openFaults.put(log, reason);
	}

	public void heal() {
		this.writeFaults.clear();
		this.openFaults.clear();
		this.readFault = null;
		this.undeclaredFault = null;
	}

	public Set<String> open() {
		return this.open;
	}

	@Override
	public Storage open(String log) {
		throwIf(this.openFaults.get(log));
		this.open.add(log);
		return new FaultyStorage(log, super.open(log));
	}

	@SuppressWarnings("unchecked")
	private static <E extends Exception> void throwUndeclared(@Nullable Exception fault) throws E {
		if (fault != null) {
			throw (E) fault;
		}
	}

	private static void throwIf(@Nullable String fault) {
		if (fault != null && !fault.isEmpty()) {
			throw new StorageException(fault, null);
		}
	}

	/**
	 * Blocks all threads between {@link #hold()} and {@link #release()}. For one thread.
	 */
	public static final class Gate {

		private final ReentrantLock lock = new ReentrantLock();

		public void hold() {
			this.lock.lock();
		}

		public boolean isHolding() {
			return this.lock.hasQueuedThreads();
		}

		public void release() {
			this.lock.unlock();
		}

		private void pass() {
			this.lock.lock();
			this.lock.unlock();
		}

	}

	private final class FaultyStorage extends StorageDecorator {

		private final String log;

		FaultyStorage(String log, Storage storage) {
			super(storage);
			this.log = log;
		}

		@Override
		public void write(List<StorageOp> ops) {
			long end = System.nanoTime() + FaultyStorageFactory.this.writeNanos;
			while (end - System.nanoTime() > 0) {
				LockSupport.parkNanos(end - System.nanoTime());
			}
			if (!ops.stream().allMatch(StorageOp.SetDecided.class::isInstance)) {
				holdOrFail();
			}
			throwIf(Thread.currentThread().isInterrupted() ? "closed by interrupt, as files are" : null);
			super.write(ops);
		}

		private void holdOrFail() {
			FaultyStorageFactory.this.writes.pass();
			throwUndeclared(FaultyStorageFactory.this.undeclaredFault);
			throwIf(FaultyStorageFactory.this.writeFaults.get(ANY));
			throwIf(FaultyStorageFactory.this.writeFaults.get(this.log));
		}

		@Override
		public boolean readsAtOnce() {
			return false;
		}

		@Override
		public List<Entry> entries(long from, long to, long maxBytes) {
			FaultyStorageFactory.this.reads.pass();
			failIfToldTo();
			return super.entries(from, to, maxBytes);
		}

		@Override
		public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
			FaultyStorageFactory.this.reads.pass();
			failIfToldTo();
			return super.snapshot(id, offset, maxBytes);
		}

		private void failIfToldTo() {
			StorageException fault = FaultyStorageFactory.this.readFault;
			if (fault != null) {
				FaultyStorageFactory.this.failedReads.incrementAndGet();
				throw fault;
			}
		}

		@Override
		public void close() {
			FaultyStorageFactory.this.open.remove(this.log);
			super.close();
		}

	}

}
