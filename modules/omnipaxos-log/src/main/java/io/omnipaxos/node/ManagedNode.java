package io.omnipaxos.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.ChosenVoters;
import io.omnipaxos.node.internal.members.MemberChanges;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.internal.server.NodeRuntime;
import io.omnipaxos.node.internal.server.StateRules;
import io.omnipaxos.support.internal.threads.Callbacks;
import org.jspecify.annotations.Nullable;

/**
 * An {@link OmniPaxosNode} as operators and their tools use it: to watch its logs, and to
 * change the members and the leaders of its cluster. Thread-safe.
 */
public abstract sealed class ManagedNode permits OmniPaxosNode {

	/** Longer than any node runs, but without overflow in nanoseconds. */
	private static final Duration FOREVER = Duration.ofDays(36_500);

	final NodeRuntime runtime;

	/** The list that the runtime has, to which logs are added until the start. */
	final List<DefaultReplicatedLog<?>> logs;

	private volatile @Nullable String writesRefused;

	ManagedNode(NodeRuntime runtime, List<DefaultReplicatedLog<?>> logs) {
		this.runtime = runtime;
		this.logs = logs;
	}

	/**
	 * Sets the heap that all replicated states together may take. The default is 60% of
	 * the heap beyond its first 32 MB.
	 */
	public void maxStateSize(long bytes) {
		this.runtime.stateRules().room().limit(bytes);
	}

	/**
	 * Sets after how long a snapshot replaces the commands of a state at the latest, so
	 * that deleted data leaves the storage. The default is a day.
	 * @throws IllegalStateException if the node was already started
	 */
	public void eraseWithin(Duration time) {
		rulesBeforeStart().eraseWithin(time);
	}

	/**
	 * Sets after how long the states of the application erase their events and the
	 * results of requests with an ID. By default, only newer ones replace them.
	 * @throws IllegalStateException if the node was already started
	 */
	public void stateRetention(Duration time) {
		rulesBeforeStart().retention(time);
	}

	/**
	 * Asks for a format level, which decides what the cluster may write. An existing
	 * cluster rises to it once all its nodes can read it, and never falls. A new cluster
	 * begins at it, instead of at the newest level. Call it before the start.
	 * @param level 11, or 8, which release 0.0.10 can read
	 * @throws IllegalArgumentException if this release does not have that level
	 */
	public void formatLevel(int level) {
		this.runtime.formatLevel().request(level);
	}

	private StateRules rulesBeforeStart() {
		if (this.runtime.hasStarted()) {
			throw new IllegalStateException("This node was already started. Set the time for erasing before that");
		}
		return this.runtime.stateRules();
	}

	/**
	 * Tells an observer the names of a log and of a subscription, for each subscription
	 * that there is, and each that will be: for meters that are to know them. Called in
	 * the thread that follows the log.
	 */
	public void whenFollowed(BiConsumer<String, String> observer) {
		this.logs
			.forEach((log) -> log.followers().observe((subscription) -> observer.accept(log.name(), subscription)));
	}

	/**
	 * Tells an observer the names of a log and of a subscription once that was closed,
	 * and no other subscription has its name. Called in the thread that closes it.
	 */
	public void whenLeft(BiConsumer<String, String> observer) {
		this.logs
			.forEach((log) -> log.followers().observeEnds((subscription) -> observer.accept(log.name(), subscription)));
	}

	/**
	 * Returns the failure that stopped the replica of a log, or {@code null} while it
	 * runs.
	 */
	public @Nullable Throwable failure(String log) {
		Replica replica = find(log).replica();
		return (replica != null) ? replica.view().failure() : null;
	}

	/** Returns counters and timings of a log's replica; all zero before the start. */
	public ReplicaMetrics metrics(String log) {
		Replica replica = find(log).replica();
		return (replica != null) ? replica.metrics() : ReplicaMetrics.NOTHING;
	}

	/**
	 * Returns how long the current write to a log's storage has taken so far, zero if
	 * there is none. A long time means that the disk or the database does not answer. The
	 * log is blocked on this node until it does.
	 */
	public Duration writing(String log) {
		Replica replica = find(log).replica();
		return (replica != null) ? replica.view().writing() : Duration.ZERO;
	}

	/**
	 * Returns whether a log waits until every member has it. This applies to a log that
	 * was added to the application after the members had changed at runtime. Appends wait
	 * as well.
	 */
	public boolean isAwaited(String log) {
		return this.runtime.isAwaited(find(log).name());
	}

	/**
	 * Returns the logs that an earlier release of the application had, and that no node
	 * within reach has. They take no appends until such a node returns, or until
	 * {@link #acceptEmptyStart()}. Empty unless the cluster
	 * {@linkplain OmniPaxosNode.Builder#voters chooses its voters}.
	 */
	public List<String> missingLogs() {
		return chosen().map(ChosenVoters::missingLogs).orElse(List.of());
	}

	/**
	 * Lets the {@linkplain #missingLogs() missing logs} start empty, once all voters have
	 * them. Call it only if no node that has them can return: its entries are lost.
	 * @return names of these logs
	 */
	public List<String> acceptEmptyStart() {
		return chosen().map(ChosenVoters::acceptEmptyStart).orElse(List.of());
	}

	/**
	 * Returns the nodes that a log waits for because its cluster is new: that starts once
	 * each of its first nodes was reached and had no log. Appends wait as they do without
	 * a majority.
	 * @return nodes that are missing; none once the log has a leader
	 */
	public List<NodeId> awaitedNodes(String log) {
		Replica replica = find(log).replica();
		return (replica != null && this.runtime.hasStarted()) ? this.runtime.changes().awaitedNodes(replica)
				: List.of();
	}

	/**
	 * Returns whether this node is a member that does not vote in a log, because it has
	 * forgotten its votes. It gets its vote back automatically once it has caught up.
	 * @throws IllegalArgumentException if there is no such log
	 */
	public boolean abstainsIn(String log) {
		Replica replica = find(log).replica();
		return replica != null && MemberChanges.abstainsIn(replica);
	}

	/**
	 * Returns the other members that run without a vote, because they have lost their
	 * storage. Adding such a member restores its vote.
	 */
	public List<NodeId> membersWithLostStorage() {
		return this.runtime.hasStarted() ? this.runtime.changes().membersWithLostStorage() : List.of();
	}

	/**
	 * Describes the latest loss of writes by voters that this node has noticed during the
	 * last day, or returns {@code null}.
	 */
	public @Nullable String lostWrites() {
		return this.runtime.hasStarted() ? this.runtime.changes().lostWrites() : null;
	}

	/**
	 * Returns how long a log's thread has been blocked, zero if that is within the
	 * {@link #tolerance() tolerance}. The cause is a callback or a listener that waits, a
	 * storage that does not answer, or a scheduler that runs no ticks. The log makes no
	 * progress on this node meanwhile, and its {@link ReplicatedLog#status() status} is
	 * that of a replica which is connected to no peer.
	 */
	public Duration heldUp(String log) {
		Replica replica = find(log).replica();
		return (replica != null) ? replica.view().heldUp() : Duration.ZERO;
	}

	/**
	 * Returns how long a log may be blocked on this node before it counts as
	 * {@link #heldUp(String) blocked}, and the node as unhealthy: six election timeouts.
	 */
	public Duration tolerance() {
		return this.runtime.tolerance();
	}

	/**
	 * Ends the configuration of every log, on all nodes of the cluster. Nothing more is
	 * decided until nodes are started in the next one, where the logs continue. Waits
	 * until each log has a leader; if the future is cancelled before that, nothing has
	 * ended.
	 * @param next configuration that follows; its id must be higher
	 * @return future that completes once every log has ended so, and fails as
	 * {@link ReplicatedLog#reconfigure} does, or with {@link IllegalStateException} if a
	 * log has ended already, for another configuration
	 * @throws IllegalArgumentException if it contains none of the current nodes, or too
	 * few for a log that was trimmed
	 */
	public CompletableFuture<Void> reconfigure(ClusterConfig next) {
		return reconfigure(next, FOREVER);
	}

	/**
	 * Ends the configuration as {@link #reconfigure(ClusterConfig)} does, with a timeout.
	 * @param next configuration that follows; its id must be higher
	 * @param patience maximum time to wait for the leaders of the logs, and the same time
	 * again for the end
	 * @return future that fails with {@link java.util.concurrent.TimeoutException} if
	 * nothing has ended or will end later, and with {@link OutcomeUnknownException} if
	 * the configuration may still end: {@link #withdrawReconfiguration()} withdraws the
	 * request
	 */
	public CompletableFuture<Void> reconfigure(ClusterConfig next, Duration patience) {
		return Callbacks.apart(this.runtime.end(next, patience));
	}

	/**
	 * Returns the next configuration that was requested at this node, if it is not known
	 * yet whether the current one has ended, or {@code null}. Includes changes of
	 * members.
	 */
	public @Nullable ClusterConfig mayGoOnIn() {
		return this.runtime.hasStarted() ? this.runtime.changes().mayGoOnIn() : null;
	}

	/**
	 * Withdraws the changes that were requested at this node and are not decided yet.
	 * They are not decided later, even if messages with them were already sent, or they
	 * still waited for a leader.
	 * @return future of whether the configuration has ended after all, or its members
	 * have changed, which is known as soon as a majority can decide; {@code false} if
	 * nothing was open
	 */
	public CompletableFuture<Boolean> withdrawReconfiguration() {
		return this.runtime.hasStarted() ? Callbacks.apart(this.runtime.changes().withdraw())
				: CompletableFuture.completedFuture(false);
	}

	/**
	 * Changes the members of the cluster, or its quorums, while its logs keep running:
	 * callers may see a delay, but no error. May be called on any node.
	 * <p>
	 * A new node has to be running, and follow the logs without a vote. It becomes a
	 * member when it has the logs. If the future fails, call this again, on any node, to
	 * continue the change.
	 * @param change nodes to add and to remove, and other quorums
	 * @param patience how long to wait for all of it
	 * @return future of the new configuration, once each log has decided something there.
	 * Fails with {@link java.util.concurrent.TimeoutException} if nothing has changed,
	 * nor will later: the message tells how far the new nodes are; with
	 * {@link IllegalStateException} if the change is impossible, and its message tells
	 * why; with {@link IllegalArgumentException} if so many nodes can't have these
	 * quorums; and with {@link OutcomeUnknownException} if the change has begun, and may
	 * still complete
	 */
	public CompletableFuture<ClusterConfig> changeMembers(MemberChange change, Duration patience) {
		return Callbacks.apart(this.runtime.changes().change(change, patience));
	}

	/**
	 * Returns the configuration in which the node's logs are: the one that it was started
	 * with, or the one that has followed since. During a change of the members, it is
	 * that of the first log by name.
	 */
	public ClusterConfig configuration() {
		return this.runtime.configuration();
	}

	/**
	 * Makes a node the leader of a log, for example before work on the leader's machine,
	 * or to have it near its clients. May be called on any node. Writes pause for a
	 * moment.
	 * @param log name of the log
	 * @param node next leader
	 * @return future that completes once it leads; fails with
	 * {@link IllegalStateException}, with the reason, if the node can't lead, does not
	 * within five seconds, or does not answer
	 */
	public CompletableFuture<Void> lead(String log, NodeId node) {
		return withVotes(() -> this.runtime.maintenance().lead(log, node));
	}

	/**
	 * Makes a node hand over the leadership of all its logs, for example before it is
	 * stopped or its machine is serviced. Until {@link #takeBack} or its next start, it
	 * leads a log only if no other node can. It still votes. May be called on any node.
	 * @param node node that hands over
	 * @return future that completes once the node leads no log; fails as {@link #lead}
	 * does. If it fails because no other node is up to date, the node still hands over as
	 * soon as one is
	 */
	public CompletableFuture<Void> drain(NodeId node) {
		return withVotes(() -> this.runtime.maintenance().drain(node));
	}

	/**
	 * Reverts {@link #drain}: the node may lead again.
	 * @param node drained node
	 * @return future that completes when the node has confirmed it; fails as
	 * {@link #lead} does
	 */
	public CompletableFuture<Void> takeBack(NodeId node) {
		return withVotes(() -> this.runtime.maintenance().takeBack(node));
	}

	/**
	 * Returns whether this node leaves the leadership to others because of
	 * {@link #drain}.
	 */
	public boolean isDrained() {
		return this.runtime.maintenance().isDrained();
	}

	/**
	 * Drops the entries of a log below an index on every node, as
	 * {@link ReplicatedLog#trim(long)} does, which only works at the leader. May be
	 * called on any node.
	 * @param log name of the log
	 * @param index first index to keep
	 * @return future that completes when the leader has dropped them; fails as
	 * {@link #lead} does
	 */
	public CompletableFuture<Void> trim(String log, long index) {
		// With fixed voters, the log refuses on every node, so no leader has to be asked.
		return Callbacks.apart(hasFixedVoters() ? find(log).trim(index) : this.runtime.maintenance().trim(log, index));
	}

	/**
	 * Continues the cluster with this node as its only voter, after the majority of the
	 * voters is lost permanently. Call it on one node only, and only if no lost voter can
	 * return: what they had decided after this node's last entry is missing then. A node
	 * that has decided more of a log stops that log when it meets the continued one, and
	 * has to be restarted. New nodes can be {@linkplain #changeMembers added} afterwards.
	 * Only for logs in memory. {@linkplain #missingLogs() Missing logs} keep waiting.
	 * @return future of the new configuration, once each log has decided something there;
	 * fails with {@link IllegalStateException}, with the reason, if the cluster has a
	 * majority, the logs are not in memory, or another node has more entries
	 */
	public CompletableFuture<ClusterConfig> continueAlone() {
		return withVotes(() -> this.runtime.changes().continueAlone());
	}

	/** Returns whether {@link #continueAlone()} is possible now. */
	public boolean canContinueAlone() {
		return this.runtime.hasStarted() && objectionToVotes().isEmpty() && this.runtime.changes().canContinueAlone();
	}

	/**
	 * Returns the connected nodes for which {@link #continueAlone()} is refused here:
	 * they have more entries of a log without a majority, or have continued already.
	 */
	public List<NodeId> nodesAhead() {
		return this.runtime.hasStarted() ? this.runtime.changes().nodesAhead() : List.of();
	}

	/**
	 * Has another node vote instead of this one, before this one is stopped. It keeps
	 * serving meanwhile. A node with a disk keeps its vote if no other one with a disk
	 * can take it. Does nothing unless the cluster
	 * {@linkplain OmniPaxosNode.Builder#voters chooses its voters}.
	 * @return future that completes when the cluster no longer needs this node, also if
	 * all others are stopping as well, or when this node has been stopped. Otherwise it
	 * may never complete, for example where no other node has the logs: stop the node
	 * after a timeout
	 */
	public CompletableFuture<Void> handOverVote() {
		return handOverVote(Duration.ofSeconds(20));
	}

	/**
	 * Does the same as {@link #handOverVote()}, which assumes a timeout of 20 seconds.
	 * @param timeout when the caller stops this node anyway. For three quarters of it,
	 * the last voter of a log in memory waits until a possible successor has a copy; for
	 * one quarter if the voters that stay are no majority
	 */
	public CompletableFuture<Void> handOverVote(Duration timeout) {
		return chosen().map((voters) -> Callbacks.apart(voters.leave(timeout)))
			.orElseGet(() -> CompletableFuture.completedFuture(null));
	}

	/**
	 * Lets this node get a vote: once its application has started, if the vote was
	 * {@linkplain OmniPaxosNode.Builder#deferVote() deferred}, or if it continues after
	 * {@link #handOverVote()}. A hand-over that is still in progress is cancelled.
	 * @throws IllegalStateException if the node has not been started
	 */
	public void acceptVote() {
		this.runtime.changes().chosen().ifPresent(ChosenVoters::accept);
	}

	/**
	 * Tells this node whether another one is starting that has not joined the cluster
	 * yet. While one is, the last node with a log in memory waits for it in
	 * {@link #handOverVote()}. Does nothing before the start of this node.
	 */
	public void expectSuccessor(boolean expected) {
		chosen().ifPresent((voters) -> voters.expectSuccessor(expected));
	}

	private Optional<ChosenVoters> chosen() {
		return this.runtime.hasStarted() ? this.runtime.changes().chosen() : Optional.empty();
	}

	/**
	 * Has this node refuse appends and commands with {@link WritesRefusedException}, for
	 * example because another cluster has the same data. Reads and listeners are not
	 * affected, nor are the writes of other nodes.
	 * @param reason why, for callers and operators, or {@code null} to accept writes
	 * again
	 */
	public void refuseWrites(@Nullable String reason) {
		this.logs.forEach((log) -> log.gate().refuseWrites(reason));
		// Last, so that what this node reports is already true of its logs.
		this.writesRefused = reason;
	}

	/** Returns why this node refuses writes, or {@code null} if it does not. */
	public @Nullable String writesRefused() {
		return this.writesRefused;
	}

	/**
	 * Returns whether the voters are {@linkplain OmniPaxosNode.Builder#fixedVoters
	 * fixed}.
	 */
	public boolean hasFixedVoters() {
		return this.runtime.hasFixedVoters();
	}

	DefaultReplicatedLog<?> find(String name) {
		return this.logs.stream()
			.filter((log) -> log.name().equals(name))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("This node has no log %s, but %s".formatted(name,
					this.logs.stream().map(DefaultReplicatedLog::name).toList())));
	}

	/** Runs an operation that makes no sense for instances on a shared storage. */
	private <R> CompletableFuture<R> withVotes(Supplier<CompletableFuture<R>> operation) {
		return objectionToVotes()
			.map((objection) -> CompletableFuture.<R>failedFuture(new IllegalStateException(objection)))
			.orElseGet(() -> Callbacks.apart(operation.get()));
	}

	private Optional<String> objectionToVotes() {
		return this.logs.stream().findFirst().flatMap((log) -> log.participants().objectionToVotes());
	}

}
