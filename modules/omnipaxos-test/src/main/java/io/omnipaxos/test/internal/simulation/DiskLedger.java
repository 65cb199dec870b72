package io.omnipaxos.test.internal.simulation;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.test.internal.rules.LogTail;

/**
 * Content of a node's disk, updated with each write. Only the entries that are not
 * durably decided are stored here; the others are in the {@link ChosenLog}.
 */
final class DiskLedger {

	private final NodeId pid;

	/** Configuration of the node. */
	private ClusterConfig cluster;

	private final ChosenLog chosen;

	private final StagedSnapshot staged = new StagedSnapshot();

	private final LogTail rest = new LogTail();

	private long session;

	private Ballot promise = Ballot.NONE;

	private Ballot acceptedRound = Ballot.NONE;

	private long decided;

	private long compacted;

	DiskLedger(NodeId pid, ClusterConfig cluster, ChosenLog chosen) {
		this.pid = pid;
		this.cluster = cluster;
		this.chosen = chosen;
	}

	NodeId pid() {
		return this.pid;
	}

	long session() {
		return this.session;
	}

	Ballot promise() {
		return this.promise;
	}

	/**
	 * Whether the node accepts nothing from a leader with a lower ballot. In its
	 * configuration, no ballot is below the beginning.
	 */
	boolean obeys(Ballot ballot) {
		return this.promise.compareTo(ballot) >= 0 || ballot.equals(Ballot.beginning(this.cluster.configurationId()));
	}

	Ballot acceptedRound() {
		return this.acceptedRound;
	}

	boolean isInStep() {
		return this.acceptedRound.equals(this.promise) && hasTakenPart();
	}

	/** Whether the node has promised or accepted anything in its configuration. */
	boolean hasTakenPart() {
		return this.promise.equals(Ballot.NONE) || this.promise.configurationId() == this.cluster.configurationId();
	}

	/**
	 * Returns whether this disk contains everything that another one has accepted in its
	 * ballot.
	 */
	boolean covers(DiskLedger other) {
		return isInStep() && (!other.isInStep() || accepted() >= other.accepted());
	}

	long accepted() {
		return this.rest.end();
	}

	long decided() {
		return this.decided;
	}

	LogPosition position() {
		return new LogPosition(this.acceptedRound, accepted(), this.decided);
	}

	long compacted() {
		return this.compacted;
	}

	/** Returns the first index for which {@link #at} has an entry. */
	long restFrom() {
		return this.rest.from();
	}

	/** Returns an entry at or above the durably decided index. */
	Entry at(long index) {
		return this.rest.at(index);
	}

	/**
	 * Returns the size of the entries that are not durably decided, except for the last
	 * one.
	 */
	long undecidedBytesBeforeTheLast() {
		return this.rest.bytesBeforeTheLast();
	}

	void restart(ClusterConfig configuration) {
		this.staged.forget();
		belongsTo(configuration);
	}

	void belongsTo(ClusterConfig configuration) {
		this.cluster = configuration;
	}

	void apply(StorageOp op) {
		switch (op) {
			case StorageOp.StartSession start -> {
				boolean isCurrent = start.configuration().equals(this.cluster);
				must(start.session() > this.session || (isCurrent && start.session() == this.session),
						"sessions only rise", op);
				must(isCurrent || this.decided > 0 || !hasTakenPart(),
						"a node that has nothing is in its configuration", op);
				this.session = start.session();
			}
			case StorageOp.SetPromise set -> {
				must(set.promise().compareTo(this.promise) >= 0, "a promise never goes back", op);
				this.promise = set.promise();
			}
			case StorageOp.SetAcceptedRound set -> {
				must(set.acceptedRound().compareTo(this.acceptedRound) >= 0 || this.rest.end() == 0,
						"an accepted round never goes back, unless nothing was accepted", op);
				this.acceptedRound = set.acceptedRound();
			}
			case StorageOp.Append append -> append(append);
			case StorageOp.SetDecided set -> decide(set);
			case StorageOp.StageSnapshot stage ->
				must(this.staged.add(stage), "pieces of a snapshot are staged in order", op);
			case StorageOp.InstallSnapshot install -> install(install);
			case StorageOp.Trim trim -> trim(trim);
		}
	}

	private void append(StorageOp.Append append) {
		must(append.from() <= accepted(), "a log has no gap", append);
		must(append.from() >= this.rest.from(), "what is decided is never replaced", append);
		this.rest.replace(append.from(), append.entries());
	}

	private void decide(StorageOp.SetDecided set) {
		must(set.index() >= this.decided, "a durable decided index never goes back", set);
		must(set.index() <= accepted(), "what is decided was accepted", set);
		for (long index = this.rest.from(); index < set.index(); index++) {
			this.chosen.mustHold(this.pid, index, at(index));
		}
		this.decided = set.index();
		this.rest.dropBelow(set.index());
		must(set.sessions().equals(this.chosen.sessionsAt(set.index())), "the session table fits the decided index",
				set);
	}

	private void install(StorageOp.InstallSnapshot install) {
		long index = install.id().index();
		must(install.id().equals(this.staged.id()), "a snapshot that is installed was staged", install);
		must(index <= this.chosen.length() && index >= this.compacted, "a snapshot is of what is decided", install);
		must(WholeContentFolder.entries(this.staged.content()).equals(this.chosen.texts(install.id().base(), index)),
				"a snapshot is the fold of exactly its entries", install);
		must(install.sessions().equals(this.chosen.sessionsAt(index)), "a snapshot's session table fits", install);
		compacted(index, install);
	}

	private void trim(StorageOp.Trim trim) {
		must(trim.index() <= this.decided, "only what is decided is trimmed", trim);
		must(trim.index() >= this.compacted, "a log is not trimmed twice", trim);
		must(trim.sessions().equals(this.chosen.sessionsAt(trim.index())), "the session table of a trim fits", trim);
		compacted(trim.index(), trim);
	}

	private void compacted(long index, StorageOp op) {
		must(!this.chosen.endsAt(index, this.cluster), "a stop-sign is not compacted in its configuration", op);
		this.compacted = index;
		this.rest.dropBelow(index);
	}

	/** Checks the invariants after a complete write. */
	void mustBeALog() {
		must(this.decided >= this.compacted, "only what is decided is compacted", "a write");
		must(this.acceptedRound.compareTo(this.promise) <= 0, "nothing is accepted above the promise", "a write");
	}

	void must(boolean holds, String rule, Object what) {
		if (!holds) {
			throw new InvariantViolation(rule, "%s wrote %s, with %s".formatted(this.pid, what, this), null);
		}
	}

	@Override
	public String toString() {
		return "promise %s, round %s, compacted %s, decided %s, accepted %s".formatted(this.promise, this.acceptedRound,
				this.compacted, this.decided, accepted());
	}

}
