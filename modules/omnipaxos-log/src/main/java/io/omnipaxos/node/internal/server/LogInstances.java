package io.omnipaxos.node.internal.server;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.internal.shared.EntryLimit;
import io.omnipaxos.core.model.NodeId;

/**
 * The running instances that have a log in a shared storage. They are no peers: they have
 * no connection to each other, and know only what they have written into the storage, up
 * to a few seconds ago. Thread-safe.
 */
public final class LogInstances {

	/** Why operations on members and leaders are refused. */
	public static final String NO_VOTES = "The logs are in the application's database, so instances have no votes, and"
			+ " the oldest one leads. Start or stop instances instead";

	private final Set<String> effects = ConcurrentHashMap.newKeySet();

	private volatile @Nullable View view;

	private volatile LongSupplier lengthAtStart = () -> -1;

	private volatile BooleanSupplier stopped = () -> false;

	private volatile EntryLimit entryLimit = EntryLimit.NONE;

	/** Returns whether the log is in a shared storage, and the node has started. */
	public boolean isShared() {
		return this.view != null;
	}

	/** Returns the instances including this one, the oldest first. */
	public List<Member> all() {
		View now = this.view;
		return (now != null) ? now.members() : List.of();
	}

	public List<Member> others() {
		return all().stream().filter((member) -> !member.self()).toList();
	}

	/**
	 * Returns the instance that does what one has to do for all, unless this instance has
	 * lost contact: the oldest one whose state has not stopped, or the oldest if all
	 * have. For a moment, two instances may both name themselves.
	 */
	public Optional<Member> leader() {
		View now = this.view;
		if (now == null || System.nanoTime() - now.validUntil() >= 0) {
			return Optional.empty();
		}
		return now.members()
			.stream()
			.filter((member) -> !member.stopped())
			.findFirst()
			.or(() -> now.members().stream().findFirst());
	}

	public boolean leads() {
		return leader().filter(Member::self).isPresent();
	}

	/**
	 * Returns the length of the log when this instance first read it to its end, or -1
	 * before. No entry of this instance is among these.
	 */
	public long lengthAtStart() {
		return this.lengthAtStart.getAsLong();
	}

	public void takeLengthAtStartFrom(LongSupplier source) {
		this.lengthAtStart = source;
	}

	/** Leaves the leadership to other instances while a condition holds. */
	public void regardAsStoppedWhile(BooleanSupplier condition) {
		this.stopped = condition;
	}

	/** Returns whether the state of this instance does not apply the log. */
	public boolean isStopped() {
		return this.stopped.getAsBoolean();
	}

	/** Returns the limit of the shared storage, as far as it is known. */
	public EntryLimit entryLimit() {
		return this.entryLimit;
	}

	public void setEntryLimit(EntryLimit limit) {
		this.entryLimit = limit;
	}

	/** Tells the other instances that this one has an effect. */
	public void addEffect(String effect) {
		this.effects.add(effect);
	}

	/** Returns the effects of this instance. */
	public Set<String> effects() {
		return Set.copyOf(this.effects);
	}

	/**
	 * Replaces the instances.
	 * @param validUntil value of {@link System#nanoTime()} after which the others may
	 * regard this instance as stopped
	 */
	public void update(List<Member> members, long validUntil) {
		this.view = new View(List.copyOf(members), validUntil);
	}

	/**
	 * An instance that has the log.
	 *
	 * @param id its node ID
	 * @param name its name for operators
	 * @param self whether it is this instance
	 * @param started when it has started
	 * @param index length of its log at its last report
	 * @param stopped whether its state did not apply the log at its last report
	 * @param effects names of its effects
	 */
	public record Member(NodeId id, String name, boolean self, Instant started, long index, boolean stopped,
			Set<String> effects) {
	}

	private record View(List<Member> members, long validUntil) {
	}

}
