package io.omnipaxos.node.internal.shared;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.heap.RoomReport;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.support.internal.shared.Attendance;
import io.omnipaxos.support.internal.shared.Instance;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes this instance into the table of instances, and tells the logs who else is there.
 * Nothing that is confirmed depends on it. For the thread of the {@link Upkeep}, unless
 * noted otherwise.
 */
final class Roster {

	private static final Logger logger = LoggerFactory.getLogger(Roster.class);

	/** The instance has stopped because of a lost history, which the value describes. */
	private static final String LOST = "lost";

	/** Its value is the number of the instance's {@link Release}. */
	private static final String RELEASE = "release";

	/** The instance receives announcements, and sends its own to others that do. */
	private static final String LISTENS = "listens";

	/** Its value is the instance's {@link RoomReport}. */
	private static final String ROOM = "room";

	private static final long KEEP_MILLIS = TimeUnit.MINUTES.toMillis(1);

	/** A restart must not hide a loss, so its row stays until an operator has seen it. */
	private static final long KEEP_LOST_MILLIS = TimeUnit.DAYS.toMillis(1);

	private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private final NodeId self;

	private final String name;

	private final Map<String, Instances> logs;

	private volatile List<Instance> instances = List.of();

	private volatile @Nullable Reading clock;

	private volatile Absences absences = Absences.NONE;

	private volatile int size = 1;

	private volatile boolean anotherListens;

	private volatile boolean allListen;

	/** The {@link System#nanoTime()} at which the lease of this instance ends. */
	private long validUntil;

	Roster(NodeId self, String name, Map<String, Instances> logs) {
		this.self = self;
		this.name = name;
		this.logs = logs;
	}

	NodeId self() {
		return this.self;
	}

	/** Makes this instance lead no log, until its next renewal. */
	void withdraw() {
		this.logs.values().forEach((log) -> log.update(List.of(), System.nanoTime()));
	}

	void renew(SharedStorage storage, boolean listens) {
		if (this.instances.isEmpty()) {
			checkReleases(storage);
		}
		long leaseEnd = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Instance.LEASE_MILLIS);
		storage.renew(this.self, this.name, facts(listens));
		List<Instance> found = storage.instances();
		found.stream().findFirst().ifPresent((any) -> this.clock = new Reading(any.now(), System.nanoTime()));
		report(this.instances, found);
		this.instances = found;
		this.validUntil = leaseEnd;
		this.size = 1 + (int) others().count();
		this.anotherListens = others().anyMatch((other) -> other.facts().containsKey(LISTENS));
		this.allListen = listens && others().allMatch((other) -> other.facts().containsKey(LISTENS));
		tellLogs();
		found.stream()
			.filter((one) -> one.now() - one.renewed() > (hasLost(one) ? KEEP_LOST_MILLIS : KEEP_MILLIS))
			.forEach((gone) -> storage.remove(gone.id()));
	}

	/**
	 * Looks for instances that have ended, and returns whether it found a further one.
	 */
	boolean check(Attendance attendance) {
		Absences before = this.absences;
		this.absences = before.next(attendance.absent(others().map(Instance::id).toList()), time().orElse(0));
		List<Instance> ended = others().filter((other) -> this.absences.hasEnded(other) && !before.hasEnded(other))
			.toList();
		ended.forEach((other) -> logger.info("Instance {} has no connection to the database any more",
				ForeignText.of(other.name())));
		tellLogs();
		return !ended.isEmpty();
	}

	/**
	 * Returns whether an instance is absent that may only be replacing its connections.
	 */
	boolean isInDoubt() {
		return this.absences.areUndecided();
	}

	private Stream<Instance> others() {
		return this.instances.stream().filter((one) -> one.isRunning() && !one.id().equals(this.self));
	}

	private void tellLogs() {
		List<Instance> living = this.instances.stream().filter((one) -> !this.absences.hasEnded(one)).toList();
		this.logs.values().forEach((log) -> log.update(living, this.validUntil));
		Map<String, RoomReport> reports = new HashMap<>();
		others().filter((other) -> !this.absences.hasEnded(other) && other.facts().containsKey(ROOM))
			.forEach((other) -> reports.merge(ForeignText.of(other.name()),
					RoomReport.of(other.facts().getOrDefault(ROOM, "")),
					(one, namesake) -> (one.limit() < namesake.limit()) ? one : namesake));
		room().ifPresent((room) -> room.others(reports));
	}

	/** Returns what this instance knows about the format level. For any thread. */
	FormatLevel formatLevel() {
		return this.logs.values().stream().findFirst().map(Instances::formatLevel).orElseGet(FormatLevel::new);
	}

	private Optional<Room> room() {
		return this.logs.values().stream().findFirst().map(Instances::room);
	}

	/** Returns whether another instance was running at the last renewal. */
	boolean knows(NodeId instance) {
		return others().anyMatch((other) -> other.id().equals(instance));
	}

	/**
	 * Returns whether an instance has ended, although its lease has not. For any thread.
	 */
	boolean hasEnded(NodeId instance) {
		return others().anyMatch((other) -> other.id().equals(instance) && this.absences.hasEnded(other));
	}

	/** Returns whether others may wait for one of a log's entries. For any thread. */
	boolean awaits(String log, List<Entry> entries) {
		Instances others = this.logs.get(log);
		return others != null && others.await(entries);
	}

	/** Returns how many instances were running at the last renewal. For any thread. */
	int size() {
		return this.size;
	}

	/** Returns whether this instance has to announce its writes. For any thread. */
	boolean anotherListens() {
		return this.anotherListens;
	}

	/** Returns whether all writes are announced to this instance. For any thread. */
	boolean allListen() {
		return this.allListen;
	}

	/**
	 * The instance that comes later gives way, so that the running ones keep serving. One
	 * that was just killed still has its lease, so only a renewal shows that it runs.
	 */
	private static void checkReleases(SharedStorage storage) {
		Map<NodeId, Long> renewals = new HashMap<>();
		for (List<Instance> distant = distant(storage); !distant.isEmpty(); distant = distant(storage)) {
			for (Instance other : distant) {
				long first = renewals.computeIfAbsent(other.id(), (id) -> other.renewed());
				if (other.renewed() != first || Thread.currentThread().isInterrupted()) {
					throw new IllegalStateException(objectionTo(other) + ". " + Release.REMEDY);
				}
			}
			LockSupport.parkNanos(RECHECK_NANOS);
		}
	}

	private static List<Instance> distant(SharedStorage storage) {
		return storage.instances().stream().filter((one) -> one.isRunning() && objectionTo(one) != null).toList();
	}

	private static @Nullable String objectionTo(Instance other) {
		return Release.objectionTo("Instance " + ForeignText.of(other.name()), releaseOf(other));
	}

	private static int releaseOf(Instance instance) {
		return Integer.parseInt(instance.facts().getOrDefault(RELEASE, "0"));
	}

	/** Returns the lowest release of the running instances. For any thread. */
	int lowestRelease() {
		return this.instances.stream()
			.filter(Instance::isRunning)
			.mapToInt(Roster::releaseOf)
			.min()
			.orElse(Release.PREVIOUS);
	}

	private Map<String, String> facts(boolean listens) {
		Map<String, String> facts = new TreeMap<>(Map.of(RELEASE, Integer.toString(Release.CURRENT)));
		this.logs.values().forEach((log) -> log.describe(facts));
		room().ifPresent((room) -> facts.put(ROOM, room.report().text()));
		if (listens) {
			facts.put(LISTENS, "");
		}
		return facts;
	}

	private static void report(List<Instance> before, List<Instance> now) {
		if (!running(before).equals(running(now))) {
			logger.info("These instances use the logs in the database, the oldest first: {}", running(now));
		}
		losses(now).stream()
			.filter((loss) -> !losses(before).contains(loss))
			.forEach((loss) -> logger.warn("{}", loss));
	}

	private static List<String> running(List<Instance> instances) {
		return instances.stream()
			.filter((one) -> one.isRunning() && !hasLost(one))
			.map((one) -> ForeignText.of(one.name()))
			.toList();
	}

	private static boolean hasLost(Instance instance) {
		return instance.facts().containsKey(LOST);
	}

	private static List<String> losses(List<Instance> instances) {
		return instances.stream()
			.filter(Roster::hasLost)
			.map((one) -> "The database has lost writes. Instance %s found that at %s, and stopped: %s".formatted(
					ForeignText.of(one.name()), Instant.ofEpochMilli(one.renewed()),
					ForeignText.of(one.facts().getOrDefault(LOST, ""))))
			.toList();
	}

	/** Returns the losses that instances have found in the last day. For any thread. */
	List<String> losses() {
		return losses(this.instances);
	}

	/** Returns the names of the instances. For any thread. */
	Map<NodeId, String> names() {
		Map<NodeId, String> names = new TreeMap<>(Map.of(this.self, this.name));
		this.instances.forEach((one) -> names.put(one.id(), one.name()));
		return names;
	}

	/** Returns the milliseconds of the storage's clock, once known. For any thread. */
	OptionalLong time() {
		Reading last = this.clock;
		return (last != null)
				? OptionalLong.of(last.millis() + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - last.at()))
				: OptionalLong.empty();
	}

	/**
	 * Removes this instance, so that the next one leads without waiting for its lease.
	 */
	void leave(SharedStorage storage) {
		withdraw();
		storage.remove(this.self);
	}

	/** Leaves a report for the other instances, and for those that start later. */
	void leave(SharedStorage storage, HistoryLostException loss) {
		withdraw();
		storage.renew(this.self, this.name, Map.of(LOST, loss.summary(), RELEASE, Integer.toString(Release.CURRENT)));
	}

	/** A time of the storage, and the value of {@link System#nanoTime()} at it. */
	private record Reading(long millis, long at) {
	}

}
