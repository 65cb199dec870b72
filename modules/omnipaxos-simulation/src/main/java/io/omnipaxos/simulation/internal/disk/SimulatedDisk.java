package io.omnipaxos.simulation.internal.disk;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

/**
 * A disk of a simulated machine. Processes use it through its paths, and the simulation
 * injects faults. Only for threads of the same simulation.
 */
public final class SimulatedDisk extends FileSystem {

	/** Maximum number of open files in a process. */
	private static final int DESCRIPTORS = 1_000;

	/**
	 * Weight of changes to directories. These are rarer than writes, and crashes during
	 * them are more interesting.
	 */
	private static final int WEIGHT_OF_NAMES = 16;

	/** Larger than the usual writes of a node, except for snapshots. */
	private static final long LEAST_ROOM = 16 << 10;

	private static final AtomicLong mounts = new AtomicLong();

	private final DiskProvider provider = new DiskProvider(this);

	private final Directory root = new Directory();

	private final SplittableRandom random;

	private final Duration longestSync;

	private Path mount = nextMount();

	private long capacity = Long.MAX_VALUE;

	private boolean full;

	private int open;

	private boolean descriptorsUsed;

	private boolean failing;

	private volatile boolean hanging;

	private Duration slowness = Duration.ZERO;

	private @Nullable Runnable blow;

	/** Remaining number of changes before the scheduled crash. */
	private int untilBlow;

	/**
	 * Creates an empty disk.
	 * @param longestSync maximum duration of a sync
	 */
	public SimulatedDisk(SplittableRandom random, Duration longestSync) {
		this.random = random;
		this.longestSync = longestSync;
	}

	private static Path nextMount() {
		return FileSystems.getDefault().getPath("/simulated", String.valueOf(mounts.incrementAndGet()));
	}

	Path mount() {
		return this.mount;
	}

	Directory root() {
		return this.root;
	}

	/** Limits the free space. */
	public void fillUp(long left) {
		this.capacity = this.root.room() + left;
		this.full = false;
	}

	/** Removes the limit of {@link #fillUp}. */
	public void makeRoom() {
		this.capacity = Long.MAX_VALUE;
	}

	long capacity() {
		return this.capacity;
	}

	/** Returns the free space. */
	long left() {
		return (this.capacity == Long.MAX_VALUE) ? Long.MAX_VALUE : Math.max(0, this.capacity - this.root.room());
	}

	/**
	 * Returns whether there was not even space for an entry since {@link #fillUp}.
	 */
	public boolean hasBeenFull() {
		return this.full;
	}

	/** Makes all operations fail, or succeed again. */
	public void setFailing(boolean failing) {
		this.failing = failing;
	}

	/**
	 * Schedules a crash of the process during one of the next changes. The thread that
	 * makes the change never continues.
	 * @param changes number of changes before the crash
	 */
	public void strikeAfter(int changes, Runnable blow) {
		this.untilBlow = changes;
		this.blow = blow;
	}

	/** Triggers the scheduled crash now, if it has not happened. */
	public void strike() {
		Runnable due = this.blow;
		this.blow = null;
		if (due != null) {
			due.run();
		}
	}

	/** Makes all operations hang, or continue. */
	public void setHanging(boolean hanging) {
		this.hanging = hanging;
	}

	/** Adds a time to each sync. */
	public void slowDown(Duration more) {
		this.slowness = more;
	}

	/** Prevents the process from opening files, or allows it again. */
	public void setOutOfDescriptors(boolean used) {
		this.descriptorsUsed = used;
	}

	/** Removes all faults. */
	public void mend() {
		makeRoom();
		this.failing = false;
		this.hanging = false;
		this.slowness = Duration.ZERO;
		this.descriptorsUsed = false;
	}

	/**
	 * Closes the files of a process that has ended. Everything that it has written
	 * remains.
	 */
	public void release() {
		String ended = this.mount.toString();
		System.getProperties().keySet().removeIf((key) -> key.toString().contains(ended + File.separator));
		this.mount = nextMount();
		this.open = 0;
	}

	/**
	 * Simulates a power failure: like {@link #release()}, but a random part of the data
	 * that were not synced is lost.
	 */
	public void losePower() {
		release();
		this.root.losePower(this.random);
	}

	/** Has to be called before each change of the stored data. */
	void willChange(boolean names) {
		this.untilBlow -= names ? WEIGHT_OF_NAMES : 1;
		if (this.blow != null && this.untilBlow < 0) {
			strike();
			new CompletableFuture<Void>().join();
		}
	}

	/** Waits for the duration of an operation, or fails. */
	void use(String what, DiskPath path) throws IOException {
		try {
			if (what.equals("sync")) {
				TimeUnit.NANOSECONDS
					.sleep(this.random.nextInt(100_000, this.longestSync.getNano()) + this.slowness.toNanos());
			}
			while (this.hanging) {
				TimeUnit.MILLISECONDS.sleep(10);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (this.failing) {
			throw new FileSystemException(path.toString(), null, "Input/output error");
		}
	}

	void takeRoom(DiskPath path, long more) throws IOException {
		if (more > 0 && more > left()) {
			// Files that are created in advance, which have this suffix, have to be
			// deleted
			// before an entry is refused for lack of space.
			Object beside = this.root.entries().get(path.toAbsolutePath().getName(0).toString());
			long prepared = (beside instanceof Directory used)
					? used.room((name) -> name.endsWith(".new") && !name.startsWith("snapshot")) : 0;
			this.full |= left() < LEAST_ROOM - prepared;
			throw new FileSystemException(path.toString(), null, "No space left on device");
		}
	}

	DiskChannel open(DiskPath path, Object file) throws IOException {
		if (this.descriptorsUsed || this.open >= DESCRIPTORS) {
			throw new FileSystemException(path.toString(), null, "Too many open files");
		}
		this.open++;
		return new DiskChannel(this, path, file);
	}

	void closed() {
		this.open--;
	}

	@Override
	public FileSystemProvider provider() {
		return this.provider;
	}

	@Override
	public void close() {
		throw new UnsupportedOperationException();
	}

	@Override
	public boolean isOpen() {
		return true;
	}

	@Override
	public boolean isReadOnly() {
		return false;
	}

	@Override
	public String getSeparator() {
		return "/";
	}

	@Override
	public Iterable<Path> getRootDirectories() {
		return List.of(getPath("/"));
	}

	@Override
	public Iterable<FileStore> getFileStores() {
		return List.of();
	}

	@Override
	public Set<String> supportedFileAttributeViews() {
		return Set.of("basic");
	}

	@Override
	public Path getPath(String first, String... more) {
		return new DiskPath(this, FileSystems.getDefault().getPath(first, more));
	}

	@Override
	public PathMatcher getPathMatcher(String pattern) {
		throw new UnsupportedOperationException();
	}

	@Override
	public UserPrincipalLookupService getUserPrincipalLookupService() {
		throw new UnsupportedOperationException();
	}

	@Override
	public WatchService newWatchService() {
		throw new UnsupportedOperationException();
	}

}
