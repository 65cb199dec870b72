package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.jdbc.H2CommitFinder;
import io.omnipaxos.support.internal.h2.H2File;
import io.omnipaxos.support.internal.h2.PoolUrl;
import io.omnipaxos.support.internal.threads.CalmThreads;
import org.h2.Driver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Helps H2 to find the last commits of a process that was killed.
 * <p>
 * The header of an H2 file names a commit, and each commit says where the next one is
 * expected. Since version 2.2.222, H2 writes the header slightly too early. If a commit
 * is not where it was expected, the header names the one before it, and H2 does not find
 * the following ones, although they are on the disk. So this class searches for the
 * latest commit and writes it into the header, as earlier versions of H2 did.
 * <p>
 * H2 may open a file several times in one process: it closes the database when a write
 * fails, and opens it again for the next connection. {@link H2CommitFinder} repeats the
 * search each time, if it is configured in H2.
 */
public final class LastCommits {

	private static final Logger logger = LoggerFactory.getLogger(LastCommits.class);

	/**
	 * Other file systems of H2, databases in memory, and remote databases have a prefix.
	 */
	private static final Pattern FILE_URL = Pattern.compile("jdbc:h2:(?:file:)?(~/)?((?!\\w{2,}:)[^;]+)(?:;.*)?");

	/**
	 * Files that were in use by this process. They have to stay open: closing any channel
	 * of a file releases all locks that the process has on it, including those of H2.
	 */
	private static final Map<Path, FileChannel> inUse = new HashMap<>();

	/** Files that were checked while they were closed or did not exist. */
	private static final Set<Path> lookedAt = new HashSet<>();

	/** Files that H2 has not opened since their search, as that has left them. */
	private static final Map<Path, Stamp> searched = new HashMap<>();

	/** URLs of the databases that may have neither logs nor projections. */
	private static final Set<String> candidates = ConcurrentHashMap.newKeySet();

	private LastCommits() {
	}

	/**
	 * Searches for the last commits of a database. Has to be called before anything
	 * connects to the database, because H2 only reads the header when it opens a file.
	 * Does nothing if the database is already open, was closed properly, is encrypted, or
	 * is not a file of H2.
	 * <p>
	 * A connection pool with H2's driver gets a {@link CommitFindingH2Driver} instead,
	 * which repeats the search whenever H2 opens the file.
	 * @param dataSource data source of the database, which has to provide its URL like
	 * the common pools, or its target like Spring's wrappers
	 */
	public static void findLastCommits(DataSource dataSource) {
		String url = PoolUrl.of(dataSource);
		if (url != null) {
			findLastCommits(url);
			replaceDriver(dataSource, url);
		}
	}

	/**
	 * Same as {@link #findLastCommits(DataSource)}.
	 * @param url URL of the database
	 */
	public static void findLastCommits(String url) {
		findLastCommits(url, Repeat.ALWAYS);
	}

	/**
	 * Searches because H2 is about to open the database. A search reads the whole file,
	 * so the one that has just prepared this start is not repeated.
	 */
	public static void findLastCommitsBeforeOpening(String url) {
		findLastCommits(url, Repeat.IF_CHANGED);
	}

	/**
	 * Searches like {@link #findLastCommits(DataSource)}, but leaves a pool its driver,
	 * so that commits don't become slower. For a database that may have had logs before.
	 * @param dataSource data source of the database
	 */
	public static void findLastCommitsOnly(DataSource dataSource) {
		String url = PoolUrl.of(dataSource);
		if (url != null && fileOf(url) != null) {
			findLastCommits(url, Repeat.NEVER);
		}
	}

	/**
	 * Same as {@link #findLastCommits(DataSource)}, for one of several data sources that
	 * may get the logs. Its commits are only synced once it has logs or projections.
	 * @param dataSource data source of the database
	 */
	public static void findLastCommitsOfCandidate(DataSource dataSource) {
		findLastCommits(dataSource);
		String url = PoolUrl.of(dataSource);
		if (url != null && fileOf(url) != null) {
			candidates.add(url);
		}
	}

	static boolean isCandidate(String url) {
		return candidates.contains(url);
	}

	/**
	 * Searches unless this process has done so before, as the database may be open since
	 * then.
	 */
	static void findLastCommitsOnce(DataSource dataSource) {
		String url = PoolUrl.of(dataSource);
		if (url != null) {
			findLastCommits(url, Repeat.NEVER);
			replaceDriver(dataSource, url);
		}
	}

	/**
	 * Never fails, because H2 can also open the database without the search. Ignores
	 * interrupts, which would close the channel and release H2's lock.
	 */
	private static void findLastCommits(String url, Repeat repeat) {
		try (CalmThreads threads = new CalmThreads()) {
			threads.call(() -> {
				findCalmly(url, repeat);
				return true;
			});
		}
		catch (RuntimeException ex) {
			logger.warn("Can't search for the last commits of {}. H2 may not find them", url.split(";")[0], ex);
		}
	}

	private static void findCalmly(String url, Repeat repeat) {
		Path file = fileOf(url);
		if (file == null) {
			return;
		}
		synchronized (inUse) {
			if (repeat != Repeat.NEVER || !lookedAt.contains(nameOf(file))) {
				try {
					if (!Files.isWritable(file) || isClosed(file.toRealPath(), repeat)) {
						lookedAt.add(nameOf(file));
					}
				}
				catch (IOException ex) {
					throw new UncheckedIOException(ex);
				}
			}
		}
	}

	/** Returns a canonical path, even if the file does not exist yet. */
	private static Path nameOf(Path file) {
		return file.toAbsolutePath().normalize();
	}

	/**
	 * Searches for the last commits, unless this process has the database open. Returns
	 * whether it was closed.
	 */
	private static boolean isClosed(Path file, Repeat repeat) throws IOException {
		if (Stamp.of(file).equals(searched.remove(file)) && repeat == Repeat.IF_CHANGED) {
			return true;
		}
		FileChannel known = inUse.remove(file);
		FileChannel channel = (known != null) ? known
				: FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
		FileLock lock;
		try {
			lock = channel.tryLock();
		}
		catch (OverlappingFileLockException ex) {
			keep(file, channel);
			return false;
		}
		if (known != null) {
			// The path may refer to another file now.
			known.close();
			return isClosed(file, repeat);
		}
		try (channel) {
			long commit = (lock != null) ? new H2File(channel).nameLatestChunk() : -1;
			if (commit >= 0) {
				logger.info("{} was not closed properly. Its last commit is number {}", file, commit);
			}
			if (lock != null && repeat != Repeat.IF_CHANGED) {
				searched.put(file, Stamp.of(file));
			}
			return true;
		}
	}

	/** On Windows, a lock belongs to its channel, and an open file can't be replaced. */
	private static void keep(Path file, FileChannel channel) throws IOException {
		if (Disk.WINDOWS) {
			channel.close();
		}
		else {
			inUse.put(file, channel);
		}
	}

	/**
	 * Returns whether H2 may have opened a database without its last commits, because
	 * this process did not search for them while it was closed.
	 * @param url URL of an open database
	 */
	static boolean mayHaveMissed(String url) {
		Path file = fileOf(url);
		synchronized (inUse) {
			return file != null && !lookedAt.contains(nameOf(file));
		}
	}

	/** Returns the file of a database, or {@code null} if it does not have its own. */
	static @Nullable Path fileOf(String url) {
		Matcher matcher = FILE_URL.matcher(url);
		if (!matcher.matches()) {
			return null;
		}
		Path name = Path.of(matcher.group(2) + ".mv.db");
		String directory = System.getProperty((matcher.group(1) != null) ? "user.home" : "h2.baseDir");
		return (directory != null) ? Path.of(directory).resolve(name) : name;
	}

	private static void replaceDriver(DataSource dataSource, String url) {
		if (fileOf(url) == null) {
			return;
		}
		candidates.remove(url);
		DataSource pool = PoolUrl.unwrapped(dataSource);
		try {
			Class<?> type = pool.getClass();
			Object driver = type.getMethod("getDriverClassName").invoke(pool);
			// Some pools only notice when they connect that they can't load the driver.
			Class<?> seen = Class.forName(CommitFindingH2Driver.class.getName(), true, type.getClassLoader());
			if (driver == null || driver.equals(Driver.class.getName())) {
				type.getMethod("setDriverClassName", String.class).invoke(pool, seen.getName());
			}
		}
		catch (ReflectiveOperationException | LinkageError ex) {
			logger.debug("{} keeps its present driver", pool, ex);
		}
	}

	/** Whether a file is searched again. */
	private enum Repeat {

		NEVER, IF_CHANGED, ALWAYS

	}

	/** What shows that a file was written or replaced, without opening it. */
	private record Stamp(@Nullable Object key, long size, FileTime modified) {

		static Stamp of(Path file) throws IOException {
			BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
			return new Stamp(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
		}

	}

}
