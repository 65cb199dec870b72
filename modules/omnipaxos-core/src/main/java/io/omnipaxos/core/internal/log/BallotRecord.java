package io.omnipaxos.core.internal.log;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.storage.StorageOp.StartSession;
import io.omnipaxos.core.storage.StoredState;

/**
 * The ballots that this log has promised and accepted in its configuration.
 * {@code acceptedRound <= promise}, and neither ever decreases.
 * <p>
 * Promises of an earlier configuration are not binding here. The storage names the
 * earlier configuration until the log enters this one, and may be reopened in it until
 * then. A log that continues without a restart enters the next configuration at once. A
 * promise that it received together with decided entries then stays in force.
 */
public final class BallotRecord {

	private final PendingWrites writes;

	private ClusterConfig configuration;

	/**
	 * Configuration in the storage. After the log has continued without a restart, this
	 * is the one that the node was started with; the lineage says which one the log has
	 * reached.
	 */
	private ClusterConfig recorded;

	private boolean entered;

	private long session;

	/** Highest ballot that this node obeys, or {@link Ballot#NONE}. */
	private Ballot promise;

	/**
	 * Ballot of the leader whose log this node has adopted. {@link Ballot#NONE} if this
	 * log has had no leader, or may lack something that earlier configurations decided.
	 */
	private Ballot acceptedRound;

	/**
	 * Whether the log was empty at the start, so that no entry shows which leader it
	 * followed. The storage may be left over from a test in which nothing was written.
	 */
	private boolean foundEmpty;

	BallotRecord(StoredState stored, ClusterConfig configuration, PendingWrites writes) {
		this.writes = writes;
		this.configuration = configuration;
		ClusterConfig last = ConfigurationCheck.tookPart(stored) ? stored.configuration() : null;
		ClusterConfig before = (last != null) ? last : configuration;
		boolean another = before.configurationId() != configuration.configurationId();
		// The storage was used with other nodes, and is empty.
		boolean corrected = !another && !before.isSameAs(configuration) && stored.acceptedIndex() == 0;
		this.promise = corrected ? Ballot.NONE : own(stored.promise());
		this.acceptedRound = corrected ? Ballot.NONE : adopted(stored.acceptedRound());
		if (corrected) {
			writes.promise(Ballot.NONE);
			writes.acceptedRound(Ballot.NONE);
		}
		this.foundEmpty = stored.acceptedIndex() == 0 && this.acceptedRound.configurationId() == 1;
		this.recorded = another ? before : configuration;
		this.entered = !another || configuration.equals(stored.lineage().reachedByItself());
	}

	/**
	 * Returns a stored promise if it is binding in this configuration. Promises of
	 * earlier configurations are not, nor is the initial ballot of this one. By promising
	 * a ballot of a later configuration, a node gives up its vote in this one.
	 */
	private Ballot own(Ballot promised) {
		return promised.isHigherThan(beginning()) ? promised : Ballot.NONE;
	}

	private Ballot adopted(Ballot round) {
		return (round.configurationId() >= this.configuration.configurationId()) ? round : Ballot.NONE;
	}

	/** Handles that the log continues in the next configuration without a restart. */
	void goOnIn(ClusterConfig next) {
		this.configuration = next;
		this.promise = own(this.promise);
		this.acceptedRound = Ballot.NONE;
		this.entered = true;
	}

	ClusterConfig configuration() {
		return this.configuration;
	}

	Ballot promise() {
		return this.promise;
	}

	Ballot acceptedRound() {
		return this.acceptedRound;
	}

	/** Returns the session of this node. */
	public long session() {
		return this.session;
	}

	/** Starts a session and returns it. */
	public long startSession(long next) {
		this.session = next;
		this.writes.add(new StartSession(next, this.recorded));
		return next;
	}

	void promise(Ballot ballot) {
		Invariant.check(ballot.isHigherThan(this.promise), "%s is promised and %s is not higher", this.promise, ballot);
		this.promise = ballot;
		this.writes.promise(ballot);
		enter();
		if (this.acceptedRound.equals(beginning())) {
			this.writes.acceptedRound(this.acceptedRound);
		}
	}

	/**
	 * Whether this node has given up its vote in this configuration, by a promise in a
	 * later one.
	 */
	public boolean isLeft() {
		return this.promise.configurationId() > this.configuration.configurationId();
	}

	/**
	 * Whether this log has entered its configuration, and can't return to an earlier one.
	 */
	public boolean hasEntered() {
		return this.entered;
	}

	/**
	 * Stores this configuration. Once a node has promised something here, or has learned
	 * what was decided here, it can't return to an earlier configuration.
	 */
	public void enter() {
		if (!hasEntered()) {
			this.entered = true;
			this.recorded = this.configuration;
			startSession(this.session);
		}
	}

	/**
	 * Returns the round to compare with other logs while this one is empty: an empty log
	 * must not replace what another leader has achieved.
	 */
	Ballot roundOfEmptyLog() {
		return this.foundEmpty ? Ballot.NONE : this.acceptedRound;
	}

	/** Handles that the empty log receives its first decided entries. */
	void begins() {
		if (this.foundEmpty) {
			this.foundEmpty = false;
			this.acceptedRound = Ballot.NONE;
			this.writes.acceptedRound(this.acceptedRound);
		}
	}

	void acceptRound(Ballot ballot) {
		Invariant.check(ballot.equals(this.promise), "Only the promised %s can be accepted, not %s", this.promise,
				ballot);
		this.foundEmpty = false;
		this.acceptedRound = ballot;
		this.writes.acceptedRound(ballot);
	}

	/**
	 * Handles a longer decided prefix. If it contains the stop-sign that started this
	 * configuration, the log counts as adopted from an initial leader, whose ballot is
	 * below all others.
	 */
	void decided(Lineage lineage) {
		Membership latest = lineage.latest();
		boolean reached = latest != null
				&& (isEarlier(latest.configuration()) || latest.configuration().isSameAs(this.configuration));
		if (reached && this.acceptedRound.equals(Ballot.NONE)) {
			begin();
		}
	}

	/**
	 * The round is written together with a promise, as this node has not taken part
	 * before that.
	 */
	private void begin() {
		this.acceptedRound = beginning();
		if (!this.promise.equals(Ballot.NONE)) {
			this.writes.acceptedRound(this.acceptedRound);
		}
	}

	private Ballot beginning() {
		return Ballot.beginning(this.configuration.configurationId());
	}

	/** Whether this configuration precedes another. */
	boolean isEarlier(ClusterConfig other) {
		return this.configuration.configurationId() < other.configurationId();
	}

}
