package io.omnipaxos.core.model;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The identity of a log and the configurations that its decided prefix has gone through.
 * This has to be known even after the entries were compacted.
 *
 * @param log identity of the log, the same on every node and different from all other
 * logs; zero if nothing is decided, or if it is not known
 * @param latest membership in the last stop-sign, or {@code null} if there was none, or
 * it is not known
 * @param since index after this stop-sign, zero if there was none
 * @param former previous configurations of the log, in their order; if there are many,
 * only the first and the last ones. Earlier releases left out most of those that ended
 * with a restart
 */
public record Lineage(long log, @Nullable Membership latest, long since, List<Former> former) {

	/**
	 * Lineage of an empty log, and of a log compacted by a version that had no lineages.
	 */
	public static final Lineage UNKNOWN = new Lineage(0, null, 0);

	/** The lineage is written with every entry, so its size has to be limited. */
	static final int MOST_FORMER = 32;

	/** Identity that a node reports for a log that has entries and no identity yet. */
	public static final long UNNAMED = 1;

	public Lineage {
		former = List.copyOf(former);
	}

	/** Creates the lineage of a log whose previous configurations are not known. */
	public Lineage(long log, @Nullable Membership latest, long since) {
		this(log, latest, since, List.of());
	}

	/** Returns this lineage with an identity. */
	public Lineage withLog(long identity) {
		return new Lineage(identity, this.latest, this.since, this.former);
	}

	/**
	 * Returns the lineage after a stop-sign is decided. A stop-sign that names the
	 * present configuration changes nothing.
	 * @param stopSign decided stop-sign
	 * @param index index of the stop-sign
	 * @param first configuration of the log before any stop-sign
	 * @param promise ballot that the node has promised there
	 */
	public Lineage with(Entry.StopSign stopSign, long index, ClusterConfig first, Ballot promise) {
		int next = stopSign.next().configurationId();
		if (hasReached(next)) {
			return isBeginning(next) ? new Lineage(this.log, this.latest, index + 1) : this;
		}
		Membership left = (this.latest != null) ? this.latest : new Membership(first, Map.of());
		List<Former> all = new ArrayList<>(this.former);
		if (left.configuration().configurationId() < next) {
			all.add(new Former(new Membership(left.configuration(), left.storages(), Map.of(), left.goesOn()),
					this.since, index + 1, promise));
		}
		if (all.size() > MOST_FORMER) {
			all.remove(1);
		}
		return new Lineage(this.log, stopSign.membership(), index + 1, all);
	}

	/**
	 * Whether a node came to this configuration with an empty log, and did not know yet
	 * in which one the log was created.
	 */
	private boolean isBeginning(int configurationId) {
		return this.latest != null && this.latest.configuration().configurationId() == configurationId
				&& this.since == 0 && this.former.isEmpty();
	}

	/**
	 * Returns the lineage after the log has advanced to the point at which {@code later}
	 * was taken. {@code later} may be less complete.
	 */
	public Lineage with(Lineage later) {
		Lineage last = (later.latest != null) ? later : this;
		return new Lineage((later.log != 0) ? later.log : this.log, last.latest, last.since, last.former);
	}

	/** Returns the lineage of the prefix below an index. */
	public Lineage below(long index) {
		if (this.since <= index) {
			return this;
		}
		Former there = formerAt(index);
		return (there == null || there.since() == 0) ? new Lineage(this.log, null, 0)
				: new Lineage(this.log, there.membership(), there.since(),
						this.former.stream().filter((one) -> one.end() <= there.since()).toList());
	}

	/**
	 * Returns the previous configuration that a log of this length is in, or {@code null}
	 * if that is the latest one, or not known. If that configuration was forgotten,
	 * returns the next known one with a promise that lets no node vote there, as a voter
	 * would have to know everything that was decided before.
	 */
	public @Nullable Former formerAt(long index) {
		if (this.former.isEmpty() || index < this.former.get(0).since()) {
			return null;
		}
		for (Former candidate : this.former) {
			if (index < candidate.end()) {
				return (candidate.since() <= index) ? candidate : new Former(candidate.membership(), index,
						candidate.end(), Ballot.beginning(candidate.configurationId() + 1));
			}
		}
		return null;
	}

	/**
	 * Returns the previous configuration with an id, or {@code null} if there is none. If
	 * it was forgotten or never known here, the result only says by which index it had
	 * ended, with a promise that lets no node vote there. If the log began later, returns
	 * its first configuration: a node may have waited for it in an earlier one.
	 */
	public @Nullable Former former(int configurationId) {
		for (Former candidate : this.former) {
			if (candidate.configurationId() >= configurationId) {
				boolean known = candidate.configurationId() == configurationId || candidate.since() == 0;
				return known ? candidate : before(candidate.membership(), candidate.since(), configurationId);
			}
		}
		return (this.latest != null) ? before(this.latest, this.since, configurationId) : null;
	}

	/**
	 * Returns by which index a configuration had ended if a later one began there. A node
	 * stops at the first end that requires a restart, so there must not be several.
	 */
	private static @Nullable Former before(Membership later, long since, int configurationId) {
		int next = later.configuration().configurationId();
		boolean ended = since > 0 && next > configurationId && (later.goesOn() || next == configurationId + 1);
		return ended ? new Former(later, 0, since, Ballot.beginning(next)) : null;
	}

	/** Returns whether a node in a previous configuration gets here without a restart. */
	public boolean isReachedFrom(int configurationId) {
		Stream<Membership> next = this.former.stream().filter((one) -> one.since() > 0).map(Former::membership);
		return Stream.concat(next, Stream.ofNullable(this.latest))
			.allMatch((one) -> one.goesOn() || one.configuration().configurationId() <= configurationId);
	}

	/** Returns this lineage without what only entries below an index need. */
	public Lineage compacted(long index) {
		boolean settled = this.former.stream()
			.allMatch((one) -> one.end() > index || one.membership().storages().isEmpty());
		return settled ? this : new Lineage(this.log, this.latest, this.since,
				this.former.stream().map((one) -> (one.end() > index) ? one : one.reduced()).toList());
	}

	/** Returns whether the log is known to have reached a configuration. */
	public boolean hasReached(int configurationId) {
		return this.latest != null && this.latest.configuration().configurationId() >= configurationId;
	}

	/**
	 * Returns whether a configuration is the latest one, and the log has reached it
	 * without a restart.
	 */
	public boolean isLatest(ClusterConfig configuration) {
		return this.latest != null && this.latest.goesOn() && this.latest.configuration().isSameAs(configuration);
	}

	/**
	 * Returns the last configuration that nodes reached without a restart, or
	 * {@code null} if there was none. The log may have ended in it.
	 */
	public @Nullable ClusterConfig reachedByItself() {
		if (this.latest != null && this.latest.goesOn()) {
			return this.latest.configuration();
		}
		Membership left = this.former.isEmpty() ? null : this.former.get(this.former.size() - 1).membership();
		return (left != null && left.goesOn()) ? left.configuration() : null;
	}

	/**
	 * Returns whether the log has left a configuration, and nodes there can move to a
	 * later one without a restart, or at least learn that it has ended.
	 */
	public boolean hasLeft(int configurationId) {
		return former(configurationId) != null;
	}

	/**
	 * Returns whether there are only stop-signs in a range of indexes, as far as they are
	 * remembered.
	 */
	public boolean hasOnlyStopSigns(long from, long to) {
		Set<Long> ends = this.former.stream().map(Former::end).collect(Collectors.toSet());
		ends.add(this.since);
		return LongStream.range(from, to).allMatch((index) -> ends.contains(index + 1));
	}

	/**
	 * Returns whether the identities that two nodes report exclude that they hold the
	 * same log.
	 */
	public static boolean differ(long one, long other) {
		return isIdentity(one) && isIdentity(other) && one != other;
	}

	/** Returns whether a reported number is the identity of a log. */
	public static boolean isIdentity(long log) {
		return log != 0 && log != UNNAMED;
	}

	/**
	 * Returns the identity of a log, calculated from its first entry. It is unique
	 * because an entry is proposed in one log only, and its proposal id contains the time
	 * at which the sessions of its node began.
	 */
	public static long identityOf(Entry first) {
		MessageDigest digest = sha256();
		digest.update(bytesOf(first.id()));
		if (first instanceof Entry.Command command) {
			digest.update(command.payload().array());
		}
		return identityOf(digest);
	}

	/**
	 * Returns an identity, calculated from the last proposals, for a log whose first
	 * entry was compacted on all nodes.
	 */
	public static long identityOf(SessionTable sessions) {
		MessageDigest digest = sha256();
		sessions.last().forEach((id) -> digest.update(bytesOf(id)));
		return identityOf(digest);
	}

	private static byte[] bytesOf(ProposalId id) {
		return ByteBuffer.allocate(3 * Long.BYTES)
			.putLong(id.pid().value())
			.putLong(id.session())
			.putLong(id.seq())
			.array();
	}

	private static long identityOf(MessageDigest digest) {
		long identity = ByteBuffer.wrap(digest.digest()).getLong();
		return isIdentity(identity) ? identity : ~identity;
	}

	private static MessageDigest sha256() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has SHA-256", ex);
		}
	}

}
