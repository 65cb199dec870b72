package io.omnipaxos.core;

import io.omnipaxos.core.model.NodeId;

/**
 * Settings of one server. Times are in ticks, which are calls of
 * {@link OmniPaxos#tick()}.
 * <p>
 * Source: {@code ServerConfig} of the Rust library, with its defaults. Unlike there, a
 * flush timeout of zero is refused, and there are limits.
 *
 * @param pid id of this node
 * @param electionTickTimeout length of a heartbeat round
 * @param resendMessageTickTimeout time after which an unanswered message counts as lost
 * @param flushBatchTickTimeout time after which an incomplete batch is replicated
 * @param bufferSize number of messages that may be queued for one peer
 * @param batchSize number of entries that a leader collects before it replicates them; 1
 * disables batching
 * @param leaderPriority priority of this node to become the leader; the highest wins
 * @param firstConfigurationId configuration in which the log was created. In later ones,
 * a node can only lead if it has everything that was decided before
 * @param limits limits on everything that could grow
 */
public record ServerConfig(NodeId pid, int electionTickTimeout, int resendMessageTickTimeout, int flushBatchTickTimeout,
		int bufferSize, int batchSize, int leaderPriority, int firstConfigurationId, Limits limits) {

	public ServerConfig {
		check(pid.value() > 0, "the pid must be positive");
		check(electionTickTimeout > 0, "the election timeout must be at least one tick");
		check(resendMessageTickTimeout > 0, "the resend timeout must be at least one tick");
		check(flushBatchTickTimeout > 0, "the flush timeout must be at least one tick");
		check(bufferSize > 0, "the buffer size must be at least 1");
		check(batchSize > 0, "the batch size must be at least 1");
		check(leaderPriority >= 0, "the leader priority must not be negative");
		check(firstConfigurationId > 0, "the first configuration id must be positive");
	}

	/** Returns the default settings for a node. */
	public static ServerConfig of(NodeId pid) {
		return new ServerConfig(pid, 1, 100, 200, 100_000, 1, 0, 1, Limits.DEFAULT);
	}

	private static void check(boolean holds, String rule) {
		if (!holds) {
			throw new IllegalArgumentException("Not a server configuration: " + rule);
		}
	}

	public ServerConfig withElectionTickTimeout(int ticks) {
		return new ServerConfig(this.pid, ticks, this.resendMessageTickTimeout, this.flushBatchTickTimeout,
				this.bufferSize, this.batchSize, this.leaderPriority, this.firstConfigurationId, this.limits);
	}

	public ServerConfig withResendMessageTickTimeout(int ticks) {
		return new ServerConfig(this.pid, this.electionTickTimeout, ticks, this.flushBatchTickTimeout, this.bufferSize,
				this.batchSize, this.leaderPriority, this.firstConfigurationId, this.limits);
	}

	public ServerConfig withFlushBatchTickTimeout(int ticks) {
		return new ServerConfig(this.pid, this.electionTickTimeout, this.resendMessageTickTimeout, ticks,
				this.bufferSize, this.batchSize, this.leaderPriority, this.firstConfigurationId, this.limits);
	}

	public ServerConfig withBufferSize(int messages) {
		return new ServerConfig(this.pid, this.electionTickTimeout, this.resendMessageTickTimeout,
				this.flushBatchTickTimeout, messages, this.batchSize, this.leaderPriority, this.firstConfigurationId,
				this.limits);
	}

	public ServerConfig withBatchSize(int entries) {
		return new ServerConfig(this.pid, this.electionTickTimeout, this.resendMessageTickTimeout,
				this.flushBatchTickTimeout, this.bufferSize, entries, this.leaderPriority, this.firstConfigurationId,
				this.limits);
	}

	public ServerConfig withLeaderPriority(int priority) {
		return new ServerConfig(this.pid, this.electionTickTimeout, this.resendMessageTickTimeout,
				this.flushBatchTickTimeout, this.bufferSize, this.batchSize, priority, this.firstConfigurationId,
				this.limits);
	}

	public ServerConfig withFirstConfigurationId(int id) {
		return new ServerConfig(this.pid, this.electionTickTimeout, this.resendMessageTickTimeout,
				this.flushBatchTickTimeout, this.bufferSize, this.batchSize, this.leaderPriority, id, this.limits);
	}

	public ServerConfig withLimits(Limits bounds) {
		return new ServerConfig(this.pid, this.electionTickTimeout, this.resendMessageTickTimeout,
				this.flushBatchTickTimeout, this.bufferSize, this.batchSize, this.leaderPriority,
				this.firstConfigurationId, bounds);
	}

}
