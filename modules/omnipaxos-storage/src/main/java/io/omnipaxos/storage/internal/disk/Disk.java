package io.omnipaxos.storage.internal.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** File operations whose result survives a power failure. */
public final class Disk {

	public static final boolean WINDOWS = File.separatorChar != '/';

	private static final Logger logger = LoggerFactory.getLogger(Disk.class);

	/** How long to repeat an operation that is refused temporarily. */
	private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private Disk() {
	}

	/**
	 * Opens or creates a file. Waits for a while if the process has too many open files.
	 * Has to be called within {@link CalmIo}.
	 */
	public static FileChannel open(Path file, OpenOption... options) throws IOException {
		return retrying(Disk::isPassing, () -> FileChannel.open(file, options));
	}

	private static <T> T retrying(Predicate<IOException> temporary, CalmIo.Work<T> operation) throws IOException {
		long begun = System.nanoTime();
		while (true) {
			try {
				return operation.call();
			}
			catch (IOException ex) {
				if (!temporary.test(ex) || System.nanoTime() - begun > PATIENCE_NANOS) {
					throw ex;
				}
				LockSupport.parkNanos(PAUSE_NANOS);
			}
		}
	}

	/**
	 * Returns whether a later attempt to open the file may succeed. Problems of the file
	 * itself have their own exceptions.
	 */
	public static boolean isPassing(IOException failure) {
		return failure.getClass() == FileSystemException.class;
	}

	/**
	 * Returns whether another program may have the file open. Windows refuses to rename
	 * or delete a file while a virus scanner or an indexer reads it, and so do the
	 * folders that it shares.
	 */
	private static boolean mayBeInUse(IOException failure) {
		return failure instanceof AccessDeniedException || (WINDOWS && isPassing(failure));
	}

	/**
	 * Makes the directory entries of created, renamed and deleted files durable, where
	 * the file system can do that.
	 */
	public static void syncDirectory(Path directory) throws IOException {
		// Windows can't open a directory, but a simulated disk on Windows can.
		if (directory.getFileSystem().getSeparator().equals("/")) {
			CalmIo.apart(() -> {
				try (FileChannel channel = open(directory, StandardOpenOption.READ)) {
					DirectorySync.force(channel, directory);
					return channel;
				}
			});
		}
	}

	/**
	 * Creates a directory and its parents durably. Each may exist already, if a previous
	 * attempt failed before it was durable.
	 */
	public static void createDirectories(Path directory) throws IOException {
		Path path = directory.toAbsolutePath();
		Path parent = path.getParent();
		if (parent != null) {
			createDirectories(parent);
			if (!isDirectory(path) || mayBeOwnWork(parent, path)) {
				createDirectory(path);
			}
		}
	}

	/**
	 * Takes the permissions of other users from a file or directory that gets its first
	 * logs. Those of the group stay, which Kubernetes uses for volumes.
	 */
	public static void excludeOthers(Path path) {
		if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
			return;
		}
		try {
			Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(path));
			if (permissions.removeAll(PosixFilePermissions.fromString("------rwx"))) {
				Files.setPosixFilePermissions(path, permissions);
			}
		}
		catch (IOException ex) {
			// A mounted volume may belong to another user, and has to work all the same.
			logger.warn("Other users of this machine may be able to read the logs in {}, whose permissions can't be"
					+ " changed: {}", path, ex.toString());
		}
	}

	/** Creates a single directory durably. */
	public static void createDirectory(Path directory) throws IOException {
		if (!isDirectory(directory)) {
			Files.createDirectories(directory);
		}
		syncDirectory(Objects.requireNonNull(directory.toAbsolutePath().getParent()));
	}

	/**
	 * Returns whether a directory may have been created by this process. Mount points,
	 * and directories that it can't access, were not.
	 */
	private static boolean mayBeOwnWork(Path parent, Path directory) throws IOException {
		try {
			Files.newDirectoryStream(parent).close();
			return Files.getFileStore(parent).equals(Files.getFileStore(directory));
		}
		catch (IOException ex) {
			if (isPassing(ex)) {
				throw ex;
			}
			logger.debug("Can't read {}, which is assumed to be created by someone else", directory, ex);
			return false;
		}
	}

	/** Unlike the method of {@link Files}, this throws an exception if the disk fails. */
	private static boolean isDirectory(Path path) throws IOException {
		try {
			return Files.readAttributes(path, BasicFileAttributes.class).isDirectory();
		}
		catch (NoSuchFileException ex) {
			return false;
		}
	}

	/** Renames a finished file to its final name. */
	public static void putInPlace(Path finished, Path file) throws IOException {
		change("rename %s to %s".formatted(finished, file.getFileName()),
				() -> Files.move(finished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
		syncDirectory(Objects.requireNonNull(file.toAbsolutePath().getParent()));
	}

	/** Deletes a file if it exists. Does not sync its directory. */
	public static void delete(Path file) throws IOException {
		change("delete " + file, () -> Files.deleteIfExists(file));
	}

	private static void change(String what, CalmIo.Work<?> operation) throws IOException {
		try {
			retrying(Disk::mayBeInUse, operation);
		}
		catch (AccessDeniedException ex) {
			throw new IOException(("Can't %s: access is denied. Check the permissions, and exclude the directory from"
					+ " virus scanners and indexers")
				.formatted(what), ex);
		}
		catch (FileSystemException ex) {
			throw new IOException("Can't %s: %s".formatted(what, Objects.requireNonNullElse(ex.getReason(), ex)), ex);
		}
	}

	public static void writeFully(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
		long at = position;
		while (bytes.hasRemaining()) {
			at += channel.write(bytes, at);
		}
	}

	/** Returns the files in a directory. */
	public static List<Path> list(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			return files.sorted().toList();
		}
	}

}
