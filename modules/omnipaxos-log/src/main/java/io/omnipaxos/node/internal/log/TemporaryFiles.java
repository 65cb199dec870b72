package io.omnipaxos.node.internal.log;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.Overflow;
import io.omnipaxos.core.storage.SnapshotData;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps bytes in temporary files. Where the system allows it, a file loses its name as
 * soon as it is open, so it ends with the process. Elsewhere, a later process deletes it.
 * It is closed once all of its bytes are released.
 */
public final class TemporaryFiles implements Overflow {

	private static final Logger logger = LoggerFactory.getLogger(TemporaryFiles.class);

	private static final String PREFIX = "omnipaxos-snapshot-";

	private static final long FILE_BYTES = 32L << 20;

	/** Maximum space to leave on the disk, however much is written. */
	private static final long ENOUGH = 128L << 20;

	/** After a failure, the directory counts as unusable for so long. */
	private static final long DISTRUST_NANOS = TimeUnit.HOURS.toNanos(1);

	/** When the temporary directory of the system has failed, until it works again. */
	private static final AtomicReference<@Nullable Long> failedAt = new AtomicReference<>();

	private final Path directory;

	private final boolean ofSystem;

	private @Nullable OpenFile current;

	private final AtomicLong held = new AtomicLong();

	private String problem = "";

	/** Creates files in a directory, or in that of the system if it is {@code null}. */
	public TemporaryFiles(@Nullable Path directory) {
		this.ofSystem = directory == null;
		this.directory = (directory != null) ? directory : Path.of(System.getProperty("java.io.tmpdir"));
	}

	/** Returns whether bytes for the directory of the system stay in the heap. */
	public static boolean areFailing() {
		return failedAt.get() != null;
	}

	/** Returns why bytes were refused. */
	String problem() {
		return this.problem;
	}

	@Override
	public @Nullable SnapshotData put(Payload bytes) {
		try {
			SnapshotData written = (bytes.size() > 0) ? write(bytes) : SnapshotData.of(bytes);
			Long failed = failedAt.get();
			if (this.ofSystem && failed != null && System.nanoTime() - failed > DISTRUST_NANOS) {
				failedAt.set(null);
			}
			return written;
		}
		catch (IOException ex) {
			this.problem = "a temporary file in %s: %s".formatted(this.directory, ex);
			if (this.ofSystem && failedAt.getAndSet(System.nanoTime()) == null) {
				logger.warn("Can't write {}. Snapshots and entries stay in the heap, which leaves the replicated states"
						+ " less than half of their room. Let 'java.io.tmpdir' name a writable directory on a disk",
						this.problem);
			}
			return null;
		}
	}

	private SnapshotData write(Payload bytes) throws IOException {
		// Some file systems report no size at all.
		File disk = this.directory.toFile();
		if (disk.getUsableSpace() < bytes.size() + Math.min(this.held.get(), ENOUGH) && disk.getTotalSpace() > 0) {
			throw new IOException((this.ofSystem ? "the application" : "the log") + " needs the remaining space there");
		}
		SnapshotData written = (this.current != null) ? this.current.append(bytes) : null;
		if (written != null) {
			return written;
		}
		OpenFile opened = new OpenFile(Files.createTempFile(this.directory, PREFIX, ""));
		if (opened.named && this.current == null) {
			deleteAbandoned();
		}
		this.current = opened;
		return Objects.requireNonNull(opened.append(bytes));
	}

	/** Deletes what crashes have left, on a system that refuses to delete open files. */
	private void deleteAbandoned() {
		File[] files = this.directory.toFile().listFiles((parent, name) -> name.startsWith(PREFIX));
		for (File file : Objects.requireNonNullElse(files, new File[0])) {
			if (file.delete()) {
				logger.debug("Deleted the abandoned file {}", file);
			}
		}
	}

	private final class OpenFile {

		private final Path path;

		/** A channel would be closed for all if one of its readers were interrupted. */
		private final RandomAccessFile file;

		private final boolean named;

		private final Set<Part> parts = new HashSet<>();

		private long length;

		private boolean closed;

		OpenFile(Path path) throws IOException {
			this.path = path;
			this.file = new RandomAccessFile(path.toFile(), "rw");
			this.named = !path.toFile().delete();
		}

		/** Returns {@code null} if another file has to take the bytes. */
		synchronized @Nullable Part append(Payload bytes) throws IOException {
			if (this.closed || this.length >= FILE_BYTES) {
				return null;
			}
			this.file.seek(this.length);
			this.file.write(bytes.array());
			Part part = new Part(this, this.length, bytes.size());
			this.length += bytes.size();
			this.parts.add(part);
			TemporaryFiles.this.held.addAndGet(part.size());
			return part;
		}

		synchronized Payload read(long offset, int count) {
			byte[] bytes = new byte[count];
			try {
				this.file.seek(offset);
				this.file.readFully(bytes);
				return Payload.of(bytes);
			}
			catch (IOException ex) {
				String message = "The temporary file %s can't be read: %s".formatted(this.path, ex);
				throw this.closed ? new StorageUnavailableException(message, ex) : new StorageException(message, ex);
			}
		}

		synchronized void release(Part part) {
			if (this.parts.remove(part)) {
				TemporaryFiles.this.held.addAndGet(-part.size());
				this.closed = this.parts.isEmpty();
				if (this.closed) {
					// Freeing the space takes a while, and the caller may be the log's
					// thread.
					DaemonThread.of(this::close, "omnipaxos-snapshot-file").start();
				}
			}
		}

		private synchronized void close() {
			try {
				this.file.close();
				if (this.named) {
					Files.deleteIfExists(this.path);
				}
			}
			catch (IOException ex) {
				logger.warn("The temporary file {} can't be deleted: {}", this.path, ex.toString());
			}
		}

	}

	private record Part(OpenFile file, long start, long size) implements SnapshotData {

		@Override
		public Payload read(long offset, int length) {
			return this.file.read(this.start + offset, length);
		}

		@Override
		public void release() {
			this.file.release(this);
		}

	}

}
