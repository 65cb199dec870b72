package io.omnipaxos.storage.internal.rocksdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.DirectoryProblem;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A RocksDB database with three column families. Using its native code after it was
 * closed would crash the process. So each thread holds a lock while it uses the database,
 * and the last one closes it.
 */
final class RocksDbDatabase implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(RocksDbDatabase.class);

	private static final long WAL_BYTES = 64L << 20;

	private static final long ENTRY_BUFFER_BYTES = 16L << 20;

	private static final long WRITE_BACK_BYTES = 512L << 10;

	private static final long INFO_LOG_BYTES = 16L << 20;

	/** Format of the data files, which RocksDB 8.6 and later can read. */
	static final int TABLE_FORMAT = 6;

	private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(5);

	private static final List<String> FAMILIES = List.of("default", "entries", "snapshots");

	static {
		RocksDB.loadLibrary();
	}

	private final Path directory;

	private final DBOptions options;

	private final FailStop failStop;

	private final ColumnFamilyOptions familyOptions;

	private final WriteOptions synced;

	private final RocksDB db;

	private final List<ColumnFamilyHandle> families;

	private final ReadWriteLock use = new ReentrantReadWriteLock();

	/** Whether the database must not be used any more. */
	private volatile boolean closing;

	private boolean closed;

	private RocksDbDatabase(DBOptions options, FailStop failStop, ColumnFamilyOptions familyOptions, Path directory)
			throws RocksDBException {
		this.directory = directory;
		this.options = options;
		this.failStop = failStop;
		this.familyOptions = familyOptions;
		this.families = new ArrayList<>();
		List<ColumnFamilyDescriptor> descriptors = FAMILIES.stream()
			.map((name) -> new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8), familyOptions))
			.toList();
		this.db = RocksDB.open(options, directory.toString(), descriptors, this.families);
		this.synced = new WriteOptions().setSync(true);
	}

	Path directory() {
		return this.directory;
	}

	/**
	 * Returns whether a directory contains such a database, without changing anything.
	 */
	static boolean isIn(Path directory) {
		DirectoryCheck.check(directory);
		try (Options options = new Options()) {
			return Files.exists(directory.resolve("CURRENT"))
					&& RocksDB.listColumnFamilies(options, directory.toString())
						.stream()
						.map((name) -> new String(name, StandardCharsets.UTF_8))
						.toList()
						.containsAll(FAMILIES);
		}
		catch (RocksDBException ex) {
			throw unusable(directory, ex);
		}
	}

	static StorageException unusable(Path directory, Exception cause) {
		return new StorageException("The RocksDB directory %s can't be opened: %s".formatted(directory,
				DirectoryProblem.of(directory, cause)), cause);
	}

	/** Opens or creates a database. */
	static RocksDbDatabase open(Path directory) {
		DirectoryCheck.check(directory);
		FailStop failStop = new FailStop();
		DBOptions options = new DBOptions().setCreateIfMissing(true)
			.setListeners(List.of(failStop))
			.setCreateMissingColumnFamilies(true)
			// A recycled log file does not grow, so that a sync writes no metadata.
			// Flushing all families together makes a log file reusable.
			.setRecycleLogFileNum(4)
			.setAtomicFlush(true)
			.setMaxTotalWalSize(WAL_BYTES)
			// For file systems on which flushes use the page cache. Otherwise, a single
			// sync would write everything, and block appends meanwhile.
			.setBytesPerSync(WRITE_BACK_BYTES)
			// Otherwise, its info log would grow as long as the node runs.
			.setKeepLogFileNum(2)
			.setMaxLogFileSize(INFO_LOG_BYTES)
			.setStatsDumpPeriodSec(0);
		ColumnFamilyOptions familyOptions = tableFormat().setWriteBufferSize(ENTRY_BUFFER_BYTES)
			.setCompressionType(CompressionType.NO_COMPRESSION);
		try {
			Files.createDirectories(directory);
			// A directory with other content is not ours to change.
			if (Disk.list(directory).stream().allMatch((file) -> file.endsWith("lost+found"))) {
				Disk.excludeOthers(directory);
			}
			return open(options, failStop, familyOptions, directory);
		}
		catch (IOException | RocksDBException ex) {
			familyOptions.close();
			options.close();
			failStop.close();
			throw unusable(directory, ex);
		}
	}

	/**
	 * By default, RocksDB writes its newest format, which older releases can't open.
	 * {@code BlockBasedTableConfig} could set the format, but would also overwrite some
	 * twenty other options with the defaults of its own version.
	 */
	private static ColumnFamilyOptions tableFormat() {
		Properties options = new Properties();
		options.setProperty("block_based_table_factory", "{format_version=%s}".formatted(TABLE_FORMAT));
		return Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(options));
	}

	/**
	 * Opens a database with direct I/O for flushes. Otherwise, syncing a log file would
	 * also write the data of a flush in the page cache.
	 */
	private static RocksDbDatabase open(DBOptions options, FailStop failStop, ColumnFamilyOptions familyOptions,
			Path directory) throws RocksDBException {
		try {
			options.setUseDirectIoForFlushAndCompaction(true);
			return new RocksDbDatabase(options, failStop, familyOptions, directory);
		}
		catch (RocksDBException ex) {
			if (!isWithoutDirectWrites(ex)) {
				throw ex;
			}
			logger.info("RocksDB uses the page cache for flushes, because the file system of {} does not support"
					+ " direct I/O: {}", directory, ex.getMessage());
			options.setUseDirectIoForFlushAndCompaction(false);
			return new RocksDbDatabase(options, failStop, familyOptions, directory);
		}
	}

	/** RocksDB checks this first, but has no error code for it. */
	private static boolean isWithoutDirectWrites(RocksDBException ex) {
		return String.valueOf(ex.getMessage()).contains("Direct I/O is not supported");
	}

	ColumnFamilyHandle logs() {
		return this.families.get(0);
	}

	ColumnFamilyHandle entries() {
		return this.families.get(1);
	}

	ColumnFamilyHandle snapshots() {
		return this.families.get(2);
	}

	byte @Nullable [] get(byte[] key) {
		Lock lock = lockOpen();
		try {
			return this.db.get(logs(), key);
		}
		catch (RocksDBException ex) {
			throw failure("read", ex);
		}
		finally {
			leave(lock);
		}
	}

	/** Writes a batch. It is on the disk when this method returns. */
	void write(Filling filling) {
		Lock lock = lockOpen();
		try (WriteBatch batch = new WriteBatch()) {
			filling.fill(batch);
			this.db.write(this.synced, batch);
		}
		catch (RocksDBException ex) {
			throw failure("written", ex);
		}
		finally {
			leave(lock);
		}
	}

	/** Reads with an iterator, which shows the state after a completed write. */
	<T> T iterate(ColumnFamilyHandle family, Reading<T> reading) {
		Lock lock = lockOpen();
		try (RocksIterator iterator = this.db.newIterator(family)) {
			T read = reading.read(iterator);
			iterator.status();
			return read;
		}
		catch (RocksDBException ex) {
			throw failure("read", ex);
		}
		finally {
			leave(lock);
		}
	}

	private Lock lockOpen() {
		Lock lock = this.use.readLock();
		lock.lock();
		if (this.closing) {
			leave(lock);
			throw new StorageException("RocksDB is closed", null);
		}
		return lock;
	}

	private static StorageException failure(String done, RocksDBException cause) {
		String message = "RocksDB can't be %s: %s".formatted(done, cause.getMessage());
		boolean damaged = cause.getStatus() != null && cause.getStatus().getCode() == Status.Code.Corruption;
		return damaged ? new StorageDamagedException(message, cause) : new StorageException(message, cause);
	}

	private void leave(Lock lock) {
		lock.unlock();
		if (this.closing) {
			close(Duration.ZERO);
		}
	}

	/** A disk that does not respond must not prevent the process from exiting. */
	@Override
	public void close() {
		if (!close(CLOSE_PATIENCE)) {
			logger.error("RocksDB is still busy {} after it should have closed, and stays open until it has finished",
					CLOSE_PATIENCE);
		}
	}

	/**
	 * Accepts no more calls, and waits for those in progress.
	 * @return whether the database is closed; if not, the last call closes it
	 */
	boolean close(Duration patience) {
		this.closing = true;
		Lock lock = this.use.writeLock();
		if (!lockWithin(patience, lock)) {
			return false;
		}
		try {
			if (!this.closed) {
				this.closed = true;
				this.families.forEach(ColumnFamilyHandle::close);
				this.db.close();
				this.synced.close();
				this.familyOptions.close();
				this.options.close();
				this.failStop.close();
			}
			return true;
		}
		finally {
			lock.unlock();
		}
	}

	private static boolean lockWithin(Duration patience, Lock lock) {
		try {
			return lock.tryLock(patience.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return lock.tryLock();
		}
	}

	/** Adds changes to a batch. */
	@FunctionalInterface
	interface Filling {

		void fill(WriteBatch batch) throws RocksDBException;

	}

	/**
	 * Reads data with an iterator.
	 *
	 * @param <T> type of the result
	 */
	@FunctionalInterface
	interface Reading<T> {

		T read(RocksIterator iterator) throws RocksDBException;

	}

	@Override
	public String toString() {
		return this.db.getName();
	}

}
