package io.omnipaxos.node.internal.log;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.node.OmniPaxosConfig;

/**
 * Tells other threads whether a replica's thread is working. Written by that thread alone
 * and without a fence, because it is read only from time to time.
 */
public final class Pulse {

	/** An election takes about four timeouts, see the description of the protocol. */
	private static final int TOLERATED_ELECTION_TIMEOUTS = 6;

	private final Duration tolerance;

	/** Time of the thread's last update, or zero before the first one. */
	private final AtomicLong beatAt = new AtomicLong();

	/** Start of the current write, or zero. */
	private final AtomicLong writingSince = new AtomicLong();

	/**
	 * Creates the pulse of a replica, which has to be updated at every tick.
	 * @param tolerance longest time without an update
	 */
	public Pulse(Duration tolerance) {
		this.tolerance = tolerance;
	}

	/** Returns how long a log may be blocked before its health is down. */
	public static Duration tolerance(OmniPaxosConfig config, Duration tick) {
		return tick.multipliedBy((long) TOLERATED_ELECTION_TIMEOUTS * config.server().electionTickTimeout());
	}

	Duration tolerance() {
		return this.tolerance;
	}

	void beat() {
		this.beatAt.setRelease(System.nanoTime());
	}

	void writes(long nanoTime) {
		this.writingSince.setRelease(nanoTime);
	}

	void hasWritten() {
		this.writingSince.setRelease(0);
	}

	/** Returns the duration of the current write so far, zero if there is none. */
	Duration writing() {
		return since(this.writingSince.get());
	}

	/**
	 * Returns how long the thread has been blocked or has missed its ticks, zero if that
	 * is within the tolerance.
	 */
	Duration heldUp() {
		Duration silence = since(this.beatAt.get());
		return (silence.compareTo(this.tolerance) > 0) ? silence : Duration.ZERO;
	}

	private static Duration since(long nanoTime) {
		return (nanoTime != 0) ? Duration.ofNanos(System.nanoTime() - nanoTime) : Duration.ZERO;
	}

}
