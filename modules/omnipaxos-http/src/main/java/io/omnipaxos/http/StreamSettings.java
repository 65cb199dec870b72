package io.omnipaxos.http;

import java.time.Duration;

/**
 * Settings of a node's peer streams.
 *
 * @param path path of the streams on the web servers of all nodes, with a leading slash
 * @param maxFrameBytes maximum size of a frame, for both directions
 * @param connectTimeout timeout for new connections
 * @param answerTimeout time in which a peer has to accept a stream, and to confirm its
 * end
 * @param silenceTimeout time after which this node reconnects to a peer that sends
 * nothing, or accepts none of the waiting messages
 * @param minBackoff pause before the first attempt to reconnect
 * @param maxBackoff maximum pause between two attempts
 * @param closeTimeout time in which peers have to end their streams when this node stops
 * @param maxQueuedMessages maximum number of messages that wait for a peer; heartbeats
 * and read barriers are counted separately, with the same limit
 * @param maxQueuedBytes maximum size of the messages that wait for a peer, counted in the
 * same way; at least the maximum frame size
 */
public record StreamSettings(String path, int maxFrameBytes, Duration connectTimeout, Duration answerTimeout,
		Duration silenceTimeout, Duration minBackoff, Duration maxBackoff, Duration closeTimeout, int maxQueuedMessages,
		long maxQueuedBytes) {

	/** Default settings, with the path {@code /omnipaxos/stream}. */
	public static final StreamSettings DEFAULTS = new StreamSettings("/omnipaxos/stream", 32 << 20,
			Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofMillis(50),
			Duration.ofSeconds(1), Duration.ofSeconds(1), 100_000, 64 << 20);

	public StreamSettings {
		if (!path.startsWith("/") || path.endsWith("/")) {
			throw new IllegalArgumentException(
					"The path of the peer streams must start with a slash and not end with one: '%s'".formatted(path));
		}
		if (maxQueuedBytes < maxFrameBytes) {
			throw new IllegalArgumentException(
					"The maximum frame size, %s bytes, must not exceed the queue size, %s bytes"
						.formatted(maxFrameBytes, maxQueuedBytes));
		}
	}

}
