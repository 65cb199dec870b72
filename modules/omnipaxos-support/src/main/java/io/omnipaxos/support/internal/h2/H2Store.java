package io.omnipaxos.support.internal.h2;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

import io.omnipaxos.support.internal.threads.CalmThreads;
import org.h2.engine.Constants;
import org.h2.engine.Database;
import org.h2.engine.Session;
import org.h2.message.DbException;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.RandomAccessStore;
import org.h2.mvstore.SingleFileStore;
import org.h2.store.fs.encrypt.FileEncrypt;
import org.jspecify.annotations.Nullable;

import static io.omnipaxos.support.internal.h2.PrivateMembers.field;
import static io.omnipaxos.support.internal.h2.PrivateMembers.method;

/**
 * The store of an open database, into which our wrappers are put. H2's own way to wrap a
 * channel, a file system, needs a prefix in the URL, and would lock out connections
 * without it.
 */
final class H2Store {

	/**
	 * A later minor version may use the same members in a way that our wrappers would
	 * break.
	 */
	private static final int LAST_KNOWN_MINOR = 5;

	private final Database database;

	private final MVStore store;

	private final SingleFileStore file;

	private final OpenFile openFile;

	/** These members are looked up before anything is changed. */
	private final Field channel = field(SingleFileStore.class, "fileChannel", FileChannel.class);

	private final Field encrypted = field(SingleFileStore.class, "originalFileChannel", FileChannel.class);

	private final Field lock = field(MVStore.class, "storeLock", ReentrantLock.class);

	private final Field maps = field(MVStore.class, "maps", ConcurrentHashMap.class);

	private final Field committing = field(MVStore.class, "storeOperationInProgress", AtomicBoolean.class);

	private final RootLocks roots = new RootLocks();

	private final Field sessionLock = field(Session.class, "lock", ReentrantLock.class);

	private final CrashRepair repair = new CrashRepair();

	private final Method writeHeader = method(RandomAccessStore.class, "writeStoreHeader");

	private H2Store(Database database, SingleFileStore file) throws ReflectiveOperationException {
		this.database = database;
		this.store = database.getStore().getMvStore();
		this.file = file;
		this.openFile = new OpenFile(this.store, storeLock(), method(FileStore.class, "shutdownExecutors"));
	}

	/** Returns {@code null} unless the database is a file that this process writes. */
	static @Nullable H2Store of(Connection connection) throws SQLException, ReflectiveOperationException {
		Database database = LocalDatabase.of(connection);
		if (database == null || !(database.getStore().getMvStore().getFileStore() instanceof SingleFileStore file)) {
			return null;
		}
		if (constant("VERSION_MAJOR") != 2 || constant("VERSION_MINOR") > LAST_KNOWN_MINOR
				|| constant("BUILD_ID") < EmbeddedH2.FIRST_BUILD) {
			throw new ReflectiveOperationException("Its internals are only known from 2.5.%s up to 2.%s"
				.formatted(EmbeddedH2.FIRST_BUILD, LAST_KNOWN_MINOR));
		}
		return new H2Store(database, file);
	}

	/** The compiler would put in the value of the version that it has seen. */
	private static int constant(String name) throws ReflectiveOperationException {
		return field(Constants.class, name, int.class).getInt(null);
	}

	boolean isEncrypted() throws ReflectiveOperationException {
		return this.encrypted.get(this.file) != null;
	}

	/**
	 * Returns the file for syncs, and protects it if H2 writes in the background. Without
	 * a write delay, that would add a sync to each commit of the application.
	 */
	OpenFile openFile() throws SQLException, ReflectiveOperationException {
		if (this.store.getAutoCommitDelay() != 0) {
			protect();
		}
		return this.openFile;
	}

	/**
	 * Empties the cache of pages, and returns whether the file still has what H2 never
	 * reads again. It waits for a running commit, whose pages are not written yet.
	 */
	boolean reread() throws ReflectiveOperationException, SQLException {
		TopPages pages = new TopPages(this.database);
		ReentrantLock commits = storeLock();
		commits.lock();
		try {
			this.openFile.endPipeline();
			// H2 has no other public way to empty the cache.
			if (this.file.getCacheSize() > 0) {
				this.file.setCacheSize(this.file.getCacheSize());
			}
			return new H2File((FileChannel) this.channel.get(this.file)).hasHeader() && pages.areIntact();
		}
		catch (IOException ex) {
			throw new SQLException("The header of the file can't be read", ex);
		}
		finally {
			commits.unlock();
		}
	}

	/** Does all of {@link #protect} that needs no sync for each commit. */
	void shield() throws SQLException, ReflectiveOperationException {
		takeOver(false);
	}

	/** Puts our wrappers in place, unless they are. */
	void protect() throws SQLException, ReflectiveOperationException {
		takeOver(true);
	}

	/**
	 * The wrappers that it finds may be from another class loader, as after a restart of
	 * the application.
	 * @param ordered whether the file has to survive a power cut
	 */
	private void takeOver(boolean ordered) throws SQLException, ReflectiveOperationException {
		// H2 does not use this monitor. Other connections wait here for the repair.
		synchronized (this.file) {
			boolean untouched = this.maps.get(this.store).getClass() == ConcurrentHashMap.class;
			if (untouched) {
				wrapMaps();
			}
			else if (!ordered || !isOnlyShielded()) {
				return;
			}
			try (CalmThreads threads = new CalmThreads()) {
				threads.callInAnyCase(() -> {
					this.store.executeFilestoreOperation(() -> unchecked(() -> takeOverFile(ordered)));
					unchecked(() -> this.repair.completeCommits(this.database.getStore()));
					return this;
				});
			}
			catch (MVStoreException | DbException | IllegalStateException ex) {
				throw DbException.toSQLException(ex);
			}
		}
	}

	private boolean isOnlyShielded() throws ReflectiveOperationException {
		Object outermost = (isEncrypted() ? this.encrypted : this.channel).get(this.file);
		return outermost.getClass().getName().equals(UninterruptibleChannel.Unordered.class.getName());
	}

	@SuppressWarnings("unchecked")
	private void wrapMaps() throws ReflectiveOperationException {
		Map<Integer, MVMap<?, ?>> own = (Map<Integer, MVMap<?, ?>>) this.maps.get(this.store);
		this.lock.set(this.store, new OuterStoreLock(storeLock(), own.values(), this.roots));
		this.maps.set(this.store, new ConsistentMaps(own, this.store, storeLock(),
				(AtomicBoolean) this.committing.get(this.store), this.roots));
	}

	private ReentrantLock storeLock() throws ReflectiveOperationException {
		return (ReentrantLock) this.lock.get(this.store);
	}

	/** Runs while nothing else writes. */
	private void takeOverFile(boolean ordered) throws ReflectiveOperationException, IOException {
		this.openFile.endPipeline();
		if (ordered) {
			nameLastCommit();
		}
		BusySessions readers = new BusySessions(this.sessionLock, this.store.getCurrentVersion());
		wrapChannels(new H2Space(this.database, this.openFile, storeLock(), readers, ordered), ordered);
		this.repair.dropOverwrittenChunks(this.file);
	}

	private void nameLastCommit() throws ReflectiveOperationException {
		this.file.sync();
		this.file.getStoreHeader().remove(H2File.CLEAN);
		this.writeHeader.invoke(this.file);
		this.file.sync();
	}

	private void wrapChannels(H2Space space, boolean ordered) throws ReflectiveOperationException, IOException {
		this.store.setVersionsToKeep(OrderedChannel.VERSIONS_TO_KEEP);
		FileChannel current = (FileChannel) this.channel.get(this.file);
		FileChannel own = (current instanceof UninterruptibleChannel shield) ? shield.target() : current;
		RandomAccessFile plain = (current instanceof UninterruptibleChannel shield) ? shield.plain() : openPlain(own);
		CalmThreads threads = new CalmThreads();
		FileChannel wrapped = ordered
				? new UninterruptibleChannel(new OrderedChannel(own, this.file.getStoreHeader(),
						this.file.lastChunkVersion(), space::committed), plain, threads)
				: new UninterruptibleChannel.Unordered(own, plain, threads, space::committed);
		if (this.encrypted.get(this.file) instanceof FileChannel original) {
			FileChannel raw = ordered ? new UninterruptibleChannel(original, null, threads)
					: new UninterruptibleChannel.Unordered(original, null, threads, space::committed);
			this.encrypted.set(this.file, raw);
			wrapped = new KeyedChannel((FileEncrypt) own, raw, wrapped);
		}
		this.channel.set(this.file, wrapped);
	}

	/** On Windows, the lock of H2 would keep out a second descriptor. */
	private @Nullable RandomAccessFile openPlain(FileChannel own) throws IOException {
		File path = new File(this.file.getFileName());
		boolean plain = own.getClass().getModule().equals(FileChannel.class.getModule()) && path.isFile();
		return (plain && File.separatorChar == '/') ? new RandomAccessFile(path, "r") : null;
	}

	private static void unchecked(Step step) {
		try {
			step.run();
		}
		catch (ReflectiveOperationException | IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@FunctionalInterface
	private interface Step {

		void run() throws ReflectiveOperationException, IOException;

	}

}
