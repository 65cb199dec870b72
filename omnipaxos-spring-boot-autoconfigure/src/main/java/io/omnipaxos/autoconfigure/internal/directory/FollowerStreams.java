package io.omnipaxos.autoconfigure.internal.directory;

import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.Transport.Peers;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.node.TransportHandler;
import org.jspecify.annotations.Nullable;

/** Transport of an instance that follows the writer, wherever that is. */
final class FollowerStreams extends TransportDecorator {

	private final Supplier<@Nullable URI> writer;

	private @Nullable Peers peers;

	private @Nullable URI address;

	private volatile boolean closed;

	/**
	 * Creates a transport.
	 * @param streams streams of this instance's node
	 * @param writer returns where the writer was last
	 */
	FollowerStreams(DirectoryStreams streams, Supplier<@Nullable URI> writer) {
		super(streams);
		this.writer = writer;
	}

	@Override
	public synchronized void start(LocalNode self, TransportHandler handler) {
		this.peers = self.peers();
		this.address = this.writer.get();
		super.start(new LocalNode(self.cluster(), self.pid(), self.configurationId(), self.storageId(),
				self.peerStorageIds(), self.config(), located(self.peers())), handler);
	}

	@Override
	public synchronized void changePeers(Peers next) {
		this.peers = next;
		super.changePeers(located(next));
	}

	/** Adds where the writer is, or leaves it out as long as that is not known. */
	private Peers located(Peers next) {
		Map<NodeId, String> addresses = new TreeMap<>(next.addresses());
		URI known = this.address;
		if (known != null) {
			addresses.put(SharedDirectory.WRITER, known.toString());
		}
		else {
			addresses.remove(SharedDirectory.WRITER);
		}
		return new Peers(next.configuration(), addresses, next.learner(), next.oldest());
	}

	/** Returns whether a writer has started: only then does it publish its address. */
	synchronized boolean hasSeenWriter() {
		return this.address != null;
	}

	boolean reachesWriter() {
		PeerConnection connection = connections().get(SharedDirectory.WRITER);
		return connection != null && connection.connected();
	}

	/**
	 * Connects to the writer's new address, if it has one.
	 * @return whether it has
	 */
	synchronized boolean followMovedWriter() {
		URI found = this.writer.get();
		Peers present = this.peers;
		if (found == null || found.equals(this.address) || present == null) {
			return false;
		}
		// A new stream does not wait for the pauses of the old one.
		this.address = null;
		changePeers(present);
		this.address = found;
		changePeers(present);
		return true;
	}

	boolean isClosed() {
		return this.closed;
	}

	@Override
	public void close() {
		this.closed = true;
		super.close();
	}

}
