package io.omnipaxos.support.internal.h2;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.locks.ReentrantLock;

import io.omnipaxos.support.internal.threads.CalmThreads;
import org.h2.engine.Constants;
import org.h2.engine.Database;
import org.h2.engine.DbSettings;
import org.h2.engine.Session;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.message.DbException;
import org.h2.mvstore.Chunk;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.RandomAccessStore;
import org.h2.mvstore.SingleFileStore;
import org.jspecify.annotations.Nullable;

/**
 * The store of an open database, into which our channels are put. H2's own way for that,
 * a file system, needs a prefix in the URL, and would lock out connections without it.
 */
final class H2Store {

	private static final Logger logger = LoggerFactory.getLogger(H2Store.class);

	/** The build of H2 2.5.252. */
	private static final int MOVES_SAFELY = 252;

	private final Database database;

	private final MVStore store;

	private final SingleFileStore file;

	/** These members are looked up before anything is changed. */
	private final Field channel = field(SingleFileStore.class, "fileChannel", FileChannel.class);

	private final Field encrypted = field(SingleFileStore.class, "originalFileChannel", FileChannel.class);

	private final Field lock = field(MVStore.class, "storeLock", ReentrantLock.class);

	private final Field sessionLock = field(Session.class, "lock", ReentrantLock.class);

	private final Field deadChunks = field(FileStore.class, "deadChunks", Deque.class);

	private final Method writeHeader = accessible(RandomAccessStore.class.getDeclaredMethod("writeStoreHeader"));

	private H2Store(Database database, SingleFileStore file) throws ReflectiveOperationException {
		this.database = database;
		this.store = database.getStore().getMvStore();
		this.file = file;
	}

	/** Returns {@code null} unless the database is a file that this process writes. */
	static @Nullable H2Store of(Connection connection) throws SQLException, ReflectiveOperationException {
		if (!(unwrapped(connection) instanceof JdbcConnection own) || !(own.getSession() instanceof SessionLocal session)) {
			return null;
		}
		try {
			Database database = session.getDatabase();
			return (database.getStore().getMvStore().getFileStore() instanceof SingleFileStore file
					&& !file.isReadOnly()) ? new H2Store(database, file) : null;
		}
		catch (DbException closed) {
			throw closed.getSQLException();
		}
	}

	/** A proxy may refuse to be unwrapped, or wrap the result again. */
	private static Connection unwrapped(Connection connection) {
		try {
			return connection.unwrap(JdbcConnection.class);
		}
		catch (SQLException | UnsupportedOperationException ex) {
			logger.debug("Can't reach H2 through {}", connection.getClass(), ex);
			return connection;
		}
	}

	private static Field field(Class<?> owner, String name, Class<?> type) throws NoSuchFieldException {
		Field field = owner.getDeclaredField(name);
		if (field.getType() != type) {
			throw new NoSuchFieldException("%s is no %s".formatted(field, type.getSimpleName()));
		}
		return accessible(field);
	}

	private static <T extends AccessibleObject> T accessible(T member) {
		member.setAccessible(true);
		return member;
	}

	boolean isEncrypted() throws ReflectiveOperationException {
		return this.encrypted.get(this.file) != null;
	}

	/** Puts our lock and channels in place, unless they are, and returns that lock. */
	StoreLock protect() throws SQLException, ReflectiveOperationException {
		StoreLock wrapped = wrapLock();
		if (!hasChannels()) {
			preventUnsafeMoves();
			try (CalmThreads threads = new CalmThreads()) {
				threads.callInAnyCase(() -> {
					this.store.executeFilestoreOperation(() -> takeOver(wrapped));
					return this;
				});
			}
			catch (MVStoreException | DbException ex) {
				throw DbException.toSQLException(ex);
			}
		}
		return wrapped;
	}

	private StoreLock wrapLock() throws ReflectiveOperationException {
		synchronized (H2Store.class) {
			if (!(this.lock.get(this.store) instanceof StoreLock)) {
				this.lock.set(this.store, new StoreLock((ReentrantLock) this.lock.get(this.store)));
			}
			return (StoreLock) this.lock.get(this.store);
		}
	}

	/**
	 * When H2 closes a file, it moves chunks together. Earlier versions may then
	 * overwrite the original of a chunk before any commit names the copy.
	 */
	private void preventUnsafeMoves() throws ReflectiveOperationException {
		if (field(Constants.class, "BUILD_ID", int.class).getInt(null) < MOVES_SAFELY) {
			field(DbSettings.class, "maxCompactTime", int.class).setInt(this.database.getSettings(), 0);
		}
	}

	private boolean hasChannels() throws ReflectiveOperationException {
		return this.channel.get(this.file) instanceof UninterruptibleChannel;
	}

	/** Runs while nothing else writes. */
	private void takeOver(StoreLock wrapped) {
		try {
			if (!hasChannels()) {
				nameLastCommit();
				wrapChannels(new H2Space(this.database, wrapped,
						new BusySessions(this.sessionLock, this.store.getCurrentVersion())));
				dropOverwrittenChunks();
			}
		}
		catch (ReflectiveOperationException | IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void nameLastCommit() throws ReflectiveOperationException {
		this.file.sync();
		this.file.getStoreHeader().remove(H2File.CLEAN);
		this.writeHeader.invoke(this.file);
		this.file.sync();
	}

	private void wrapChannels(H2Space space) throws ReflectiveOperationException, IOException {
		this.store.setVersionsToKeep(OrderedChannel.VERSIONS_TO_KEEP);
		FileChannel own = (FileChannel) this.channel.get(this.file);
		FileChannel ordered = new OrderedChannel(own, this.file.getStoreHeader(), this.file.lastChunkVersion(),
				space::committed, () -> unwrapIfEncrypted(own));
		CalmThreads threads = new CalmThreads();
		this.channel.set(this.file, new UninterruptibleChannel(ordered, openPlain(own), threads));
		if (this.encrypted.get(this.file) instanceof FileChannel forBackups) {
			this.encrypted.set(this.file, new UninterruptibleChannel(forBackups, null, threads));
		}
	}

	/** {@code SHUTDOWN COMPACT} takes the key from H2's own channel. */
	private void unwrapIfEncrypted(FileChannel own) {
		try {
			if (isEncrypted()) {
				this.channel.set(this.file, own);
			}
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * After a crash, the last commit may list obsolete chunks that the next one has
	 * overwritten. H2 2.5 then frees no space until they are dropped. Earlier versions
	 * lack both that fault and the method.
	 */
	private void dropOverwrittenChunks() throws ReflectiveOperationException {
		Method drop;
		try {
			drop = accessible(FileStore.class.getDeclaredMethod("dropOrphanedChunk", Chunk.class));
		}
		catch (NoSuchMethodException ex) {
			return;
		}
		for (Iterator<?> all = ((Deque<?>) this.deadChunks.get(this.file)).iterator(); all.hasNext();) {
			if (all.next() instanceof Chunk<?> chunk && chunk.block == 0) {
				all.remove();
				drop.invoke(this.file, chunk);
			}
		}
	}

	/** On Windows, the lock of H2 would keep out a second descriptor. */
	private @Nullable RandomAccessFile openPlain(FileChannel own) throws IOException {
		File path = new File(this.file.getFileName());
		boolean plain = own.getClass().getModule().equals(FileChannel.class.getModule()) && path.isFile();
		return (plain && File.separatorChar == '/') ? new RandomAccessFile(path, "r") : null;
	}

}
