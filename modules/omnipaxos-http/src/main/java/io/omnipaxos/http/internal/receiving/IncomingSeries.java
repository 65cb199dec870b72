package io.omnipaxos.http.internal.receiving;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Function;

import io.omnipaxos.http.internal.recognising.SecretLock;
import io.omnipaxos.http.internal.recognising.ShortRequest;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.node.wire.FrameCodec;
import io.omnipaxos.node.wire.FrameException;
import org.jspecify.annotations.Nullable;

/**
 * A stream that arrives as a series of short requests. Each request is accepted once, and
 * in order. Thread-safe.
 */
final class IncomingSeries {

	private final IncomingStream stream;

	private final FrameCodec codec;

	private final SecretLock.@Nullable Opened opened;

	/** Received part of an incomplete frame. */
	private final ByteArrayOutputStream begun = new ByteArrayOutputStream();

	/** Number of bytes that are needed to read anything. */
	private long wanted = Integer.BYTES;

	private long next = 1;

	private boolean over;

	/**
	 * Creates a series without any requests.
	 * @param stream stream of which the requests are parts
	 * @param codec reads the frames
	 * @param opened checks the proof in each request, or {@code null} if there is no
	 * secret
	 */
	IncomingSeries(IncomingStream stream, FrameCodec codec, SecretLock.@Nullable Opened opened) {
		this.stream = stream;
		this.codec = codec;
		this.opened = opened;
	}

	IncomingStream stream() {
		return this.stream;
	}

	/**
	 * Checks a request before its body is read.
	 * @param headers returns the value of a header, or {@code null}
	 * @throws StreamRefusedException if the request does not prove the secret, or is not
	 * the next one
	 */
	synchronized void check(ShortRequest request, Function<String, @Nullable String> headers)
			throws StreamRefusedException {
		if (this.opened != null) {
			this.opened.check(request.step(), headers);
		}
		if (request.number() != this.next) {
			throw new StreamRefusedException(409,
					"Expected request %3$s of stream %2$s, not %1$s".formatted(request.number(),
							this.stream.opening().number(), this.next),
					"Send each request once, after the previous one was answered.");
		}
	}

	/**
	 * Handles the content of a request.
	 * @throws StreamRefusedException if the series has ended or was refused
	 */
	synchronized void take(ShortRequest request, byte[] body, Function<String, @Nullable String> headers)
			throws StreamRefusedException {
		check(request, headers);
		if (this.opened != null && !ShortRequest.digest(body).equals(request.digest())) {
			throw new StreamRefusedException(401, "The proof does not match the body",
					"Check whether a proxy changes requests.");
		}
		this.next++;
		this.over = true;
		this.stream.heard(body.length);
		this.begun.writeBytes(body);
		if (this.begun.size() >= this.wanted) {
			takeFrames(this.begun.toByteArray());
		}
		if (request.last() && this.begun.size() > 0) {
			throw new StreamRefusedException(400, "The series ended in the middle of a frame", "Send all of it.");
		}
		this.over = request.last();
	}

	/** Returns whether the series has ended or was refused. */
	synchronized boolean isOver() {
		return this.over;
	}

	private void takeFrames(byte[] bytes) throws StreamRefusedException {
		int from = 0;
		this.wanted = Integer.BYTES;
		try {
			while (bytes.length - from >= this.wanted) {
				int length = ByteBuffer.wrap(bytes).getInt(from);
				this.codec.checkLength(length);
				this.wanted = (long) Integer.BYTES + length;
				if (bytes.length - from >= this.wanted) {
					this.stream.take(this.codec.decode(bytes, from + Integer.BYTES, length));
					from += (int) this.wanted;
					this.wanted = Integer.BYTES;
				}
			}
		}
		catch (FrameException ex) {
			throw IncomingStream.refusal(ex);
		}
		this.begun.reset();
		this.begun.write(bytes, from, bytes.length - from);
	}

}
