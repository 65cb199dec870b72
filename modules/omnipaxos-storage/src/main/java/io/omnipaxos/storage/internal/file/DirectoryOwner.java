package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.disk.Disk;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this process from changing a directory that another one has opened, although this
 * one has locked it. That happens on file systems that grant every lock, or only those of
 * the same machine.
 * <p>
 * Each process puts a random token into a file before it reads anything. So a write after
 * which the token is unchanged is seen by every later owner. Each check opens the file,
 * as that is when network file systems renew their cache. On a local file system, a check
 * only has to see that the file was not modified.
 * <p>
 * A process may be suspended right after a check. So it first gets hold of a file, and
 * then checks, and the next owner takes that file away:
 * <ul>
 * <li>A new file has the token in its name until it is {@linkplain #putInPlace put in
 * place}. The next owner {@linkplain #deleteUnfinished deletes} it.
 * <li>A segment is written through a channel that was {@linkplain #open opened} before a
 * check. The next owner {@linkplain #renew replaces} the file with a copy.
 * </ul>
 * A deletion can't be taken back in this way. It is harmless for files that a trim or
 * snapshot has made obsolete, as their names are not used again. The exception is the
 * empty segment, uninstalled snapshot or mark of a torn write that a crash has left,
 * which is deleted when the log is opened. Thread-safe.
 */
class DirectoryOwner {

	private static final Logger logger = LoggerFactory.getLogger(DirectoryOwner.class);

	private static final Set<StandardOpenOption> READING = Set.of(StandardOpenOption.READ);

	private static final Pattern UNFINISHED = Pattern.compile("(node|segment|snapshot|torn)\\b.*\\.new");

	/** File systems whose attributes are never stale. */
	private static final Set<String> LOCAL = Set.of("ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "overlay", "tmpfs",
			"apfs");

	private static final long NO_STAMP = -1;

	private final Path file;

	/**
	 * The time of modification in milliseconds, which the file has as long as it has our
	 * token.
	 */
	private final long stamp;

	private final String name = UUID.randomUUID().toString();

	private final byte @Nullable [] token;

	/** Makes this process the owner of a directory that it has locked. */
	DirectoryOwner(Path directory) {
		this.file = directory.resolve("owner");
		this.token = announce(this.file, this.name.getBytes(StandardCharsets.US_ASCII));
		this.stamp = (this.token != null) ? stamp(this.token) : NO_STAMP;
	}

	/**
	 * Sets a random time within the last hour, because two writes may get the same time
	 * from the system.
	 */
	private long stamp(byte[] own) {
		long time = System.currentTimeMillis() - ThreadLocalRandom.current().nextLong(60_000, 3_600_000);
		try {
			boolean local = LOCAL.contains(Files.getFileStore(this.file).type());
			return (local && time > 0 && this.file.toFile().setLastModified(time) && !isOther(own)) ? time : NO_STAMP;
		}
		catch (IOException ex) {
			logger.debug("The file system of {} is unknown", this.file, ex);
			return NO_STAMP;
		}
	}

	private static byte @Nullable [] announce(Path file, byte[] token) {
		try {
			// In place, so that only the first time needs space.
			CalmIo.call(() -> Files.write(file, token, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
			return token;
		}
		catch (IOException ex) {
			logger.warn("Can't write {}, so only the file lock keeps out a second process: {}", file, ex.toString());
			return null;
		}
	}

	/** Returns where this process prepares a file. */
	Path unfinished(Path target) {
		return target.resolveSibling("%s.%s.new".formatted(target.getFileName(), this.name));
	}

	/** Renames a finished file to its final name, durably. */
	void putInPlace(Path finished, Path target) throws IOException {
		check();
		Disk.putInPlace(finished, target);
	}

	/**
	 * Replaces the content of a file atomically: after a crash it has either the old or
	 * the new content.
	 */
	void replace(Path target, byte[] content) throws IOException {
		replace(target, (channel) -> Disk.writeFully(channel, ByteBuffer.wrap(content), 0));
	}

	/** Replaces a file with a copy, which no earlier owner has open. */
	void renew(Path target) throws IOException {
		try {
			replace(target, (channel) -> Files.copy(target, Channels.newOutputStream(channel)));
		}
		finally {
			// A part of the copy would keep the disk full.
			Disk.delete(unfinished(target));
		}
	}

	private void replace(Path target, SegmentChannel.Content content) throws IOException {
		Path unfinished = unfinished(target);
		CalmIo.call(() -> {
			try (FileChannel channel = Disk.open(unfinished, StandardOpenOption.CREATE,
					StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
				content.writeTo(channel);
				channel.force(true);
				return channel;
			}
		});
		putInPlace(unfinished, target);
	}

	/** Has to be called before the other files of a directory are read. */
	void deleteUnfinished(Path directory) throws IOException {
		delete(Disk.list(directory)
			.stream()
			.filter((found) -> UNFINISHED.matcher(found.getFileName().toString()).matches())
			.toList());
	}

	/** Deletes files that were found before this call, and so are not a later owner's. */
	void delete(Collection<Path> files) throws IOException {
		for (Path found : files) {
			check();
			Disk.delete(found);
		}
	}

	/** Opens a segment for writing. Has to be called within {@link CalmIo}. */
	FileChannel open(Path segment) throws IOException {
		return checked(Disk.open(segment, StandardOpenOption.WRITE));
	}

	/** Returns a channel that was just opened, unless its file may be a later owner's. */
	FileChannel checked(FileChannel opened) throws IOException {
		try {
			check();
			return opened;
		}
		catch (IOException ex) {
			opened.close();
			throw ex;
		}
	}

	/**
	 * Checks that this process is still the owner.
	 * @throws IOException if another one is
	 */
	void check() throws IOException {
		boolean unmodified = this.stamp != NO_STAMP && this.file.toFile().lastModified() == this.stamp;
		if (!unmodified && this.token != null && isOther(this.token)) {
			throw new IOException(("Another process has opened %s, although this one has locked it. Keep the directory"
					+ " on a file system that shares locks, such as a local disk or a named volume, and restart this node")
				.formatted(this.file.getParent()));
		}
	}

	private boolean isOther(byte[] own) {
		try {
			return !Arrays.equals(CalmIo.call(() -> read(own.length)), own);
		}
		catch (IOException ex) {
			// A write needs no new file descriptor, and must not fail for lack of one.
			logger.debug("Can't read {}", this.file, ex);
			return false;
		}
	}

	/**
	 * Returns the first bytes of the file, with zeros for missing ones. This may run
	 * twice for each write, and takes half the system calls of
	 * {@code Files.readAllBytes}.
	 */
	private byte[] read(int length) throws IOException {
		ByteBuffer found = ByteBuffer.allocate(length);
		try (FileChannel channel = FileChannel.open(this.file, READING)) {
			int count = 0;
			while (count >= 0 && found.hasRemaining()) {
				count = channel.read(found, found.position());
			}
		}
		return found.array();
	}

}
