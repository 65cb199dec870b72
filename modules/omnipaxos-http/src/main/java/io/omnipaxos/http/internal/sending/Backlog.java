package io.omnipaxos.http.internal.sending;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.http.internal.sending.SendQueue.Queued;
import io.omnipaxos.node.wire.Frame;
import io.omnipaxos.node.wire.FrameCodec;
import io.omnipaxos.node.wire.FrameException;
import io.omnipaxos.node.wire.FrameWriter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages that wait for a stream, which are sent in chunks. A chunk contains all
 * waiting messages, up to a size above which larger writes are not faster. If a long
 * message exceeds that size, its chunk is divided into slices. Any thread may add
 * messages; one at a time may take them.
 */
final class Backlog {

	private static final Logger logger = LoggerFactory.getLogger(Backlog.class);

	private static final int CHUNK_BYTES = 256 << 10;

	/**
	 * Maximum size of a frame that combines an urgent message with following ones, so
	 * that these do not delay it.
	 */
	private static final int URGENT_FRAME_BYTES = 16 << 10;

	private final SendQueue queue;

	private final FrameCodec codec;

	private final PeerTraffic traffic;

	private final FrameWriter writer;

	/** Unsent rest of the last chunk. */
	private volatile @Nullable Chunk rest;

	private volatile boolean ending;

	Backlog(SendQueue queue, FrameCodec codec, PeerTraffic traffic) {
		this.queue = queue;
		this.codec = codec;
		this.traffic = traffic;
		this.writer = new FrameWriter(codec);
	}

	/** Adds a message, unless there is no room for it. */
	boolean offer(String log, Envelope envelope) {
		return this.queue.offer(log, envelope);
	}

	/** Whether everything was sent. */
	boolean isEmpty() {
		return this.rest == null && (this.ending || this.queue.isEmpty());
	}

	/** Sends only the rest of the present chunk, and no further messages. */
	void endWithRest() {
		this.ending = true;
	}

	/** Drops all messages, including those of a partly sent chunk. */
	void clear() {
		Chunk forgotten = this.rest;
		this.rest = null;
		this.traffic.dropped(this.queue.clear() + ((forgotten != null) ? forgotten.messages() : 0));
	}

	/** Returns the next bytes to send, or {@code null} if there are none. */
	@Nullable ByteBuffer nextSlice() {
		Chunk chunk = this.rest;
		if (chunk == null && !this.ending) {
			chunk = nextChunk();
		}
		if (chunk == null) {
			return null;
		}
		ByteBuffer slice = chunk.next(CHUNK_BYTES);
		this.traffic.sent(chunk.hasLeft() ? chunk.messages() : 0, slice.remaining());
		this.rest = chunk.hasLeft() ? null : chunk;
		return slice;
	}

	private @Nullable Chunk nextChunk() {
		int messages = 0;
		for (Queued first = this.queue.poll(); first != null; first = this.queue.poll()) {
			messages += write(frame(first));
			if (this.writer.size() >= CHUNK_BYTES) {
				break;
			}
		}
		return (this.writer.size() > 0) ? new Chunk(this.writer.take(), messages) : null;
	}

	/** Combines consecutive messages of the same log. */
	private Frame frame(Queued first) {
		List<Envelope> messages = new ArrayList<>();
		boolean urgent = SendQueue.isUrgent(first.envelope().message());
		long room = Math.min(urgent ? URGENT_FRAME_BYTES : CHUNK_BYTES, this.codec.maxFrameBytes());
		for (Queued next = first; next != null; next = this.queue.poll(first.log(), room)) {
			messages.add(next.envelope());
			room -= next.size();
		}
		return new Frame(first.log(), messages);
	}

	private int write(Frame frame) {
		try {
			this.writer.write(frame);
			return frame.messages().size();
		}
		catch (FrameException ex) {
			logger.error("Log '{}' is blocked by a message that exceeds the maximum frame size: {}", frame.log(),
					ex.getMessage());
			this.traffic.dropped(frame.messages().size());
			return 0;
		}
	}

	/**
	 * Frames that are sent together. They are sent in one slice, unless they contain so
	 * long a message that the peer would seem to accept nothing for too long. For one
	 * thread at a time.
	 */
	private static final class Chunk {

		private final ByteBuffer bytes;

		private final int messages;

		/**
		 * Creates a chunk.
		 * @param bytes content of the frames
		 * @param messages number of messages in them
		 */
		Chunk(byte[] bytes, int messages) {
			this.bytes = ByteBuffer.wrap(bytes);
			this.messages = messages;
		}

		int messages() {
			return this.messages;
		}

		/** Whether the whole chunk was sent. */
		boolean hasLeft() {
			return !this.bytes.hasRemaining();
		}

		/** Returns the next bytes without copying them, up to a maximum number. */
		ByteBuffer next(int maxBytes) {
			int length = Math.min(maxBytes, this.bytes.remaining());
			ByteBuffer slice = this.bytes.slice(this.bytes.position(), length);
			this.bytes.position(this.bytes.position() + length);
			return slice;
		}

	}

}
