package io.omnipaxos.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that another process has opened a directory although this one has locked it.
 * That happens on file systems that grant every lock, or only those of the same machine.
 * <p>
 * Each process puts a random token into a file before it reads anything. So a write after
 * which the token is unchanged is seen by every later owner. The file is opened for each
 * check, as that is when network file systems renew their cache. Thread-safe.
 */
final class DirectoryOwner {

	private static final Logger logger = LoggerFactory.getLogger(DirectoryOwner.class);

	private static final Set<StandardOpenOption> READING = Set.of(StandardOpenOption.READ);

	private final Path file;

	private final byte @Nullable [] token;

	private DirectoryOwner(Path file, byte @Nullable [] token) {
		this.file = file;
		this.token = token;
	}

	/** Makes this process the owner of a directory that it has locked. */
	static DirectoryOwner become(Path directory) {
		Path file = directory.resolve("owner");
		byte[] token = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);
		try {
			// In place, so that only the first time needs space.
			CalmIo.call(() -> Files.write(file, token, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
			return new DirectoryOwner(file, token);
		}
		catch (IOException ex) {
			logger.warn("Can't write {}, so only the file lock keeps out a second process: {}", file, ex.toString());
			return new DirectoryOwner(file, null);
		}
	}

	/**
	 * Checks that this process is still the owner.
	 * @throws IOException if another one is
	 */
	void check() throws IOException {
		if (this.token != null && isOther(this.token)) {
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
	 * Returns the first bytes of the file, with zeros for missing ones. This runs twice
	 * for each write, and takes half the system calls of {@code Files.readAllBytes}.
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
