package io.omnipaxos.test.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.omnipaxos.core.Effects;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.test.internal.simulation.WholeContentFolder;

/**
 * A replica whose peers are simulated by the test. Sent messages are recorded, and its
 * disk is fast.
 */
public final class ReplicaUnderTest {

	private final NodeId self;

	private final OmniPaxos core;

	private final Storage storage;

	private final List<Envelope> sent = new ArrayList<>();

	private final List<Notice> notices = new ArrayList<>();

	/** Starts a replica on a storage. */
	public ReplicaUnderTest(ClusterConfig cluster, NodeId self, Storage storage) {
		this.self = self;
		this.storage = storage;
		ServerConfig server = ServerConfig.of(self).withResendMessageTickTimeout(2);
		this.core = new OmniPaxos(cluster, server, storage, new WholeContentFolder(0));
		drain();
		settle();
	}

	/** Returns the replica itself. */
	public OmniPaxos core() {
		return this.core;
	}

	/** Passes an input to the replica, and carries out all effects. */
	public void give(Consumer<OmniPaxos> input) {
		input.accept(this.core);
		settle();
	}

	/** Delivers a message of the same configuration. */
	public void receive(NodeId from, Message message) {
		give((replica) -> replica.onMessage(new Envelope(from, this.self, 1, message)));
	}

	private void settle() {
		while (this.core.hasEffects()) {
			drain();
		}
	}

	private void drain() {
		Effects effects = this.core.drain();
		this.sent.addAll(effects.messages());
		this.notices.addAll(effects.notices());
		if (!effects.writes().isEmpty()) {
			this.storage.write(effects.writes());
		}
		this.core.written();
		effects.readings().forEach((reading) -> reading.read(this.storage).ifPresent(this.sent::add));
	}

	/**
	 * Returns the messages of a kind that were sent to a peer since the last
	 * {@link #forget()}.
	 */
	public <M extends Message> List<M> sent(NodeId to, Class<M> kind) {
		return this.sent.stream()
			.filter((envelope) -> envelope.to().equals(to) && kind.isInstance(envelope.message()))
			.map((envelope) -> kind.cast(envelope.message()))
			.toList();
	}

	/** Returns the notices since the last {@link #forget()}. */
	public List<Notice> notices() {
		return this.notices;
	}

	/** Clears all recorded messages and notices. */
	public void forget() {
		this.sent.clear();
		this.notices.clear();
	}

	/**
	 * Returns the entry that node 1 proposed in its first session with a sequence number.
	 */
	public static Entry entry(long seq, String text) {
		return new Entry.Command(new ProposalId(new NodeId(1), 1, seq), Payload.ofText(text));
	}

	/** Returns entries of node 1, with consecutive numbers from one on. */
	public static List<Entry> entries(int from, int to) {
		return Scenario.numbers(from, to).stream().map((text) -> entry(Long.parseLong(text), text)).toList();
	}

	/** Returns the session table of node 1's first {@code seq} proposals. */
	public static SessionTable sessions(long seq) {
		ProposalId last = new ProposalId(new NodeId(1), 1, seq);
		return new SessionTable(List.of(last));
	}

	/** Writes a log as if three nodes had accepted and decided it in a ballot. */
	public static void prepare(Storage storage, Ballot ballot, List<Entry> entries, long decided) {
		storage.write(List.of(new StorageOp.StartSession(1, ClusterConfig.of(1, 1, 2, 3)),
				new StorageOp.SetPromise(ballot), new StorageOp.SetAcceptedRound(ballot),
				new StorageOp.Append(0, entries), new StorageOp.SetDecided(decided,
						(decided > 0) ? sessions(entries.get((int) decided - 1).id().seq()) : SessionTable.EMPTY)));
	}

}
