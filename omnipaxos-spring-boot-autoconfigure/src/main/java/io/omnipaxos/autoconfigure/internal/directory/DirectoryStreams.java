package io.omnipaxos.autoconfigure.internal.directory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.PeerStreamServer;
import io.omnipaxos.http.PeerStreams;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.http.StreamSettings;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.node.wire.FrameCodec;

/**
 * Transport of a node whose peers are on the same machine. It listens at a separate port,
 * which other machines can't reach.
 */
final class DirectoryStreams extends TransportDecorator {

	private static final int ATTEMPTS = 20;

	private final SharedDirectory directory;

	private final PeerStreamServer server;

	private DirectoryStreams(SharedDirectory directory, PeerStreams streams, PeerStreamServer server) {
		super(streams);
		this.directory = directory;
		this.server = server;
	}

	/** Starts to listen. */
	static DirectoryStreams open(SharedDirectory directory, NodeId self, Limits limits) {
		StreamSecurity security = StreamSecurity.ofSecret(directory.secret());
		try {
			for (int attempt = 1;; attempt++) {
				InetSocketAddress free = freePort();
				PeerStreams streams = new PeerStreams(settings(limits), security, Map.of(self, addressOf(free)));
				try {
					return new DirectoryStreams(directory, streams, new PeerStreamServer(streams, free));
				}
				catch (BindException ex) {
					// Another program was faster.
					if (attempt == ATTEMPTS) {
						throw ex;
					}
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("This node can't listen for others on this machine", ex);
		}
	}

	private static InetSocketAddress freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
			return new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
		}
	}

	private static URI addressOf(InetSocketAddress socket) {
		return URI.create("http://127.0.0.1:" + socket.getPort());
	}

	private static StreamSettings settings(Limits limits) {
		StreamSettings usual = StreamSettings.DEFAULTS;
		int frame = (int) Math.max(usual.maxFrameBytes(), FrameCodec.requiredFrameBytes(limits));
		return new StreamSettings(usual.path(), frame, usual.connectTimeout(), usual.answerTimeout(),
				usual.silenceTimeout(), usual.minBackoff(), Duration.ofMillis(200), usual.closeTimeout(),
				usual.maxQueuedMessages(), Math.max(usual.maxQueuedBytes(), frame));
	}

	@Override
	public void start(LocalNode self, TransportHandler handler) {
		super.start(self, handler);
		if (self.pid().equals(SharedDirectory.WRITER)) {
			this.directory.publish(addressOf(this.server.address()));
		}
	}

	@Override
	public void close() {
		super.close();
		this.server.close();
	}

}
