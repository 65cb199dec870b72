package io.omnipaxos.http.internal.receiving;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.omnipaxos.http.internal.recognising.StreamOpening;
import io.omnipaxos.support.internal.text.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that two processes use the same pid. A process gives each new stream a higher
 * number. So if a client keeps trying to open a stream with a lower number than the open
 * one, while that still delivers data, it is another process. (If a process has restarted
 * and its clock was set back, its previous stream delivers no more data.) Thread-safe.
 */
final class RivalWatch {

	private static final Logger logger = LoggerFactory.getLogger(RivalWatch.class);

	/**
	 * Time after which all data have arrived that were in flight when the peer closed a
	 * stream.
	 */
	private static final long DOUBT_NANOS = TimeUnit.SECONDS.toNanos(2);

	private final StreamOpening open;

	private final Repetitions repetitions;

	private final LongSupplier nanoTime;

	private volatile long deliveredNanos;

	private boolean contested;

	private long contestedNanos;

	/**
	 * Starts to watch an open stream.
	 * @param open opening of the stream
	 * @param repetitions suppresses repeated log messages
	 * @param nanoTime monotonic clock
	 */
	RivalWatch(StreamOpening open, Repetitions repetitions, LongSupplier nanoTime) {
		this.open = open;
		this.repetitions = repetitions;
		this.nanoTime = nanoTime;
		this.deliveredNanos = nanoTime.getAsLong();
	}

	/** Records that the open stream has delivered data. */
	void delivered() {
		this.deliveredNanos = this.nanoTime.getAsLong();
	}

	/** Records that a stream with a lower number was refused. */
	synchronized void turnedAway() {
		long now = this.nanoTime.getAsLong();
		if (!this.contested) {
			this.contested = true;
			this.contestedNanos = now;
		}
		else if (this.deliveredNanos - this.contestedNanos >= DOUBT_NANOS
				&& this.repetitions.isDue(this.open.from(), "rivals")) {
			logger.warn("Two processes use the pid of {}: one has opened stream {}, and another tries to open an older"
					+ " one. Stop one of them, or give it another pid", this.open.from(), this.open.number());
		}
	}

}
