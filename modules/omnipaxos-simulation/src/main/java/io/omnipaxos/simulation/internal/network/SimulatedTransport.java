package io.omnipaxos.simulation.internal.network;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.PeerStorageIds.Recognition;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.node.wire.Frame;
import io.omnipaxos.node.wire.FrameCodec;
import io.omnipaxos.node.wire.FrameException;
import io.omnipaxos.node.wire.FrameFormat;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import org.jspecify.annotations.Nullable;

/**
 * Connects a process to the others. Nodes send greetings continuously, and are connected
 * as long as these arrive. Data from a peer are handled in order by a thread of the
 * receiver.
 */
final class SimulatedTransport implements Transport {

	private static final Duration GREETING = Duration.ofMillis(200);

	private static final long SILENCE = 3 * GREETING.toNanos();

	private static final FrameCodec CODEC = new FrameCodec(FrameFormat.CBOR, 64 << 20);

	private final SimulatedNetwork network;

	private final SimulatedProcess process;

	private final Map<NodeId, Peer> others = new TreeMap<>();

	private @Nullable LocalNode self;

	private @Nullable TransportHandler handler;

	private @Nullable Peers peers;

	SimulatedTransport(SimulatedNetwork network, SimulatedProcess process) {
		this.network = network;
		this.process = process;
	}

	@Override
	public void start(LocalNode node, TransportHandler receiver) {
		this.self = node;
		this.peers = node.peers();
		this.handler = receiver;
		this.network.join(node.pid(), this);
		greet();
	}

	private void greet() {
		LocalNode node = this.self;
		Peers known = this.peers;
		if (node != null && known != null) {
			known.addresses()
				.keySet()
				.forEach(
						(peer) -> this.network.send(node.pid(), peer, new Packet.Hello(this, node.storageId(), known)));
			this.others.values().forEach(Peer::listen);
			this.process.startIn(GREETING, "greetings", this::greet);
		}
	}

	@Override
	public boolean canChangePeers() {
		return true;
	}

	@Override
	public void changePeers(Peers next) {
		this.peers = next;
	}

	@Override
	public void send(String log, List<Envelope> messages) {
		LocalNode node = this.self;
		if (node == null) {
			return;
		}
		Map<NodeId, List<Envelope>> byPeer = new LinkedHashMap<>();
		messages.forEach((message) -> byPeer.computeIfAbsent(message.to(), (peer) -> new ArrayList<>()).add(message));
		byPeer.forEach((to, envelopes) -> {
			Peer peer = this.others.get(to);
			if (peer != null && peer.connected) {
				this.network.send(node.pid(), to, new Packet.Frame(this, encode(new Frame(log, envelopes))));
			}
		});
	}

	private static byte[] encode(Frame frame) {
		try {
			return CODEC.encode(frame);
		}
		catch (FrameException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Called by the simulation when a packet arrives. */
	void arrived(NodeId from, Packet packet) {
		if (this.self != null && this.process.isAlive()) {
			this.others.computeIfAbsent(from, Peer::new).take(packet);
		}
	}

	@Override
	public Map<NodeId, PeerConnection> connections() {
		Map<NodeId, PeerConnection> connections = new HashMap<>();
		Peers known = this.peers;
		if (known != null) {
			known.addresses().keySet().forEach((node) -> {
				Peer peer = this.others.get(node);
				boolean connected = peer != null && peer.connected;
				connections.put(node,
						new PeerConnection(connected, connected ? "simulated" : "not reachable", 0, 0, 0, 0));
			});
		}
		return connections;
	}

	@Override
	public void close() {
		this.self = null;
		this.handler = null;
	}

	/** State of another node. */
	private final class Peer {

		private final NodeId pid;

		private final Queue<Packet> arrived = new ArrayDeque<>();

		private boolean busy;

		private boolean connected;

		/** Process to which it is connected. */
		private @Nullable SimulatedTransport life;

		private long heardAt;

		Peer(NodeId pid) {
			this.pid = pid;
		}

		void take(Packet packet) {
			this.arrived.add(packet);
			if (!this.busy) {
				this.busy = true;
				SimulatedTransport.this.process.start("from-" + this.pid.value(), this::handleAll);
			}
		}

		private void handleAll() {
			try {
				for (Packet next = this.arrived.poll(); next != null; next = this.arrived.poll()) {
					handle(next);
				}
			}
			finally {
				this.busy = false;
			}
		}

		private void handle(Packet packet) {
			LocalNode node = SimulatedTransport.this.self;
			TransportHandler receiver = SimulatedTransport.this.handler;
			Peers known = SimulatedTransport.this.peers;
			if (node == null || receiver == null || known == null) {
				return;
			}
			if (packet instanceof Packet.Hello hello) {
				try {
					greeted(node, receiver, known, hello);
				}
				catch (StorageException ex) {
					// A peer is not accepted before its identity was stored.
				}
			}
			else if (packet instanceof Packet.Replaced replaced) {
				receiver.replaced(this.pid, replaced.configurationId());
			}
			else if (packet instanceof Packet.Frame frame && this.connected && frame.life() == this.life) {
				received(receiver, frame.bytes());
			}
		}

		private void received(TransportHandler receiver, byte[] bytes) {
			try {
				Frame frame = CODEC.decode(bytes, 0, bytes.length);
				receiver.received(frame.log(), frame.messages());
			}
			catch (FrameException ex) {
				throw new IllegalStateException("A node has sent what no node can read", ex);
			}
		}

		private void greeted(LocalNode node, TransportHandler receiver, Peers known, Packet.Hello hello) {
			if (!hello.peers().contain(node.pid())) {
				return;
			}
			if (!known.contain(this.pid)) {
				receiver.met(this.pid, "");
				return;
			}
			if (hello.life() != this.life) {
				disconnect(receiver);
				this.life = hello.life();
			}
			Recognition found = recognise(node, hello);
			if (found == Recognition.REPLACED) {
				SimulatedTransport.this.network.send(node.pid(), this.pid,
						new Packet.Replaced(known.configuration().configurationId()));
			}
			if (found == Recognition.DOUBTFUL || (found == Recognition.REPLACED && !hello.peers().learner())) {
				disconnect(receiver);
				return;
			}
			this.heardAt = SimulatedTransport.this.process.now();
			if (!this.connected) {
				this.connected = true;
				receiver.connected(this.pid);
			}
		}

		/**
		 * Checks whether a peer has returned without its storage, and so without its
		 * promises.
		 */
		private Recognition recognise(LocalNode node, Packet.Hello hello) {
			Recognition worst = Recognition.KNOWN;
			for (PeerStorageIds memory : node.peerStorageIds().since(hello.peers().oldest())) {
				Recognition found = memory.recognise(this.pid, hello.storageId());
				if (found == Recognition.KNOWN
						&& !memory.peerStorageId(this.pid).equals(Optional.of(hello.storageId()))) {
					memory.rememberPeer(this.pid, hello.storageId());
				}
				worst = (found.compareTo(worst) > 0) ? found : worst;
			}
			return worst;
		}

		/** Detects that a peer is silent. */
		void listen() {
			TransportHandler receiver = SimulatedTransport.this.handler;
			if (this.connected && receiver != null && SimulatedTransport.this.process.now() - this.heardAt > SILENCE) {
				disconnect(receiver);
			}
		}

		private void disconnect(TransportHandler receiver) {
			if (this.connected) {
				this.connected = false;
				receiver.disconnected(this.pid);
			}
		}

	}

}
