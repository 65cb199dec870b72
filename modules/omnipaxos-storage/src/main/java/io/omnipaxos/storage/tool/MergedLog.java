package io.omnipaxos.storage.tool;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.support.internal.copy.Forks;
import io.omnipaxos.support.internal.copy.LogSink;

/**
 * One log, as a new leader would adopt it from several storages: the longest decided
 * prefix, followed by the rest of the copy with the highest ballot and the most entries.
 * If the storages are a majority of the voters, it has every entry that was confirmed.
 */
final class MergedLog implements LogSource {

	private static final Comparator<Copy> BY_BALLOT = Comparator.comparing((Copy copy) -> copy.state().acceptedRound())
		.thenComparingLong((copy) -> copy.state().acceptedIndex());

	private final String name;

	private final List<Survivor> survivors;

	private final List<Copy> copies = new ArrayList<>();

	private final Copy prefix;

	private final Copy rest;

	/**
	 * Whether the copy with the highest ballot has further entries that don't fit the
	 * prefix.
	 */
	private final boolean contradicted;

	/**
	 * Compares the copies of a log, of which there is at least one.
	 * @throws StorageException if they have decided different entries
	 */
	MergedLog(String name, List<Survivor> survivors) {
		this.name = name;
		this.survivors = survivors;
		for (Survivor survivor : survivors) {
			Storage log = survivor.logs().storages().get(name);
			if (log != null) {
				this.copies.add(new Copy(survivor.place(), log, log.load()));
			}
		}
		this.prefix = Collections.max(this.copies, Comparator.comparingLong(Copy::decided).thenComparing(BY_BALLOT));
		this.copies.forEach(this::checkHistory);
		Copy latest = Collections.max(this.copies, BY_BALLOT);
		boolean longer = latest.state().acceptedIndex() > this.prefix.decided();
		this.contradicted = longer && !agrees(latest);
		this.rest = this.contradicted ? this.prefix : latest;
	}

	private void checkHistory(Copy copy) {
		StoredState longest = this.prefix.state();
		if (Lineage.differ(copy.state().lineage().log(), longest.lineage().log())
				|| !longest.decidedSessions().mayFollow(copy.state().decidedSessions())
				|| Forks.hasPassed(copy.state(), longest) || !sharesEntries(copy, 0, copy.decided())) {
			throw new StorageException(
					("%s and %s have different histories of log %s, which can't be merged. One of them may"
							+ " be from before a restore or a recovery. Leave that one out. Nothing was changed")
						.formatted(this.prefix.place(), copy.place(), this.name),
					null);
		}
	}

	/** The proposals also show a difference in entries that the prefix has compacted. */
	private boolean agrees(Copy copy) {
		long end = this.prefix.decided();
		SessionTable sessions = copy.state().decidedSessions();
		for (Entry entry : LogCheck.entries(copy.log(), copy.decided(), end)) {
			sessions = sessions.with(entry.id());
		}
		return sessions.equals(this.prefix.state().decidedSessions()) && sharesEntries(copy, copy.decided(), end);
	}

	/** Compares a range of entries with the prefix, as far as both have kept it. */
	private boolean sharesEntries(Copy copy, long from, long to) {
		long next = Math.max(from, Math.max(copy.state().compactedIndex(), this.prefix.state().compactedIndex()));
		while (next < to && !copy.equals(this.prefix)) {
			List<Entry> piece = LogCheck.piece(copy.log(), next, to);
			if (!idsOf(piece).equals(idsOf(LogCheck.entries(this.prefix.log(), next, next + piece.size())))) {
				return false;
			}
			next += piece.size();
		}
		return true;
	}

	private static List<ProposalId> idsOf(List<Entry> entries) {
		return entries.stream().map(Entry::id).toList();
	}

	String name() {
		return this.name;
	}

	/**
	 * Returns a state that any of the nodes can continue, with the highest session and
	 * promise.
	 */
	StoredState state() {
		StoredState decided = this.prefix.state();
		long session = Stream
			.concat(this.copies.stream().map((copy) -> copy.state().session()),
					decided.decidedSessions().last().stream().map(ProposalId::session))
			.reduce(0L, Math::max);
		Ballot promise = this.copies.stream().map((copy) -> copy.state().promise()).reduce(Ballot.NONE, Ballot::max);
		return new StoredState((decided.configuration() != null) ? session : 0, promise,
				this.rest.state().acceptedRound(), length(), decided.decidedIndex(), decided.decidedSessions(),
				decided.compactedIndex(), decided.compactedSessions(), decided.snapshot(), decided.configuration(),
				decided.lineage());
	}

	private long length() {
		return Math.max(this.prefix.decided(), this.rest.state().acceptedIndex());
	}

	@Override
	public List<Entry> entries(long from, long to, long maxBytes) {
		return (from < this.prefix.decided())
				? this.prefix.log().entries(from, Math.min(to, this.prefix.decided()), maxBytes)
				: this.rest.log().entries(from, to, maxBytes);
	}

	@Override
	public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
		return this.prefix.log().snapshot(id, offset, maxBytes);
	}

	void writeTo(LogSink sink) {
		OpenLogs.write(this.name, this, state(), sink);
	}

	/**
	 * Returns the members that may have decided entries after the prefix: its last ones,
	 * and those of each later stop-sign, which may have been decided without these
	 * storages.
	 */
	List<Membership> memberships() {
		Stream<Membership> recorded = Stream.concat(Stream.of(this.prefix), this.copies.stream())
			.flatMap((copy) -> Stream.ofNullable(copy.state().configuration()))
			.map((one) -> new Membership(one, Map.of()));
		Optional<Membership> last = Optional.ofNullable(this.prefix.state().lineage().latest()).or(recorded::findFirst);
		List<Membership> all = new ArrayList<>(last.stream().toList());
		for (Entry entry : LogCheck.entries(this, this.prefix.decided(), length())) {
			if (entry instanceof Entry.StopSign next) {
				all.add(next.membership());
			}
		}
		return all;
	}

	/** Returns why confirmed entries may be missing, or nothing if none can be. */
	Optional<String> doubt() {
		for (Membership members : memberships()) {
			ClusterConfig voters = members.configuration();
			long present = this.survivors.stream().filter((one) -> one.hasVotedIn(members, this.survivors)).count();
			if (present < voters.prepareQuorum()) {
				return Optional.of(("these are only %s of the %s storages that are needed from %s,"
						+ " whose other nodes may have more entries")
					.formatted(present, voters.prepareQuorum(), voters));
			}
			if (waitsForBeginningOf(voters)) {
				return Optional.of("none of these storages knows what was decided before " + voters);
			}
		}
		return this.contradicted ? Optional.of("the latest entries don't continue the decided ones") : Optional.empty();
	}

	/**
	 * A new disk opens a log in the present configuration, before it has fetched the
	 * earlier ones.
	 */
	private boolean waitsForBeginningOf(ClusterConfig voters) {
		StoredState decided = this.prefix.state();
		return voters.configurationId() > 1 && voters.equals(decided.configuration()) && decided.lineage().since() == 0
				&& this.rest.state().acceptedRound().configurationId() < voters.configurationId();
	}

	/** Says what is kept, and what may be lost. */
	String describe() {
		long undecided = length() - this.prefix.decided();
		return "Log %s keeps %s decided entries from %s%s. %s"
			.formatted(this.name, this.prefix.decided(), this.prefix.place(),
					(undecided > 0) ? ", and %s more from %s that may have been confirmed".formatted(undecided,
							this.rest.place()) : "",
					doubt().map((reason) -> "Later writes may be lost: " + reason).orElse("Nothing is lost"));
	}

	private record Copy(Place place, Storage log, StoredState state) {

		long decided() {
			return this.state.decidedIndex();
		}

	}

}
