package io.omnipaxos.core.internal.replica;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * State that all parts of a replica share: this node, its configuration, its log, the
 * connected learners, and the outbox for effects.
 */
public final class LocalReplica {

	private final ServerConfig server;

	private final String storageId;

	private final ReplicaLog log;

	private final Outbox outbox;

	private final Learners learners = new Learners();

	private ClusterConfig cluster;

	/** Whether this node votes according to the configuration. */
	private boolean member;

	/** Last configuration in which this node may have forgotten votes, or zero. */
	private int abstainsThrough;

	private boolean wentOn;

	/** Whether all nodes have to promise before an untouched log gets a leader. */
	private boolean beginsWithAll;

	/** Nodes in the settings, and in all configurations of the log since then. */
	private final Set<NodeId> known = new TreeSet<>();

	public LocalReplica(ClusterConfig cluster, ServerConfig server, String storageId, ReplicaLog log, Outbox outbox) {
		this.server = server;
		this.storageId = storageId;
		this.log = log;
		this.outbox = outbox;
		this.cluster = cluster;
		this.member = isMember();
		knows(cluster);
		log.lineage().former().forEach((former) -> knows(former.membership().configuration()));
	}

	/**
	 * Remembers nodes that may know more of the log, in whichever configuration it is.
	 */
	public void knows(ClusterConfig configuration) {
		this.known.addAll(configuration.nodes());
		this.known.remove(self());
	}

	/**
	 * Returns the nodes outside this configuration that may know how the log has
	 * continued.
	 */
	public Set<NodeId> nodesOfOtherConfigurations() {
		Set<NodeId> others = new TreeSet<>(this.known);
		others.removeAll(this.cluster.nodes());
		return others;
	}

	public ClusterConfig cluster() {
		return this.cluster;
	}

	public ServerConfig server() {
		return this.server;
	}

	public String storageId() {
		return this.storageId;
	}

	public ReplicaLog log() {
		return this.log;
	}

	public Outbox outbox() {
		return this.outbox;
	}

	public Learners learners() {
		return this.learners;
	}

	public NodeId self() {
		return this.server.pid();
	}

	public List<NodeId> peers() {
		return this.cluster.peersOf(self());
	}

	public Limits limits() {
		return this.server.limits();
	}

	/**
	 * Enters the configuration that the decided log has reached without a restart.
	 */
	public void goOn() {
		Membership next = this.log.goOn();
		this.cluster = next.configuration();
		knows(this.cluster);
		this.outbox.goOnIn(this.cluster);
		this.member = isMember();
		this.wentOn = true;
	}

	/**
	 * Notifies the owner of the present members, if the log has reached this
	 * configuration without a restart.
	 */
	public void tellMembers() {
		Lineage lineage = this.log.lineage();
		if (lineage.isLatest(this.cluster)) {
			Membership latest = Objects.requireNonNull(lineage.latest());
			this.outbox.notify(new Notice.MembersChanged(lineage.since(), latest, !isLearner()));
		}
	}

	/**
	 * Makes an empty log begin with the members of a later configuration, in which this
	 * node has no vote. Otherwise, it could decide entries without knowing those of the
	 * other nodes. Does nothing if this node has promised something: the log has then
	 * begun here, and may need this node to continue.
	 */
	public boolean beginsWith(Membership reached) {
		boolean votes = reached.configuration().nodes().contains(self()) && !reached.excludes(self(), this.storageId);
		boolean isLater = reached.configuration().configurationId() > this.cluster.configurationId();
		boolean unused = this.log.accepted() == 0 && this.log.promise().equals(Ballot.NONE);
		boolean begins = isLater && !votes && reached.goesOn() && unused;
		if (begins) {
			this.log.decidedPrefix().beginWith(reached);
		}
		return begins;
	}

	/** Sets whether an untouched log needs promises of all nodes to get a leader. */
	public void beginWithAll(boolean all) {
		this.beginsWithAll = all;
	}

	/** Returns how many nodes, including this one, have to promise before it leads. */
	public int prepareQuorum() {
		return (this.beginsWithAll && this.log.isUntouched()) ? this.cluster.nodes().size()
				: this.cluster.prepareQuorum();
	}

	/** Whether this node reached its configuration without a restart. */
	public boolean wentOn() {
		return this.wentOn;
	}

	private boolean isMember() {
		return this.cluster.nodes().contains(self()) && !(this.log.lineage().isLatest(this.cluster) && isExcluded());
	}

	/** Makes this node stop voting in its present configuration. */
	public void becomeLearner() {
		this.member = false;
	}

	/** Sets where this node abstains, and returns whether that changes its vote. */
	public boolean abstainThrough(int configurationId) {
		boolean before = isLearner();
		this.abstainsThrough = configurationId;
		return isLearner() != before;
	}

	/** If every write needs all nodes, each other node has what this one forgot. */
	private boolean abstains() {
		return this.cluster.configurationId() <= this.abstainsThrough
				&& this.cluster.writeQuorum() < this.cluster.nodes().size();
	}

	/** Reverts {@link #becomeLearner()}, and returns whether that changes anything. */
	public boolean voteAgain() {
		boolean before = this.member;
		this.member = isMember();
		return this.member != before;
	}

	/**
	 * Whether this node does not vote: it is not in the configuration, has lost its
	 * storage, abstains, or has given up its vote by a promise in a later configuration.
	 */
	public boolean isLearner() {
		return !this.member || abstains() || this.log.ballots().isLeft();
	}

	/**
	 * Whether the log was created in this configuration, so that there is no previous
	 * one.
	 */
	public boolean isFirstConfiguration() {
		return this.cluster.configurationId() <= this.server.firstConfigurationId();
	}

	/**
	 * Whether this node has everything that was decided before this configuration. Until
	 * then, it does not try to lead and promises nothing, so that it may return to the
	 * previous configuration.
	 */
	public boolean knowsBeginning() {
		return isFirstConfiguration() || !this.log.acceptedRound().equals(Ballot.NONE);
	}

	/**
	 * Whether the configuration has a leader or can have one, as far as this node knows.
	 */
	public boolean hasBegun() {
		return knowsBeginning() || !this.log.promise().equals(Ballot.NONE);
	}

	/**
	 * Whether the stop-sign names another storage for this node. The promises and entries
	 * in that storage are lost, unless a leader has found that there were none in this
	 * configuration.
	 */
	public boolean isReplaced() {
		return isExcluded() && !this.log.acceptedRound().isHigherThan(Ballot.beginning(this.cluster.configurationId()));
	}

	/** Whether the log names the present storage for this node. */
	public boolean isNamed() {
		Membership members = namedMembers();
		return members != null && this.storageId.equals(members.storages().get(self()));
	}

	private boolean isExcluded() {
		Membership members = namedMembers();
		return members != null && members.excludes(self(), this.storageId);
	}

	/**
	 * Returns the membership of this configuration in the log, or {@code null} if there
	 * is none.
	 */
	private @Nullable Membership namedMembers() {
		Membership latest = this.log.lineage().latest();
		boolean present = latest != null && latest.configuration().configurationId() == this.cluster.configurationId();
		return present ? latest : null;
	}

	public boolean mayLead() {
		return !isLearner() && knowsBeginning() && !isReplaced();
	}

}
