package io.omnipaxos.core.internal.election;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

import io.omnipaxos.core.TakeOver;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.PrepareMessage.NotAccepted;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Elects a leader that is connected to a quorum, whenever there is such a node. The
 * election works in rounds. At the end of each, a node decides from the replies whether
 * its leader is healthy. If not, and if no connected node is content with its own leader,
 * it takes over.
 * <p>
 * Source: section 5 of the paper and {@code BallotLeaderElection} of the Rust library;
 * {@code docs/inside/protocol.md} explains the additional rules.
 */
public final class BallotLeaderElection {

	/**
	 * Number of rounds without a healthy leader after which this node overrules one that
	 * is content with a lower leader.
	 */
	private static final int PATIENCE = 3;

	/**
	 * Number of the initial ballots, which are never led. They only decide which node
	 * takes over among those that have promised nothing.
	 */
	static final int NOT_LED = 0;

	private final LocalReplica local;

	private final long session;

	private final RoundReplies replies = new RoundReplies();

	/** The last request of each voter, if the answer was that this node is happy. */
	private final Map<NodeId, HeartbeatRequest> toldHappy = new LinkedHashMap<>();

	private long round;

	/**
	 * Whether this node has taken over since the round began. Missing replies then say
	 * nothing about its lead, as its links may have returned after it had asked.
	 */
	private boolean leadsSinceThisRound;

	/**
	 * This node's latest ballot. The node leads it, or tries to, while it equals
	 * {@code leader}, unless its number is {@link #NOT_LED}.
	 */
	private Ballot own;

	/**
	 * Highest ballot that its owner is known to lead. This node follows it. Never lower
	 * than {@code own}.
	 */
	private Ballot leader;

	/** Highest ballot because of which another node has refused to obey this one. */
	private Ballot highestRefusal = Ballot.NONE;

	/** Whether this node is content with the present leader, which its replies report. */
	private boolean happy = true;

	private Discontent discontent = new Discontent(Ballot.NONE, 0);

	private int priority;

	private @Nullable TakeOver reason;

	/**
	 * Creates an election that continues from the stored promise. A node starts with a
	 * ballot below all those that were ever led. So it never leads a ballot of a previous
	 * session again, and does not depose a leader that has decided entries in the
	 * meantime.
	 */
	public BallotLeaderElection(LocalReplica local, long session) {
		this.local = local;
		this.session = session;
		this.priority = local.server().leaderPriority();
		Ballot promise = local.log().promise();
		int configurationId = local.cluster().configurationId();
		boolean recovered = promise.configurationId() == configurationId;
		this.own = new Ballot(configurationId, NOT_LED, this.priority, local.self());
		this.leader = recovered ? promise : this.own;
	}

	Ballot leader() {
		return this.leader;
	}

	public int priority() {
		return this.priority;
	}

	public void setPriority(int priority) {
		if (priority < 0) {
			throw new IllegalArgumentException("The priority must not be negative: " + priority);
		}
		this.priority = priority;
	}

	/**
	 * Records that another node obeys a higher ballot, which this node's next one has to
	 * exceed.
	 */
	public void onNotAccepted(NodeId from, NotAccepted refusal) {
		if (refusal.promise().configurationId() == this.local.cluster().configurationId()) {
			this.highestRefusal = Ballot.max(this.highestRefusal, refusal.promise());
		}
	}

	/**
	 * Handles a lost connection. If the peer is the leader, it counts as unreachable in
	 * this round, and this node no longer objects to other candidates, unless the
	 * connection is restored before the round ends.
	 */
	public void disconnected(NodeId peer) {
		if (peer.equals(this.leader.pid()) && !this.leader.equals(this.own)) {
			this.replies.lose(peer);
		}
	}

	public void reconnected(NodeId peer) {
		this.replies.regain(peer);
	}

	/** Whether the leader has answered in this round and reported itself healthy. */
	boolean hearsHappyLeader() {
		return replies().values()
			.stream()
			.anyMatch((reply) -> leads(reply) && reply.ballot().equals(this.leader) && reply.happy());
	}

	Map<NodeId, HeartbeatReply> replies() {
		return this.replies.counted();
	}

	public void startRound() {
		this.replies.clear();
		this.round++;
		this.leadsSinceThisRound = false;
		this.local.peers().forEach(this::ask);
	}

	/**
	 * Sends a heartbeat to a node, which also tells a node in an earlier configuration
	 * that the log has continued.
	 */
	public void ask(NodeId node) {
		this.local.outbox().send(node, request());
	}

	HeartbeatRequest request() {
		long learnt = this.local.isLearner() ? this.local.log().durable().decided() : HeartbeatRequest.VOTES;
		return new HeartbeatRequest(this.session, this.round, this.local.storageId(), learnt);
	}

	void onRequest(NodeId from, HeartbeatRequest request) {
		HeartbeatReply reply = replyTo(request);
		if (reply.happy() && request.learnt() == HeartbeatRequest.VOTES) {
			this.toldHappy.put(from, request);
		}
		else {
			this.toldHappy.remove(from);
		}
		this.local.outbox().send(from, reply);
	}

	HeartbeatReply replyTo(HeartbeatRequest request) {
		boolean content = this.happy && !this.replies.isLost(this.leader.pid());
		return new HeartbeatReply(request.session(), request.round(), this.own, this.leader, content,
				this.local.log().decided());
	}

	boolean isOfThisRound(HeartbeatReply reply) {
		return reply.session() == this.session && reply.round() == this.round;
	}

	void onReply(NodeId from, HeartbeatReply reply) {
		int configurationId = this.local.cluster().configurationId();
		boolean credible = reply.ballot().pid().equals(from) && reply.ballot().configurationId() == configurationId
				&& reply.leader().configurationId() == configurationId;
		if (isOfThisRound(reply) && credible) {
			this.replies.add(from, reply);
		}
		else if (reply.session() == this.session && reply.round() == this.round - 1) {
			this.replies.addLate(from, reply);
		}
	}

	/**
	 * Returns why this node need not wait for the end of the round to take over, or
	 * {@code null}: all connected nodes have answered, and none is happy. If the leader
	 * is not among them, it gets the rest of the round, unless a peer has lost its
	 * quorum.
	 */
	@Nullable TakeOver reasonToTakeOverEarly() {
		boolean failed = replies().containsKey(this.leader.pid()) || (!this.happy && this.replies.hasWithdrawal());
		boolean due = failed && this.replies.isComplete() && hearsPrepareQuorum()
				&& this.leader.equals(this.local.log().promise())
				&& replies().values().stream().noneMatch(HeartbeatReply::happy);
		return due ? faultOfLeader() : null;
	}

	/**
	 * Evaluates the replies at the end of a round.
	 * @param led ballot that this node leads in Sequence Paxos, or {@code null}
	 * @param accepting whether it has reached the Accept phase
	 * @param fitness whether this node is able to lead
	 * @return whether this node has to start leading {@link #leader()}
	 */
	boolean endRound(@Nullable Ballot led, boolean accepting, Fitness fitness) {
		Ballot promise = this.local.log().promise();
		followHighestBallot();
		boolean promiseRose = promise.isHigherThan(this.leader);
		this.happy = isContent(accepting, fitness);
		this.discontent = this.happy ? new Discontent(Ballot.NONE, 0) : this.discontent.with(this.leader);
		boolean may = !promiseRose && fitness != Fitness.UNABLE;
		TakeOver reason = (may && hearsPrepareQuorum()) ? reasonToTakeOver(fitness) : null;
		if (reason != null) {
			takeOver(reason);
		}
		if (promise.isHigherThan(this.leader)) {
			follow(promise, promise.equals(led));
		}
		if (!this.happy && !hearsPrepareQuorum() && this.leader.n() != NOT_LED) {
			withdrawReplies();
		}
		return this.leader.equals(this.own) && this.own.n() != NOT_LED;
	}

	/**
	 * Answers the last heartbeats again, so that the first answers don't block a node
	 * that has a quorum for another round. Nodes with a quorum don't do this, which gives
	 * a leader that only pauses two rounds to return.
	 */
	private void withdrawReplies() {
		this.toldHappy.forEach((peer, request) -> this.local.outbox().send(peer, replyTo(request)));
		this.toldHappy.clear();
	}

	/** Returns a new ballot of this node that exceeds all known ones, and adopts it. */
	Ballot takeOver(TakeOver reason) {
		this.reason = reason;
		this.leadsSinceThisRound = true;
		this.replies.regain(this.leader.pid());
		long n = Math.max(this.local.log().promise().n(), Math.max(this.own.n(), this.leader.n()));
		n = Math.max(n, this.highestRefusal.n());
		for (HeartbeatReply reply : replies().values()) {
			n = Math.max(n, Math.max(reply.ballot().n(), reply.leader().n()));
		}
		this.own = new Ballot(this.local.cluster().configurationId(), Math.addExact(n, 1), this.priority,
				this.local.self());
		this.leader = this.own;
		this.happy = true;
		return this.own;
	}

	private void followHighestBallot() {
		for (HeartbeatReply reply : replies().values()) {
			if (leads(reply)) {
				this.leader = Ballot.max(this.leader, reply.ballot());
			}
		}
	}

	/** Whether the sender leads its own ballot, and does not follow another one. */
	private static boolean leads(HeartbeatReply reply) {
		return reply.leader().equals(reply.ballot());
	}

	/** Whether the sender is the leader, and not only a candidate. */
	static boolean hasLead(HeartbeatReply reply) {
		return leads(reply) && reply.ballot().n() != NOT_LED;
	}

	private void follow(Ballot promise, boolean isOwn) {
		this.leader = promise;
		this.happy = true;
		if (isOwn) {
			this.own = promise;
		}
	}

	private boolean isContent(boolean accepting, Fitness fitness) {
		if (!this.leader.equals(this.own)) {
			return hearsHappyLeader();
		}
		if (leavesNodesOut() || (!accepting && fitness == Fitness.UNABLE)) {
			return false;
		}
		int needed = accepting ? this.local.cluster().writeQuorum() : this.local.prepareQuorum();
		long followers = replies().size() - followersOfHigher().size();
		return followers + 1 >= needed || (this.leadsSinceThisRound && followersOfHigher().isEmpty());
	}

	/**
	 * Whether a node that this leader is connected to obeys a higher ballot which its
	 * owner does not lead. Only a still higher ballot brings that node back.
	 */
	private boolean leavesNodesOut() {
		Collection<HeartbeatReply> higher = followersOfHigher();
		return this.leader.equals(this.own) && !higher.isEmpty() && higher.stream().noneMatch(HeartbeatReply::happy);
	}

	private Collection<HeartbeatReply> followersOfHigher() {
		return replies().values().stream().filter((reply) -> reply.leader().isHigherThan(this.own)).toList();
	}

	private boolean hearsPrepareQuorum() {
		return replies().size() + 1 >= this.local.prepareQuorum();
	}

	private @Nullable TakeOver reasonToTakeOver(Fitness fitness) {
		boolean first = this.leader.n() == NOT_LED;
		if (isPreferred(fitness)) {
			return first ? TakeOver.FIRST : TakeOver.PREFERRED;
		}
		if (leavesNodesOut()) {
			return TakeOver.NODES_LEFT_OUT;
		}
		if (this.happy || !isUnopposed()) {
			return null;
		}
		return first ? TakeOver.FIRST : faultOfLeader();
	}

	private TakeOver faultOfLeader() {
		boolean heard = this.leader.equals(this.own) || replies().containsKey(this.leader.pid());
		return heard ? TakeOver.LEADER_WITHOUT_QUORUM : TakeOver.LEADER_SILENT;
	}

	/** Returns why this node last became the leader, or {@code null} if it never did. */
	public @Nullable TakeOver tookOver() {
		return this.reason;
	}

	private boolean isPreferred(Fitness fitness) {
		if (!this.leader.equals(this.own)) {
			return this.priority > this.leader.priority() && fitness == Fitness.READY;
		}
		return (this.own.n() == NOT_LED) ? this.happy : this.priority != this.own.priority();
	}

	private boolean isUnopposed() {
		boolean outOfPatience = this.discontent.rounds() >= PATIENCE;
		return replies().values()
			.stream()
			.noneMatch((reply) -> reply.happy() && !(outOfPatience && this.leader.isHigherThan(reply.leader())));
	}

	/** Whether a node is able to lead. */
	enum Fitness {

		/** The node can lead immediately. */
		READY,

		/**
		 * The node would first have to fetch decided entries, during which no append is
		 * decided.
		 */
		BEHIND,

		/** The node lacks entries that it can't get, or not soon. */
		UNABLE

	}

	/**
	 * Number of consecutive rounds in which a node was not content with the same leader.
	 */
	private record Discontent(Ballot leader, int rounds) {

		Discontent with(Ballot current) {
			return new Discontent(current, current.equals(this.leader) ? this.rounds + 1 : 1);
		}

	}

}
