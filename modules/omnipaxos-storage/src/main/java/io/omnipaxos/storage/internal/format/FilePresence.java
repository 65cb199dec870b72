package io.omnipaxos.storage.internal.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * Detects that a file was deleted or replaced which this process still uses. Operating
 * systems allow that. Data written to such a file are lost when the process ends, and a
 * lock of it no longer excludes other processes. For one thread.
 */
public final class FilePresence {

	/** Time for which a deleted file may remain undetected. */
	private static final long GLANCE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final String consequence;

	private @Nullable Path file;

	/** Identifies the file on systems that support this. */
	private @Nullable Object key;

	private long glancedAt;

	/** Creates an instance for a file that is written. */
	public FilePresence() {
		this("and further writes to it would be lost");
	}

	private FilePresence(String consequence) {
		this.consequence = consequence;
	}

	/** Returns an instance for the lock file of a directory. */
	public static FilePresence ofLock() {
		return new FilePresence(
				"so another process may write to the same directory. Stop that process, and restart this node");
	}

	/**
	 * Checks the file, unless the same file was checked within the last second.
	 * @param used path of the file
	 * @throws IOException if it was deleted or replaced
	 */
	public void check(Path used) throws IOException {
		long now = System.nanoTime();
		if (used.equals(this.file) && now - this.glancedAt <= GLANCE_NANOS) {
			return;
		}
		this.glancedAt = now;
		if (!Files.exists(used)) {
			throw new IOException("%s is gone, %s".formatted(used, this.consequence));
		}
		Object found = Files.readAttributes(used, BasicFileAttributes.class).fileKey();
		if (used.equals(this.file) && !Objects.equals(found, this.key)) {
			throw new IOException("%s was replaced, %s".formatted(used, this.consequence));
		}
		this.file = used;
		this.key = found;
	}

}
