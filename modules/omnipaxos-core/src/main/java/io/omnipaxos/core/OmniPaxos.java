package io.omnipaxos.core;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.omnipaxos.core.internal.appends.Proposals;
import io.omnipaxos.core.internal.catchup.DecidedSource;
import io.omnipaxos.core.internal.compaction.Compactor;
import io.omnipaxos.core.internal.compaction.ReadingHere;
import io.omnipaxos.core.internal.delivery.Delivery;
import io.omnipaxos.core.internal.dispatch.Epoch;
import io.omnipaxos.core.internal.dispatch.Epoch.Lasting;
import io.omnipaxos.core.internal.dispatch.SameBranch;
import io.omnipaxos.core.internal.log.ConfigurationCheck;
import io.omnipaxos.core.internal.log.Fork;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.internal.reads.ReadBarriers;
import io.omnipaxos.core.internal.replica.CallOrder;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.internal.replica.Outbox;
import io.omnipaxos.core.internal.replica.TickTimer;
import io.omnipaxos.core.internal.replication.RoleState;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageConfigurationException;
import io.omnipaxos.core.storage.StoredState;
import org.jspecify.annotations.Nullable;

/**
 * The replica of one log on one node: Ballot Leader Election and Sequence Paxos as a
 * deterministic state machine.
 * <p>
 * The owner passes in ticks, messages and requests. It then calls {@link #drain()},
 * carries out the returned {@link Effects}, calls {@link #written()}, and repeats this
 * while {@link #hasEffects()} returns true. All inputs between two drains cost one write.
 * Inputs are not allowed before the first such pair. Between {@link #drain()} and
 * {@link #written()}, only {@link #append}, {@link #readBarrier()},
 * {@link #onMessageDuringWrite} and {@link #drainDuringWrite()} are. Not thread-safe.
 * After an exception that is not documented, the replica must not be used any more.
 * <p>
 * Source: {@code OmniPaxos} of the Rust library. This class has its methods, and further
 * ones for reads, members and repairs.
 */
public final class OmniPaxos {

	private final LocalReplica local;

	private final Proposals proposals;

	private final ReadBarriers barriers;

	private final Delivery delivery;

	private final DecidedSource source;

	private final Compactor compactor;

	private final Lasting lasting;

	private Epoch epoch;

	private final TickTimer resendTimer;

	private final CallOrder callOrder = new CallOrder();

	/** Creates a replica whose storage has no identity. */
	public OmniPaxos(ClusterConfig cluster, ServerConfig server, Storage storage, @Nullable SnapshotFolder folder) {
		this(cluster, server, storage, "", folder);
	}

	/**
	 * Recovers a replica from its storage, or starts a new one. The replica only votes if
	 * this is the storage that the configuration names for this node.
	 * @param cluster configuration that the replica belongs to
	 * @param server settings of this node
	 * @param storage storage of the log; no other replica may use it
	 * @param storageId identity of the storage, which changes whenever its data are lost;
	 * empty if it has none
	 * @param folder creates snapshots from entries, or {@code null} if the log takes
	 * none. Runs on the replica's thread and blocks it
	 * @throws StorageConfigurationException if the log belongs to another configuration
	 */
	public OmniPaxos(ClusterConfig cluster, ServerConfig server, Storage storage, String storageId,
			@Nullable SnapshotFolder folder) {
		this(cluster, server, storage, storageId, folder != null, new ReadingHere(folder, storage));
	}

	/** Same as {@link #askingForReads}, for a log that takes snapshots. */
	public static OmniPaxos askingForSnapshots(ClusterConfig cluster, ServerConfig server, Storage storage,
			String storageId) {
		return askingForReads(cluster, server, storage, storageId, true);
	}

	/**
	 * Creates a replica that reads nothing from its storage after it has started. The
	 * owner reads what trims and snapshots need, outside the replica's thread.
	 * @param snapshots whether the owner creates snapshots, too
	 * @return replica that requests this work with {@link Effects#snapshot()}
	 */
	public static OmniPaxos askingForReads(ClusterConfig cluster, ServerConfig server, Storage storage,
			String storageId, boolean snapshots) {
		return new OmniPaxos(cluster, server, storage, storageId, snapshots, null);
	}

	private OmniPaxos(ClusterConfig cluster, ServerConfig server, Storage storage, String storageId, boolean snapshots,
			@Nullable ReadingHere here) {
		StoredState stored = storage.load();
		ClusterConfig present = ConfigurationCheck.present(stored, cluster, server.pid());
		Outbox outbox = new Outbox(server.pid(), present);
		ReplicaLog log = new ReplicaLog(storage, stored, present);
		ConfigurationCheck.mayGoOn(stored, log, present, server);
		long session = log.ballots().startSession(stored.session() + 1);
		this.local = new LocalReplica(present, server, storageId, log, outbox);
		SameBranch branch = new SameBranch(this.local);
		outbox.speaksOf(log::identity, branch::forks);
		this.local.knows(cluster);
		this.proposals = new Proposals(this.local, session);
		this.barriers = new ReadBarriers(this.local, session);
		this.delivery = new Delivery(this.local, this.proposals, this.barriers);
		this.source = new DecidedSource(this.local);
		this.compactor = new Compactor(this.local, this.delivery, snapshots, here);
		this.lasting = new Lasting(session, this.proposals, this.barriers, this.delivery, this.source, this.compactor,
				branch);
		this.epoch = Epoch.first(this.local, this.lasting);
		if (!present.isSameAs(cluster)) {
			this.local.tellMembers();
		}
		this.resendTimer = new TickTimer(server.resendMessageTickTimeout());
	}

	/**
	 * Advances the replica by one tick, which drives elections, resending, batches and
	 * compaction.
	 */
	public void tick() {
		this.callOrder.input();
		this.epoch.tick();
		if (this.resendTimer.tick()) {
			this.epoch.sequencePaxos().resend();
			this.compactor.resend();
		}
		this.compactor.tick();
	}

	/**
	 * Returns how many ticks may be passed in together: only the last of them has an
	 * effect.
	 */
	public int ticksUntilDue() {
		return (this.proposals.count() == 0 && !this.compactor.hasWork()) ? this.epoch.ticksUntilDue() : 1;
	}

	/**
	 * Handles a message. Messages for other nodes are ignored. Invalid messages, and
	 * those of another log, are ignored and reported by a {@link Notice.MessageRefused}.
	 * Nodes outside the configuration, or in another one, may still fetch decided
	 * entries.
	 * @throws LogDivergedException if the sender's log was continued alone, without
	 * entries that this replica has decided. It must not be used any more
	 */
	public void onMessage(Envelope envelope) {
		this.callOrder.input();
		if (envelope.to().equals(this.local.self())) {
			this.epoch.onMessage(envelope);
		}
	}

	/**
	 * Proposes an entry. It is decided exactly once, after all entries proposed here
	 * before it, unless a notice says otherwise.
	 * @param payload entry
	 * @return id by which the decided entry can be recognised
	 * @throws IllegalArgumentException if the entry is larger than the limit
	 * @throws OverloadedException if too many proposals are pending
	 * @throws LogSealedException if the configuration has ended
	 */
	public ProposalId append(Payload payload) {
		return append(List.of(payload));
	}

	/**
	 * Proposes several entries in order, either all of them or none.
	 * @param payloads entries, at least one
	 * @return id of the first proposal; the ids of the others follow it without a gap
	 */
	public ProposalId append(List<Payload> payloads) {
		this.callOrder.request();
		if (payloads.isEmpty()) {
			throw new IllegalArgumentException("There is nothing to append");
		}
		return this.proposals.propose(payloads);
	}

	/**
	 * Proposes to end this configuration. Nodes that are connected to this one now have
	 * to keep their present storages in the next configuration; others may bring new
	 * ones.
	 * @param next next configuration; its id has to be higher
	 * @param metadata data to be decided together with the stop-sign
	 * @return id by which the decided stop-sign can be recognised
	 * @throws IllegalArgumentException if the id of the next configuration is not higher,
	 * or the metadata exceed the limit for entries
	 * @throws OverloadedException if too many proposals are pending
	 * @throws LogSealedException if the configuration has ended
	 */
	public ProposalId reconfigure(ClusterConfig next, Payload metadata) {
		this.callOrder.input();
		checkFollows(next);
		return this.proposals.proposeStopSign(new Membership(next, this.epoch.storages().ofThoseThatRun(next)),
				metadata);
	}

	/**
	 * Proposes to change the nodes without stopping the log. Every node that decides the
	 * change enters the next configuration immediately, and completes its pending
	 * requests there.
	 * @param next next configuration, which needs a higher id, with the addresses of its
	 * nodes and the storages of the new ones. The storages of the other nodes are added
	 * here
	 * @param metadata data to be decided together with the stop-sign
	 * @return id by which the decided stop-sign can be recognised. If another change was
	 * decided first, the entry with this id in {@link Notice.Decided} names a
	 * configuration that had already been reached, and changes nothing
	 * @throws IllegalArgumentException if the id of the next configuration is not higher,
	 * or the metadata exceed the limit for entries
	 * @throws OverloadedException if too many proposals are pending
	 * @throws LogSealedException if the configuration has ended
	 */
	public ProposalId changeMembers(Membership next, Payload metadata) {
		this.callOrder.input();
		return this.proposals.proposeStopSign(withAllStorages(next), metadata);
	}

	/**
	 * Changes the nodes as {@link #changeMembers} does, but ahead of pending proposals,
	 * and also if the log is at one of its limits. Has no effect unless this node is the
	 * leader, and its log has no stop-sign. The change is not proposed again to another
	 * leader: repeat the call until the {@link #status()} shows the configuration.
	 * @throws IllegalArgumentException if the id of the next configuration is not higher
	 */
	public void changeMembersNow(Membership next) {
		this.callOrder.input();
		this.epoch.sequencePaxos().overtake(withAllStorages(next));
	}

	private Membership withAllStorages(Membership next) {
		checkFollows(next.configuration());
		return new Membership(next.configuration(), this.epoch.storages().ofAll(next), next.addresses(), true);
	}

	/**
	 * Continues the log with this node alone, because the majority of the present nodes
	 * is lost permanently. All accepted entries become decided, as they may have been
	 * decided before. What the lost nodes had decided after these is missing. A replica
	 * that has decided more than this one stops with a {@link LogDivergedException} when
	 * it meets the continued log.
	 * @param next next configuration with this node only, or with all present nodes if
	 * these run and have forgotten their votes. Its id has to be higher than that of any
	 * configuration that was proposed
	 * @param millis current time. If two nodes continue alone, the earlier one stops
	 * @param others nodes to tell besides the present voters. A replica does not know all
	 * nodes that its owner is connected to
	 * @throws IllegalArgumentException if the id is not higher, or there are other nodes
	 */
	public void continueAlone(Membership next, long millis, Set<NodeId> others) {
		this.callOrder.input();
		checkFollows(next.configuration());
		List<NodeId> nodes = next.configuration().nodes();
		if (!nodes.equals(List.of(this.local.self())) && !nodes.equals(this.local.cluster().nodes())) {
			throw new IllegalArgumentException("%s has other nodes than %s".formatted(next, this.local.self()));
		}
		if (!this.local.peers().isEmpty()) {
			this.epoch.sequencePaxos().resign();
			Membership members = (nodes.size() > 1) ? withAllStorages(next) : next;
			this.local.log().decideAll(Fork.of(this.local.self(), this.local.log(), millis), members);
			List<NodeId> told = others.stream().sorted().toList();
			this.local.outbox().whenWritten(() -> told.forEach(this.lasting.branch()::warn));
		}
	}

	/** Same as {@link #continueAlone(Membership, long, Set)}, without time or others. */
	public void continueAlone(Membership next) {
		continueAlone(next, 0, Set.of());
	}

	/**
	 * Makes this node stop voting in its present configuration, because peers report that
	 * its storage is not the one that it started with. Has no effect if the log names
	 * this very storage. Call it before the node has received any message.
	 */
	public void becomeLearner() {
		this.callOrder.input();
		if (!this.local.isNamed()) {
			this.epoch.sequencePaxos().becomeLearner();
		}
	}

	/**
	 * Reverts {@link #becomeLearner()}: the storage of this node is the one that it
	 * started with.
	 */
	public void voteAgain() {
		this.callOrder.input();
		if (this.local.voteAgain()) {
			this.epoch = this.epoch.again(this.lasting);
		}
	}

	/**
	 * Makes this node a learner in all configurations up to one, because it may have
	 * voted there, and forgotten that. It still votes where every write needs all nodes.
	 * This is not stored, and replaces the previous call.
	 * @param configurationId last of these configurations, or zero for none
	 */
	public void abstainThrough(int configurationId) {
		this.callOrder.input();
		if (this.local.abstainThrough(configurationId)) {
			this.epoch = this.epoch.again(this.lasting);
		}
	}

	/**
	 * Makes an untouched log wait for all nodes of its configuration, instead of a
	 * prepare quorum. Call it for the logs of a node without any data: a node that is not
	 * running may have the log, and a quorum of empty nodes would start a new one.
	 * @param all whether to wait for all nodes, or only for a prepare quorum again
	 */
	public void beginWithAll(boolean all) {
		this.callOrder.input();
		this.local.beginWithAll(all);
	}

	/** Returns the identity of this log, or zero if nothing is decided. */
	public long logId() {
		return this.local.log().identity();
	}

	/** Returns what the decided prefix of this log says of it as a whole. */
	public Lineage lineage() {
		return this.local.log().lineage();
	}

	/**
	 * Returns whether the sender of a message holds another log than a majority of the
	 * present nodes, including this one. The sender's storage then belongs to another
	 * cluster, and so does what it remembers of other nodes.
	 */
	public boolean isOfAnotherCluster(Envelope message) {
		return this.epoch.isOfAnotherCluster(message);
	}

	/**
	 * Makes a node with an empty log learn the log from the nodes that its other logs
	 * have. Has no effect if this node has promised something in its present
	 * configuration, or would vote in the given one.
	 */
	public void learnWith(Membership reached) {
		this.callOrder.input();
		if (this.local.beginsWith(reached)) {
			this.delivery.endConfiguration();
		}
	}

	/**
	 * Makes this node ask the nodes of another configuration, too, whenever it has no
	 * leader: the log may have continued without any node that it knows.
	 */
	public void askAlso(ClusterConfig other) {
		this.callOrder.input();
		this.local.knows(other);
	}

	/**
	 * Prevents this node from starting an empty log in its present configuration, and
	 * from helping others to do so, because a log with entries has already reached a
	 * later one. Otherwise has no effect.
	 */
	public void awaitBeginning(ClusterConfig reached) {
		this.callOrder.input();
		if (this.local.log().isUntouched()) {
			this.epoch.sequencePaxos().obey(Ballot.beginning(reached.configurationId()));
		}
	}

	/**
	 * Starts an empty log with the stop-sign of another log, after which both continue in
	 * the same configuration. Nodes that can't do this learn it from others. Has no
	 * effect if the log has entries.
	 */
	public void begin(Entry.StopSign beginning) {
		this.callOrder.input();
		this.local.log().begin(beginning);
	}

	private void checkFollows(ClusterConfig next) {
		if (next.configurationId() <= this.local.cluster().configurationId()) {
			throw new IllegalArgumentException(
					"%s does not follow %s: its id must be higher".formatted(next, this.local.cluster()));
		}
	}

	/**
	 * Withdraws a pending stop-sign of this node by proposing an entry without effect
	 * under the same id. One of the two is decided, and {@link Notice.Decided} shows
	 * which: a stop-sign that names the present configuration ends nothing.
	 * @param id id that {@link #reconfigure} returned
	 */
	public void withdraw(ProposalId id) {
		this.callOrder.input();
		this.proposals.withdraw(id);
	}

	/**
	 * Requests a read barrier: an index below which all entries lie whose decision had
	 * been reported anywhere before this call.
	 * @return id of the barrier; a {@link Notice.BarrierReached} names the highest
	 * reached one
	 * @throws LogSealedException if the configuration has ended
	 */
	public long readBarrier() {
		this.callOrder.request();
		return this.barriers.ask();
	}

	/**
	 * Drops the entries below an index on every node, and the snapshot if it ends below
	 * the index. Waits while another node is fetching that snapshot. A
	 * {@link Notice.Compacted} reports when this node is done. The order is sent to the
	 * other nodes once; a node that misses it trims with the next one.
	 * @param index first index to keep, or {@code null} to trim as much as possible
	 * @return first index that will be kept
	 * @throws CompactionException if this node is not the leader, or the index can't be
	 * trimmed yet
	 */
	public long trim(@Nullable Long index) {
		this.callOrder.input();
		return this.compactor.trim(index, this.epoch.sequencePaxos().role());
	}

	/**
	 * Replaces the entries below an index by a snapshot. Waits while another node is
	 * fetching the previous snapshot. A {@link Notice.Compacted} reports when this node
	 * is done.
	 * @param index first index to keep, or {@code null} for everything that is decided
	 * @param localOnly whether only this node takes a snapshot
	 * @return first index that will be kept
	 * @throws CompactionException if there is no folder, or the index can't be
	 * snapshotted yet
	 */
	public long snapshot(@Nullable Long index, boolean localOnly) {
		this.callOrder.input();
		return this.compactor.snapshot(index, localOnly);
	}

	/**
	 * Replaces the beginning of the log by a snapshot of another node, for an owner that
	 * trusts that snapshot more than its own. The log keeps running; a
	 * {@link Notice.Renewed} reports the end.
	 * @return number of entries that the snapshot will cover at least
	 * @throws CompactionException if no entry follows the present snapshot
	 */
	public long renew(NodeId from) {
		this.callOrder.input();
		return this.compactor.renew(from);
	}

	/**
	 * Keeps all entries from an index on: trims and snapshots beyond it, requested by any
	 * node, wait until this method is called again. A snapshot that this node needs to
	 * catch up replaces the entries nevertheless.
	 * @param index first index to keep, or {@link Long#MAX_VALUE} to keep none
	 */
	public void keepFrom(long index) {
		this.compactor.keepFrom(index);
	}

	/**
	 * Accepts a finished task. A {@link Notice} reports the outcome.
	 * @param task task from {@link Effects#snapshot()}
	 */
	public void made(SnapshotTask task) {
		this.callOrder.input();
		this.compactor.made(task);
	}

	/**
	 * Reports that a connection to a peer is open again. Messages that were in flight on
	 * the previous one are lost.
	 */
	public void reconnected(NodeId peer) {
		this.callOrder.input();
		this.lasting.branch().connected(peer);
		this.epoch.peers().hasConnection(peer, true);
		this.epoch.heartbeats().election().reconnected(peer);
		this.epoch.sequencePaxos().role().reconnected(peer);
	}

	/**
	 * Reports that the connection to a peer is lost and could not be reopened. If that
	 * peer is the leader, it counts as unreachable in this heartbeat round, unless
	 * {@link #reconnected(NodeId)} is called before the round ends. A false alarm costs a
	 * short delay.
	 */
	public void disconnected(NodeId peer) {
		this.callOrder.input();
		this.lasting.branch().disconnected(peer);
		this.epoch.peers().hasConnection(peer, false);
		this.epoch.heartbeats().election().disconnected(peer);
	}

	/**
	 * Starts an election with a ballot above all that this node knows, if it may lead.
	 */
	public void tryBecomeLeader() {
		this.callOrder.input();
		this.epoch.heartbeats().takeOver(TakeOver.ASKED);
	}

	/**
	 * Sets the priority with which this node becomes the leader. Must not be negative;
	 * the highest priority wins.
	 */
	public void setPriority(int priority) {
		this.callOrder.input();
		this.epoch.heartbeats().election().setPriority(priority);
	}

	/**
	 * Asks the most up-to-date follower to take over, before this node stops. Has no
	 * effect if this node is not the leader.
	 * @return whether there is a connected follower that is in sync
	 */
	public boolean handOver() {
		this.callOrder.input();
		return this.epoch.sequencePaxos().handOver(this.epoch.peers()::isConnected);
	}

	/**
	 * Returns the effects of all inputs since the previous call.
	 * @return effects to carry out; {@link #written()} has to be called afterwards in any
	 * case
	 */
	public Effects drain() {
		this.compactor.keepUp();
		flush();
		if (this.delivery.isLeaving()) {
			this.epoch.sequencePaxos().role().leave();
		}
		this.epoch.sequencePaxos().role().announce();
		this.callOrder.drained();
		return this.local.outbox().take(this.local.log().takeWrites());
	}

	/**
	 * Handles a message between {@link #drain()} and {@link #written()}, as far as it
	 * needs no write: reads and decisions. So these don't wait for a slow disk.
	 * @return whether the message is done. Otherwise, pass it to {@link #onMessage} after
	 * {@link #written()}
	 */
	public boolean onMessageDuringWrite(Envelope envelope) {
		this.callOrder.duringWrite();
		return this.epoch.isSteady() && envelope.to().equals(this.local.self())
				&& this.epoch.onMessageDuringWrite(envelope);
	}

	/**
	 * Returns the messages and notices that the inputs since {@link #drain()} have
	 * caused, and that need not wait for its write.
	 * @return effects without writes; {@link #written()} is not called for them
	 */
	public Effects drainDuringWrite() {
		this.callOrder.duringWrite();
		if (this.epoch.isSteady()) {
			RoleState role = this.epoch.sequencePaxos().role();
			role.serveDuringWrite(this.proposals, this.barriers);
			this.delivery.deliver();
			role.flush();
		}
		return this.local.outbox().take(List.of());
	}

	/** Reports that the writes of the last {@link #drain()}, if any, are durable. */
	public void written() {
		boolean first = this.callOrder.written();
		boolean logChanged = this.local.log().written();
		this.local.outbox().written();
		this.epoch.sequencePaxos().role().written();
		if (first) {
			this.epoch.heartbeats().election().startRound();
		}
		if (logChanged) {
			flush();
		}
		if (this.delivery.isLeaving()) {
			goOn();
		}
	}

	/** Enters the configuration that the decided log has reached. */
	private void goOn() {
		NodeId leader = leader();
		List<NodeId> nodes = this.local.cluster().nodes();
		this.local.goOn();
		this.proposals.goOn();
		this.barriers.goOn();
		this.delivery.hasLeft();
		this.local.tellMembers();
		this.epoch = this.epoch.next(this.lasting, leader, nodes);
		nodes.forEach(this.lasting.branch()::warn);
	}

	/** Returns whether {@link #drain()} would return any effects. */
	public boolean hasEffects() {
		return this.callOrder.hasInput() || !this.local.outbox().isEmpty() || this.local.log().hasWrites()
				|| this.epoch.sequencePaxos().role().hasToAnnounce();
	}

	private void flush() {
		RoleState role = this.epoch.sequencePaxos().role();
		if (this.proposals.hasUnsent() || this.barriers.isRequestDue()) {
			role.serve(this.proposals, this.barriers);
		}
		this.delivery.deliver();
		this.source.giveOn();
		role.flush();
		this.epoch.sequencePaxos().reportLeader();
	}

	/** Returns this node's session number, which is part of its proposals. */
	public long session() {
		return this.proposals.session();
	}

	/** Returns the known leader, which may be this node, or {@code null}. */
	public @Nullable NodeId leader() {
		return this.epoch.sequencePaxos().leader();
	}

	/** Returns why this node last became the leader, or {@code null} if it never did. */
	public @Nullable TakeOver tookOver() {
		return this.epoch.heartbeats().election().tookOver();
	}

	/** Returns the indexes of the log in memory. */
	public LogIndexes indexes() {
		return this.local.log().indexes();
	}

	/** Returns the indexes of the log in the storage: the range that can be read now. */
	public LogIndexes durableIndexes() {
		return this.local.log().durableIndexes();
	}

	/** Returns a consistent snapshot of this replica's status. */
	public ReplicaStatus status() {
		return this.epoch.status(this.proposals);
	}

	/** Same as {@link LogReader#read(long)}, for what is in the storage. */
	public Optional<LogEntry<Payload>> read(long index) {
		return this.local.log().reader().read(index);
	}

	/** Same as {@link LogReader#read(long, long)}, for what is in the storage. */
	public Optional<List<LogEntry<Payload>>> read(long from, long to) {
		return this.local.log().reader().read(from, to);
	}

	/** Same as {@link LogReader#readDecidedSuffix(long)}, for what is in the storage. */
	public Optional<List<LogEntry<Payload>>> readDecidedSuffix(long from) {
		return this.local.log().reader().readDecidedSuffix(from);
	}

}
