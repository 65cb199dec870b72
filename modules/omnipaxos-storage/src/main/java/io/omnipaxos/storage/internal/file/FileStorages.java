package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.format.DirectoryProblem;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;

/** The logs of a node in a directory that it has locked. Thread-safe. */
public final class FileStorages implements StorageFactory {

	private static final long SEGMENT_SIZE = 64L << 20;

	/** Number of new logs that are created concurrently. */
	private static final int AT_ONCE = 16;

	private final Path directory;

	private final long segmentSize;

	private final boolean waitsForSpace;

	private final DirectoryLock lock;

	private final DirectoryOwner owner;

	private final NodeFile node;

	private final Housekeeper housekeeper = new Housekeeper(this::housekeepingEnded);

	private final Map<String, FileStorage> open = new ConcurrentHashMap<>();

	private volatile boolean closed;

	/**
	 * Whether the factory is closed, and only pending writes still need the directory.
	 */
	private volatile boolean done;

	public FileStorages(Path directory, String cluster, NodeId node) {
		this(directory, cluster, node, SEGMENT_SIZE);
	}

	public FileStorages(Path directory, String cluster, NodeId node, long segmentSize) {
		this(directory, segmentSize, false, claimFor(directory, cluster, node));
	}

	FileStorages(Path directory, Function<@Nullable NodeIdentity, NodeIdentity> claim) {
		this(directory, SEGMENT_SIZE, false, claim);
	}

	private FileStorages(Path directory, long segmentSize, boolean waitsForSpace,
			Function<@Nullable NodeIdentity, NodeIdentity> claim) {
		this.directory = directory;
		this.segmentSize = segmentSize;
		this.waitsForSpace = waitsForSpace;
		try {
			NodeFile.prepare(directory);
			this.lock = DirectoryLock.of(directory);
		}
		catch (IOException ex) {
			throw unusable(ex);
		}
		try {
			this.owner = new DirectoryOwner(directory);
			this.node = new NodeFile(directory, this.owner, claim);
		}
		catch (IOException ex) {
			this.lock.close();
			throw unusable(ex);
		}
		catch (RuntimeException ex) {
			this.lock.close();
			throw ex;
		}
	}

	/**
	 * Opens the data of a node that no other node can replace. If the disk is full, its
	 * writes wait until there is space. Otherwise, they fail, and the node has to be
	 * restarted.
	 * @see #FileStorages(Path, String, NodeId)
	 */
	public static FileStorages waitingForSpace(Path directory, String cluster, NodeId node) {
		return new FileStorages(directory, SEGMENT_SIZE, true, claimFor(directory, cluster, node));
	}

	private static Function<@Nullable NodeIdentity, NodeIdentity> claimFor(Path directory, String cluster,
			NodeId node) {
		return (found) -> {
			if (found == null) {
				return NodeIdentity.begin(cluster, node, directory.toAbsolutePath(),
						NodeFile.beside(directory, cluster, node));
			}
			found.check(cluster, node);
			return found;
		};
	}

	private StorageException unusable(IOException cause) {
		return new StorageException("The directory %s can't be used: %s".formatted(this.directory,
				DirectoryProblem.of(this.directory, cause)), cause);
	}

	/**
	 * Shuts out a process that had this directory open and may only be suspended, as it
	 * can be where file locks don't exclude each other. Copies the last two files of each
	 * log, so that a write which that process has begun does not reach the log.
	 * @throws IllegalStateException if a log is open
	 * @throws StorageException if the files can't be copied
	 */
	public synchronized void shutOutEarlierOwner() {
		checkOpen();
		if (!this.open.isEmpty()) {
			throw new IllegalStateException("Logs are open already: " + this.open.keySet());
		}
		NodeRecord known = this.node.record();
		for (String log : known.logs().keySet()) {
			reading(log, () -> {
				StoredLog.renew(files(log, known));
				return log;
			});
		}
	}

	NodeFile node() {
		return this.node;
	}

	@Override
	public String storageId() {
		return this.node.record().identity().storageId();
	}

	/** Creates all new logs before the first of them is added to the node's file. */
	@Override
	public synchronized void prepare(Collection<String> logs) {
		checkOpen();
		NodeRecord known = this.node.record();
		List<String> added = logs.stream().filter((log) -> !known.logs().containsKey(log)).toList();
		if (!added.isEmpty()) {
			NodeRecord more = with(added, known);
			together(added, (log) -> reading(log, () -> {
				this.owner.check();
				StoredLog.create(files(log, more));
				return log;
			}));
			this.node.change((before) -> with(added, before));
		}
	}

	private static NodeRecord with(List<String> logs, NodeRecord record) {
		NodeRecord more = record;
		for (String log : logs) {
			more = more.withLog(log);
		}
		return more;
	}

	/**
	 * Runs the work in several threads, because the time is spent waiting for the disk.
	 */
	private static void together(List<String> logs, Consumer<String> work) {
		if (logs.size() == 1) {
			work.accept(logs.get(0));
			return;
		}
		ExecutorService threads = Pools.limited(AT_ONCE, DaemonThread.named("omnipaxos-files"));
		try {
			CompletableFuture
				.allOf(logs.stream()
					.map((log) -> CompletableFuture.runAsync(() -> work.accept(log), threads))
					.toArray(CompletableFuture<?>[]::new))
				.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof StorageException cause) ? cause : ex;
		}
		finally {
			threads.shutdown();
		}
	}

	@Override
	public synchronized Storage open(String log) {
		checkOpen();
		if (this.open.containsKey(log)) {
			throw new StorageException("Log %s is open already".formatted(log), null);
		}
		prepare(List.of(log));
		return reading(log, () -> {
			// Opening a log repairs its end.
			this.owner.check();
			LogFiles files = files(log, this.node.record());
			FileStorage storage = new FileStorage(files, this.housekeeper,
					new FullDisk(files, this.housekeeper, this.waitsForSpace), () -> closed(log));
			this.open.put(log, storage);
			return storage;
		});
	}

	private LogFiles files(String log, NodeRecord known) {
		int logId = Objects.requireNonNull(known.logs().get(log));
		return new LogFiles(this.directory.resolve(LogFiles.DIRECTORY + logId), log, new LogOwner(storageId(), logId),
				this.segmentSize, this.owner);
	}

	@Override
	public synchronized Set<String> usedLogs() {
		checkOpen();
		return this.node.record().logs().keySet().stream().filter(this::isUsed).collect(Collectors.toSet());
	}

	@Override
	public synchronized boolean hasLog(String log) {
		checkOpen();
		return this.node.record().logs().containsKey(log);
	}

	private boolean isUsed(String log) {
		FileStorage storage = this.open.get(log);
		StoredState state = (storage != null) ? storage.load()
				: reading(log, () -> StoredLog.open(files(log, this.node.record())).header().state());
		return state.acceptedIndex() > 0;
	}

	private <T> T reading(String log, CalmIo.Work<T> work) {
		try {
			return work.call();
		}
		catch (IOException ex) {
			throw new StorageException("Log %s can't be opened in %s: %s".formatted(log, this.directory, ex), ex);
		}
	}

	private void checkOpen() {
		if (this.closed) {
			throw new StorageException("The storage in %s is closed".formatted(this.directory), null);
		}
	}

	@Override
	public Map<String, Integer> knownLogs() {
		return this.node.record().known();
	}

	@Override
	public void rememberLogs(Map<String, Integer> logs) {
		checkOpen();
		this.node.change((before) -> before.withKnown(logs));
	}

	@Override
	public OptionalInt formatLevel() {
		return OptionalInt.of(this.node.record().identity().formatLevel());
	}

	@Override
	public void storeFormatLevel(int level) {
		checkOpen();
		this.node.change((before) -> before.withIdentity(before.identity().withFormatLevel(level)));
	}

	@Override
	public PeerStorageIds peersIn(int configurationId) {
		return this.node.peersIn(configurationId);
	}

	/**
	 * Closes everything, so that further calls fail, and releases the directory for the
	 * next owner.
	 */
	@Override
	public synchronized void close() {
		if (!this.closed) {
			this.closed = true;
			List.copyOf(this.open.values()).forEach(FileStorage::close);
			this.housekeeper.close();
		}
	}

	/** Returns where the logs are. */
	@Override
	public String toString() {
		return "the files in " + this.directory.toAbsolutePath();
	}

	private void housekeepingEnded() {
		this.done = true;
		unlockIfUnused();
	}

	private void closed(String log) {
		this.open.remove(log);
		unlockIfUnused();
	}

	private void unlockIfUnused() {
		if (this.done && this.open.isEmpty()) {
			this.lock.close();
		}
	}

}
