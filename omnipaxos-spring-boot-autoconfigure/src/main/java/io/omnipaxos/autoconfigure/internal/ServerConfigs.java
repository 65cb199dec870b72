package io.omnipaxos.autoconfigure.internal;

import java.time.Duration;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;

/**
 * Creates the timeouts and limits of a node from the properties, in every mode.
 *
 * @param properties properties of the application
 */
public record ServerConfigs(OmniPaxosProperties properties) {

	public ServerConfig of(NodeId pid) {
		return ServerConfig.of(pid)
			.withElectionTickTimeout(ticks(this.properties.electionTimeout()))
			.withResendMessageTickTimeout(ticks(this.properties.resendTimeout()))
			.withFlushBatchTickTimeout(ticks(this.properties.flushTimeout()))
			.withBufferSize(this.properties.bufferSize())
			.withBatchSize(this.properties.batchSize())
			.withLeaderPriority(this.properties.server().leaderPriority())
			.withLimits(limits(this.properties.limits()));
	}

	private int ticks(Duration time) {
		long tick = this.properties.tickInterval().toNanos();
		return Math.toIntExact((time.toNanos() + tick - 1) / tick);
	}

	static Limits limits(OmniPaxosProperties.Limits limits) {
		return new Limits((int) limits.maxEntrySize().toBytes(), limits.maxPending().toBytes(),
				limits.maxUndecided().toBytes(), (int) limits.maxPiece().toBytes(), limits.window().toBytes(),
				limits.cache().toBytes());
	}

}
