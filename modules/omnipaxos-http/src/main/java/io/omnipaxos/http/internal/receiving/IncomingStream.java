package io.omnipaxos.http.internal.receiving;

import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.http.internal.recognising.StreamOpening;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.sending.PeerTraffic;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.node.wire.Frame;
import io.omnipaxos.node.wire.FrameCodec;
import io.omnipaxos.node.wire.FrameException;
import io.omnipaxos.node.wire.FrameReader;
import io.omnipaxos.support.internal.text.Repetitions;
import org.jspecify.annotations.Nullable;

/**
 * A stream from a peer. Passes on the messages in its frames until the body ends, the
 * peer opens a newer stream, or there is an error.
 */
public final class IncomingStream {

	private final StreamOpening opening;

	private final TransportHandler handler;

	private final PeerTraffic traffic;

	private final RivalWatch rivals;

	private @Nullable StreamRefusedException refusal;

	private volatile boolean heard;

	private volatile long heardNanos = System.nanoTime();

	private boolean cut;

	private Runnable connectionCut = () -> {
	};

	IncomingStream(StreamOpening opening, TransportHandler handler, PeerTraffic traffic, Repetitions repetitions) {
		this.opening = opening;
		this.handler = handler;
		this.traffic = traffic;
		this.rivals = new RivalWatch(opening, repetitions, System::nanoTime);
	}

	StreamOpening opening() {
		return this.opening;
	}

	RivalWatch rivals() {
		return this.rivals;
	}

	/**
	 * Reads the whole body in the calling thread.
	 * @throws StreamRefusedException if the stream is not accepted any more
	 * @throws IOException if the connection is lost
	 */
	void takeAll(InputStream body, FrameCodec codec) throws IOException, StreamRefusedException {
		CountedBody counted = new CountedBody(body, this::heard);
		ReadAhead input = new ReadAhead(counted);
		FrameReader frames = new FrameReader(input, codec);
		Set<Runnable> tasks = new LinkedHashSet<>();
		try {
			for (Frame frame = frames.read(); frame != null; frame = frames.read()) {
				counted.count();
				check(frame);
				tasks.add(deliver(frame, this.handler::take));
				if (!input.hasWholeFrame()) {
					runAll(tasks);
				}
			}
		}
		catch (FrameException ex) {
			throw refusal(ex);
		}
		finally {
			runAll(tasks);
		}
	}

	private static void runAll(Set<Runnable> tasks) {
		for (Iterator<Runnable> due = tasks.iterator(); due.hasNext();) {
			Runnable task = due.next();
			due.remove();
			task.run();
		}
	}

	static StreamRefusedException refusal(FrameException malformed) {
		return new StreamRefusedException((malformed.reason() == FrameException.Reason.TOO_LARGE) ? 413 : 400,
				String.valueOf(malformed.getMessage()),
				"Run the same version of the library with the same 'omnipaxos.limits' and"
						+ " 'omnipaxos.transport.max-frame-size' on every node.");
	}

	/** Handles a frame, in a thread for which others wait. */
	void take(Frame frame) throws StreamRefusedException {
		check(frame);
		deliver(frame, (log, messages) -> {
			this.handler.received(log, messages);
			return () -> {
			};
		});
	}

	private void check(Frame frame) throws StreamRefusedException {
		for (Envelope envelope : frame.messages()) {
			if (!envelope.from().equals(this.opening.from()) || !envelope.to().equals(this.opening.to())) {
				throw new StreamRefusedException(403,
						"The stream of %s contains a message from %s to %s".formatted(this.opening.from(),
								envelope.from(), envelope.to()),
						"A stream may only contain messages from its sender to its receiver.");
			}
		}
	}

	/**
	 * Ensures that a frame is delivered before {@link #refuse} returns, or not at all.
	 */
	private synchronized Runnable deliver(Frame frame, BiFunction<String, List<Envelope>, Runnable> way)
			throws StreamRefusedException {
		if (this.refusal != null) {
			throw this.refusal;
		}
		Runnable next = way.apply(frame.log(), frame.messages());
		this.rivals.delivered();
		return next;
	}

	void heard(int bytes) {
		this.traffic.received(bytes);
		this.heardNanos = System.nanoTime();
		this.heard = true;
	}

	/** Returns whether any data have arrived. */
	boolean isHeard() {
		return this.heard;
	}

	/** Returns the time since the last data arrived. */
	long silentNanos() {
		return System.nanoTime() - this.heardNanos;
	}

	/** Sets the action that closes the connection of this stream. */
	void comesThrough(Runnable cutting) {
		boolean late;
		synchronized (this) {
			this.connectionCut = cutting;
			late = this.cut;
		}
		if (late) {
			cutting.run();
		}
	}

	/**
	 * Closes the connection immediately, without waiting for a frame that would tell the
	 * peer why.
	 */
	void cut() {
		Runnable cutting;
		synchronized (this) {
			this.cut = true;
			cutting = this.connectionCut;
		}
		cutting.run();
	}

	/** Returns whether this stream accepts no more data. */
	synchronized boolean isOver() {
		return this.refusal != null;
	}

	/** Stops accepting data. The peer gets the reason when it sends the next frame. */
	synchronized void refuse(StreamRefusedException reason) {
		if (this.refusal == null) {
			this.refusal = reason;
		}
	}

}
