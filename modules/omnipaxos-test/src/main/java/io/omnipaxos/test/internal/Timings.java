package io.omnipaxos.test.internal;

import java.time.Duration;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;

/**
 * The timeouts of nodes in tests with real threads. Each cluster waits for its first
 * election, so they are shorter than the product's. They are longer than a thread waits
 * for a processor on a busy machine.
 */
public final class Timings {

	/** The length of a tick. */
	public static final Duration TICK = Duration.ofMillis(10);

	private static final int ELECTION_TICKS = 10;

	private static final int RESEND_TICKS = 20;

	/** The same election timeout, as a property of a Spring application. */
	public static final String ELECTION_PROPERTY = "omnipaxos.election-timeout=%sms"
		.formatted(TICK.multipliedBy(ELECTION_TICKS).toMillis());

	private Timings() {
	}

	/**
	 * Returns whether the status of an isolated node is final. A round without answers
	 * does not show that, because the next round may already have some.
	 */
	public static boolean showsIsolation(ReplicaStatus status) {
		return !status.connectivity().leader() && status.peers()
			.stream()
			.allMatch((peer) -> peer.ticksSinceHeard() < 0 || peer.ticksSinceHeard() > 2 * ELECTION_TICKS);
	}

	/** Returns the settings of a node whose ticks are {@link #TICK} apart. */
	public static ServerConfig server(NodeId pid) {
		return ServerConfig.of(pid).withElectionTickTimeout(ELECTION_TICKS).withResendMessageTickTimeout(RESEND_TICKS);
	}

}
