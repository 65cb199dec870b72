package io.omnipaxos.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.message.ReadMessage.FollowerBarrierRequest;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageOp;
import org.jspecify.annotations.Nullable;

/**
 * A replica whose peers are simulated by the test, which sends and receives their
 * messages.
 */
public final class SingleReplica {

	public static final NodeId SELF = new NodeId(1);

	public final MemoryStorage storage = new MemoryStorage();

	/** The same storage, as the replica sees it. */
	public final ToldStorage disk = new ToldStorage(this.storage);

	public final List<Envelope> sent = new ArrayList<>();

	public final List<Notice> notices = new ArrayList<>();

	public final List<List<StorageOp>> writes = new ArrayList<>();

	private ClusterConfig cluster;

	private final ServerConfig server;

	private final @Nullable SnapshotFolder folder;

	/** Requested snapshots. */
	public final Deque<SnapshotTask> asked = new ArrayDeque<>();

	private final boolean makesSnapshots;

	private OmniPaxos replica;

	public SingleReplica(ClusterConfig cluster) {
		this(cluster, settings(), null);
	}

	public SingleReplica(ClusterConfig cluster, ServerConfig server, @Nullable SnapshotFolder folder) {
		this(cluster, server, folder, false);
	}

	private SingleReplica(ClusterConfig cluster, ServerConfig server, @Nullable SnapshotFolder folder,
			boolean makesSnapshots) {
		this.cluster = cluster;
		this.server = server;
		this.folder = folder;
		this.makesSnapshots = makesSnapshots;
		this.replica = newReplica();
		settle();
	}

	/** Returns a replica whose snapshots are created by the test, see {@link #asked}. */
	public static SingleReplica askingForSnapshots(ClusterConfig cluster) {
		return new SingleReplica(cluster, settings(), null, true);
	}

	private OmniPaxos newReplica() {
		return this.makesSnapshots ? OmniPaxos.askingForSnapshots(this.cluster, this.server, this.disk, "")
				: new OmniPaxos(this.cluster, this.server, this.disk, this.folder);
	}

	public static ServerConfig settings() {
		return ServerConfig.of(SELF).withElectionTickTimeout(5).withResendMessageTickTimeout(10);
	}

	public OmniPaxos replica() {
		return this.replica;
	}

	/** Restarts the replica, which loses everything that was not written. */
	public void restart() {
		restartIn(this.cluster);
	}

	public void restartIn(ClusterConfig other) {
		this.cluster = other;
		this.replica = newReplica();
		settle();
	}

	public void tick(int ticks) {
		for (int i = 0; i < ticks; i++) {
			this.replica.tick();
			settle();
		}
	}

	public void hear(long from, Message message) {
		this.replica.onMessage(new Envelope(new NodeId(from), SELF, this.cluster.configurationId(), message));
		settle();
	}

	/** Makes the replica adopt a leader's log, of which a part is decided. */
	public void follow(Ballot ballot, List<Entry> entries, long decided) {
		LogPosition empty = new LogPosition(Ballot.NONE, 0, 0);
		long leader = ballot.pid().value();
		hear(leader, new Prepare(ballot, empty));
		hear(leader, new AcceptSync(ballot, empty, 0, entries, 0));
		hear(leader, new AcceptDecide(ballot, entries.size(), List.of(), decided));
	}

	/** Carries out all effects until there are no more. */
	public void settle() {
		while (this.replica.hasEffects()) {
			Effects effects = this.replica.drain();
			this.sent.addAll(effects.messages());
			this.notices.addAll(effects.notices());
			if (effects.snapshot() != null) {
				this.asked.add(effects.snapshot());
			}
			if (!effects.writes().isEmpty()) {
				this.writes.add(effects.writes());
				this.storage.write(effects.writes());
			}
			this.replica.written();
			effects.readings().forEach((reading) -> reading.read(this.storage).ifPresent(this.sent::add));
		}
	}

	/**
	 * Carries out all effects of a replica, and returns the messages that it has sent.
	 */
	static List<Message> settle(OmniPaxos replica, Storage storage) {
		List<Message> sent = new ArrayList<>();
		while (replica.hasEffects()) {
			Effects effects = replica.drain();
			effects.messages().forEach((envelope) -> sent.add(envelope.message()));
			if (!effects.writes().isEmpty()) {
				storage.write(effects.writes());
			}
			replica.written();
		}
		return sent;
	}

	/** Returns the messages of a kind to a node, and clears all recorded messages. */
	public <M extends Message> List<M> sentTo(long to, Class<M> kind) {
		List<M> found = this.sent.stream()
			.filter((envelope) -> envelope.to().equals(new NodeId(to)))
			.map(Envelope::message)
			.filter(kind::isInstance)
			.map(kind::cast)
			.toList();
		this.sent.clear();
		return found;
	}

	/**
	 * Returns the barriers that it has asked its leader for, and clears all recorded
	 * messages.
	 */
	public List<BarrierRequest> barriersAskedOf(long leader) {
		return sentTo(leader, FollowerBarrierRequest.class).stream().map(FollowerBarrierRequest::request).toList();
	}

	public <N extends Notice> List<N> noticed(Class<N> kind) {
		return this.notices.stream().filter(kind::isInstance).map(kind::cast).toList();
	}

}
