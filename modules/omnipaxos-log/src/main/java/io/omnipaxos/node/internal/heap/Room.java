package io.omnipaxos.node.internal.heap;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.log.TemporaryFiles;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of the heap that the replicated states of a node share, and how much each of
 * them takes. The sizes are estimates that differ between nodes, so no command may read
 * them. Thread-safe; no method waits.
 * <p>
 * All instances hold the same data, so the limit is that of the one with the least room.
 */
public final class Room {

	private static final Logger logger = LoggerFactory.getLogger(Room.class);

	/** The heap that an application takes without any data. */
	private static final long EMPTY_APPLICATION = 32L << 20;

	/** The rest is for requests, the garbage collector, and work that was accepted. */
	private static final double SHARE = 0.6;

	private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	/** What remains of the share if snapshots have to stay in the heap. */
	private static final double WITHOUT_FILES = 0.45;

	/** The part of their room that the states and a copy may take for a moment. */
	private static final double WITH_COPY = 1.25;

	private static final double NEARLY_FULL = 0.7;

	/** The log warns again only after the usage has fallen below this. */
	private static final double CALM = 0.6;

	/** Data is small if the room could hold it so many times. */
	private static final int SMALL = 25;

	private final Map<String, Long> sizes = new ConcurrentHashMap<>();

	private final AtomicLong used = new AtomicLong();

	private final AtomicBoolean warnedNearlyFull = new AtomicBoolean();

	private final AtomicBoolean warnedFull = new AtomicBoolean();

	private final AtomicBoolean warnedOfHeap = new AtomicBoolean();

	private final long heap;

	private final ApplicationHeap application = new ApplicationHeap();

	private volatile long lookedNanos = System.nanoTime();

	/** The other instances, by their names. */
	private volatile Map<String, RoomReport> others = Map.of();

	private volatile @Nullable Smallest smallest;

	/** Zero unless it was set. */
	private volatile long limit;

	public Room() {
		this(Runtime.getRuntime().maxMemory());
	}

	Room(long heap) {
		this.heap = heap;
	}

	/** Returns the room of a log's node. A log without a node has an empty one. */
	public static Room of(ReplicatedLog<?> log) {
		return (log instanceof Source source) ? source.room() : new Room();
	}

	/** Returns the default limit for a heap, in bytes. */
	public static long limitIn(long heap) {
		return (long) (SHARE * usableIn(heap));
	}

	/** Returns the bytes that an application without any data leaves of a heap. */
	public static long usableIn(long heap) {
		return Math.max(heap - EMPTY_APPLICATION, heap / 2);
	}

	/** Returns the heap whose default limit is so many bytes. */
	public static long heapFor(long bytes) {
		return EMPTY_APPLICATION + (long) (bytes / SHARE);
	}

	/** Returns the bytes that all states together may take. */
	public long limit() {
		Smallest other = this.smallest;
		return (other != null) ? Math.min(limitHere(), other.limit()) : limitHere();
	}

	/**
	 * Returns the limit regardless of other instances and of temporary files. No passing
	 * condition changes it, so it decides what is forgotten for good.
	 */
	public long steadyLimit() {
		return (this.limit > 0) ? this.limit : limitIn(this.heap);
	}

	private long limitHere() {
		return (this.limit > 0) ? this.limit : withFiles(limitIn(this.heap));
	}

	private static long withFiles(long bytes) {
		return TemporaryFiles.areFailing() ? (long) (WITHOUT_FILES * bytes) : bytes;
	}

	/**
	 * Returns whether a second copy of a state fits into this heap. A lower limit may
	 * have been set because the application needs the rest, which only matters for a
	 * large copy.
	 */
	public boolean fitsCopyOf(String log) {
		long most = limitIn(this.heap);
		long room = (size(log) > most / SMALL) ? Math.min(most, limitHere()) : most;
		return used() + size(log) <= WITH_COPY * room;
	}

	public void tick() {
		long now = System.nanoTime();
		if (now - this.lookedNanos >= LOOK_NANOS) {
			this.lookedNanos = now;
			review();
			warnOfHeap();
		}
	}

	/** Warns once if the heap is likely to run out before the limit is reached. */
	private void warnOfHeap() {
		if (!this.warnedOfHeap.get() && used() > small() && !isFull() && this.application.staysFull()
				&& !this.warnedOfHeap.getAndSet(true)) {
			logger.warn("The heap of {} stays nearly full, although the replicated states only take {} of the {} that"
					+ " they may have. Unless it is filled by a cache that gives way, a backlog can end in an"
					+ " OutOfMemoryError. Set 'omnipaxos.state.max-size' to what your own objects leave, or give the"
					+ " instance a larger heap", text(this.heap), text(used()), text(limit()));
		}
	}

	/** Returns what the other instances have to know. */
	public RoomReport report() {
		return new RoomReport(limitHere(), Set.copyOf(this.sizes.keySet()));
	}

	/** Takes the reports of the other running instances, by their names. */
	public void others(Map<String, RoomReport> reports) {
		this.others = reports;
		review();
	}

	public void limit(long bytes) {
		if (bytes < 1) {
			throw new IllegalArgumentException("The size of the states must be positive, not " + bytes);
		}
		this.limit = bytes;
	}

	/** Returns the bytes that all states take. */
	public long used() {
		return this.used.get();
	}

	/** Returns the bytes that the state of a log takes. */
	public long size(String log) {
		return this.sizes.getOrDefault(log, 0L);
	}

	/** Returns the bytes that the other states leave to that of a log. */
	public long roomOf(String log) {
		return Math.max(0, limit() - used() + size(log));
	}

	public boolean isNearlyFull() {
		return used() >= NEARLY_FULL * limit();
	}

	public boolean isFull() {
		return used() >= limit();
	}

	/**
	 * Returns whether data of a size has to stop growing. Small data may always grow, so
	 * that an operator can log in although a backlog has filled the room.
	 */
	public boolean refuses(long bytes) {
		return isFull() && bytes > small();
	}

	/** Returns the bytes up to which data may always grow. */
	public long small() {
		return limit() / SMALL;
	}

	/** Returns whether the room is nearly full, and a state has a notable part in it. */
	public boolean isFilledBy(String log) {
		return isNearlyFull() && 2 * size(log) * this.sizes.size() >= used();
	}

	/** Takes the present size of a state, and warns if little room is left. */
	public void measured(String log, long bytes) {
		Long before = this.sizes.put(log, bytes);
		this.used.addAndGet(bytes - ((before != null) ? before : 0));
		warn();
	}

	/** Stops counting a state that this instance could not load. */
	public void dropped(String log) {
		Long before = this.sizes.remove(log);
		this.used.addAndGet((before != null) ? -before : 0);
	}

	private void review() {
		Smallest least = null;
		for (Map.Entry<String, RoomReport> other : this.others.entrySet()) {
			Set<String> states = other.getValue().states();
			// States that it lacks take none of its room. If it has little of the data,
			// its
			// limit says nothing about the room for more.
			long shared = states.stream().mapToLong(this::size).sum();
			long allowed = other.getValue().limit() + Math.max(0, used() - shared);
			if (2 * shared > Math.min(used(), other.getValue().limit()) && (least == null || allowed < least.limit())) {
				least = new Smallest(other.getKey(), allowed);
			}
		}
		this.smallest = least;
		warn();
	}

	private void warn() {
		if (used() < CALM * limit()) {
			this.warnedNearlyFull.set(false);
			this.warnedFull.set(false);
		}
		else if (isNearlyFull() && !(isFull() ? this.warnedFull : this.warnedNearlyFull).getAndSet(true)) {
			logger.warn("{}", describe());
		}
	}

	/** Says what takes the room, and how to get more. */
	public String describe() {
		String largest = this.sizes.entrySet()
			.stream()
			.sorted(Map.Entry.<String, Long>comparingByValue().reversed())
			.limit(3)
			.map((state) -> state.getKey() + " " + text(state.getValue()))
			.collect(Collectors.joining(", "));
		return "The replicated states take %s%% of the %s that they may have in the heap (%s). Remove data, or %s"
			.formatted(used() * 100 / limit(), text(limit()), largest, remedy());
	}

	private String remedy() {
		Smallest other = this.smallest;
		// Equal instances differ a little.
		if (other != null && other.limit() < 0.9 * limitHere()) {
			return "give instance %s a larger heap or 'omnipaxos.state.max-size': it has the least room"
				.formatted(other.name());
		}
		if (this.limit > 0) {
			return "raise 'omnipaxos.state.max-size' on every instance, together with its heap";
		}
		return "give every instance a larger heap";
	}

	/** Returns a number of bytes as people read it. */
	public static String text(long bytes) {
		return (bytes >= 10 << 20) ? (bytes >> 20) + " MB" : (bytes >> 10) + " kB";
	}

	/** The other instance with the least room, and the limit that follows from it. */
	private record Smallest(String name, long limit) {
	}

	/** A log that knows the room of its node. */
	public interface Source {

		Room room();

	}

}
