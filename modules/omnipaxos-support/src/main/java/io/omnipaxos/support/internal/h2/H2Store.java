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

import io.omnipaxos.support.internal.threads.CalmThreads;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.message.DbException;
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

	private final Database database;

	private final MVStore store;

	private final SingleFileStore file;

	/** All private members are looked up before anything is changed. */
	private final Field channel = accessible(SingleFileStore.class.getDeclaredField("fileChannel"));

	private final Field encrypted = accessible(SingleFileStore.class.getDeclaredField("originalFileChannel"));

	private final Method writeHeader = accessible(RandomAccessStore.class.getDeclaredMethod("writeStoreHeader"));

	private H2Store(Database database, SingleFileStore file) throws ReflectiveOperationException {
		this.database = database;
		this.store = database.getStore().getMvStore();
		this.file = file;
	}

	/** Returns {@code null} unless the database is a file that this process writes. */
	static @Nullable H2Store of(Connection connection) throws SQLException, ReflectiveOperationException {
		if (!connection.isWrapperFor(JdbcConnection.class)
				|| !(connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal session)) {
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

	private static <T extends AccessibleObject> T accessible(T member) {
		member.setAccessible(true);
		return member;
	}

	boolean isEncrypted() throws ReflectiveOperationException {
		return this.encrypted.get(this.file) != null;
	}

	private boolean isProtected() throws ReflectiveOperationException {
		return this.channel.get(this.file) instanceof UninterruptibleChannel;
	}

	void protect() throws SQLException, ReflectiveOperationException {
		if (isProtected()) {
			return;
		}
		try (CalmThreads threads = new CalmThreads()) {
			threads.callInAnyCase(() -> {
				this.store.executeFilestoreOperation(this::replaceChannels);
				return this;
			});
		}
		catch (MVStoreException | DbException ex) {
			throw DbException.toSQLException(ex);
		}
	}

	private void replaceChannels() {
		try {
			if (isProtected()) {
				return;
			}
			this.file.sync();
			this.file.getStoreHeader().remove(H2File.CLEAN);
			this.writeHeader.invoke(this.file);
			this.file.sync();
			this.store.setVersionsToKeep(OrderedChannel.VERSIONS_TO_KEEP);
			FileChannel own = (FileChannel) this.channel.get(this.file);
			FileChannel ordered = new OrderedChannel(own, this.file.getStoreHeader(), this.file.lastChunkVersion(),
					new H2Space(this.database)::committed);
			CalmThreads threads = new CalmThreads();
			this.channel.set(this.file, new UninterruptibleChannel(ordered, openPlain(own), threads));
			if (this.encrypted.get(this.file) instanceof FileChannel forBackups) {
				this.encrypted.set(this.file, new UninterruptibleChannel(forBackups, null, threads));
			}
		}
		catch (ReflectiveOperationException | IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** On Windows, the lock of H2 would keep out a second descriptor. */
	private @Nullable RandomAccessFile openPlain(FileChannel own) throws IOException {
		File path = new File(this.file.getFileName());
		boolean plain = own.getClass().getModule().equals(FileChannel.class.getModule()) && path.isFile();
		return (plain && File.separatorChar == '/') ? new RandomAccessFile(path, "r") : null;
	}

}
