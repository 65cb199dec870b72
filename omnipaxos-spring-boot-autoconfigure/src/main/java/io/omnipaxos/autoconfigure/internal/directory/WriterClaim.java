package io.omnipaxos.autoconfigure.internal.directory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.storage.internal.file.FileStorages;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The storage of the writer, which one process has at a time. A file lock usually ensures
 * that, but not on file systems such as the bind mounts of Docker Desktop. So the writer
 * also puts its token into the file {@code writer}. Another instance that finds this file
 * creates the file {@code probe}, which a running writer deletes.
 * <p>
 * Without a lock, a writer that is suspended is replaced. A write that it has begun no
 * longer reaches the log, its storage refuses further ones, and its node is stopped, so
 * that it answers no reads with old data.
 */
final class WriterClaim implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(WriterClaim.class);

	private static final Duration PERIOD = Duration.ofMillis(50);

	private static final String WRITER = "writer";

	private static final String PROBE = "probe";

	private final Path directory;

	private final StorageFactory storage;

	private final String token = WriterToken.of(ProcessHandle.current().pid());

	private volatile @Nullable OmniPaxosNode node;

	/** Ends the answers. */
	private final CountDownLatch silent = new CountDownLatch(1);

	private WriterClaim(Path directory, StorageFactory storage) {
		this.directory = directory;
		this.storage = storage;
	}

	/**
	 * Opens the storage unless a writer answers, and answers from then on.
	 * @param timeout how long to wait for an answer
	 * @throws StorageUnavailableException if another process writes
	 */
	static WriterClaim take(Path directory, Duration timeout, Supplier<FileStorages> storage) {
		if (isAnswered(directory, timeout)) {
			throw new StorageUnavailableException("Another process writes the log in " + directory, null);
		}
		FileStorages opened = storage.get();
		WriterClaim claim = new WriterClaim(directory, opened);
		try {
			// Otherwise, instances would keep replacing each other during a slow copy.
			claim.startAnswering();
			// Before the token is replaced, so that it is repeated after a crash.
			if (mayHaveWriter(directory)) {
				shutOutWriter(directory, opened);
			}
		}
		catch (RuntimeException | Error ex) {
			claim.close();
			throw ex;
		}
		claim.announce();
		return claim;
	}

	private static void shutOutWriter(Path directory, FileStorages storage) {
		try {
			storage.shutOutEarlierOwner();
		}
		catch (StorageException ex) {
			if (ex.getCause() instanceof IOException cause) {
				throw new StorageException(("The previous writer may only be suspended, and the end of the log can't be"
						+ " copied to shut it out: %s. The copy needs about 64 MB. If no other instance is running or"
						+ " suspended, you can delete %s instead")
					.formatted(cause.getMessage(), directory.resolve(WRITER).toAbsolutePath()), ex);
			}
			throw ex;
		}
		logger.warn("This instance writes the log in {} instead of one that does not answer. That is normal after a"
				+ " crash of its container or machine. If it is only suspended, this file system does not share locks,"
				+ " and writes can be lost: kill it, and use a local disk or a named volume", directory);
	}

	private static boolean isAnswered(Path directory, Duration timeout) {
		Path probe = directory.resolve(PROBE);
		if (!mayHaveWriter(directory)) {
			return false;
		}
		try {
			Files.write(probe, new byte[0]);
		}
		catch (IOException ex) {
			logger.debug("Can't create {}, so the file lock decides", probe, ex);
			return false;
		}
		long deadline = System.nanoTime() + timeout.toNanos();
		// A process that was killed closes its connections before it has ended.
		while (Files.exists(probe) && mayHaveWriter(directory) && System.nanoTime() - deadline < 0) {
			LockSupport.parkNanos(PERIOD.toNanos() / 5);
		}
		return Files.notExists(probe);
	}

	private static boolean mayHaveWriter(Path directory) {
		return Files.exists(directory.resolve(WRITER)) && !WriterToken.hasEnded(tokenIn(directory));
	}

	private void announce() {
		Path file = this.directory.resolve(WRITER);
		try {
			// In place, so that it needs no space on a full disk.
			Files.writeString(file, this.token, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
		}
		catch (IOException ex) {
			logger.warn("Can't write {}, so only the file lock keeps out a second writer: {}", file, ex.toString());
			// An earlier token must not be taken for that of a successor.
			this.silent.countDown();
		}
	}

	private void startAnswering() {
		DaemonThread.of(this::answer, "omnipaxos-writer").start();
	}

	private void answer() {
		do {
			OmniPaxosNode running = this.node;
			if (running == null || !isReplaced()) {
				answerProbe();
			}
			else {
				logger.error("Another process has replaced this one as the writer of the log in {}, as its file system"
						+ " does not share locks. Restart this instance, and keep the directory on a local disk or a"
						+ " named volume", this.directory);
				running.stop(Duration.ZERO);
				return;
			}
		}
		while (pause());
	}

	/** After the end, a probe is meant for the next writer. */
	private synchronized void answerProbe() {
		if (this.silent.getCount() > 0) {
			delete(this.directory.resolve(PROBE));
		}
	}

	private boolean isReplaced() {
		String found = tokenIn(this.directory);
		// The next writer may have begun since this one was closed.
		return WriterToken.isToken(found) && !found.equals(this.token) && this.silent.getCount() > 0;
	}

	private static String tokenIn(Path directory) {
		try {
			return Files.readString(directory.resolve(WRITER), StandardCharsets.ISO_8859_1);
		}
		catch (IOException ex) {
			// The storage reports a directory that was deleted or can't be read.
			return "";
		}
	}

	/** Returns whether to continue. */
	private boolean pause() {
		try {
			return !this.silent.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	private static void delete(Path file) {
		try {
			if (Files.exists(file)) {
				Files.delete(file);
			}
		}
		catch (IOException ex) {
			logger.debug("Can't delete {}", file, ex);
		}
	}

	StorageFactory storage() {
		return this.storage;
	}

	/** Stops a node if another process replaces this one as the writer. */
	void stopIfReplaced(OmniPaxosNode running) {
		this.node = running;
	}

	/** Has to be called after the node has stopped. */
	@Override
	public synchronized void close() {
		this.silent.countDown();
		if (tokenIn(this.directory).equals(this.token)) {
			delete(this.directory.resolve(WRITER));
		}
		this.storage.close();
	}

}
