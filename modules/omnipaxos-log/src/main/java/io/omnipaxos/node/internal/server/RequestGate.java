package io.omnipaxos.node.internal.server;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.node.NoQuorumException;
import io.omnipaxos.node.WritesRefusedException;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.log.WriteBarrier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests to a log that would not succeed. Thread-safe, except for the ticks.
 * <ul>
 * <li>Callers of some nodes get an error while there is neither a leader nor a quorum.
 * One missed heartbeat round or an election is no reason for that. After a start,
 * requests are refused until the node has reached others.</li>
 * <li>A node can be told to {@linkplain #refuseWrites refuse all writes}.</li>
 * <li>So can its {@link WriteBarrier}.</li>
 * <li>A transport can have {@linkplain #refuseAll reads refused, too}.</li>
 * </ul>
 */
public final class RequestGate {

	private static final int ROUNDS = 2;

	private final String log;

	private final int patience;

	private final boolean needsQuorum;

	private final WriteBarrier barrier = new WriteBarrier();

	/** Ticks since this node last had a leader or a quorum. */
	private volatile int silence;

	private int configurationId;

	private volatile @Nullable String objection;

	private volatile @Nullable String outage;

	private volatile @Nullable ReplicaView view;

	/**
	 * Creates a gate.
	 * @param log name of the log
	 * @param round length of a heartbeat round in ticks
	 * @param needsQuorum whether to refuse requests while there is no quorum
	 */
	RequestGate(String log, int round, boolean needsQuorum) {
		this.log = log;
		this.patience = ROUNDS * round;
		this.silence = this.patience;
		this.needsQuorum = needsQuorum;
	}

	public WriteBarrier barrier() {
		return this.barrier;
	}

	void starting(Replica replica) {
		this.view = replica.view();
		replica.appends().guardWith(this.barrier);
		tick(replica.view().status());
	}

	/** Called at every tick. */
	void tick(ReplicaStatus status) {
		if (status.configuration().configurationId() != this.configurationId && this.silence < this.patience) {
			// Added nodes miss the first round if they reach the configuration later.
			this.silence = -this.patience / ROUNDS;
		}
		this.configurationId = status.configuration().configurationId();
		this.silence = hears(status) ? 0 : Math.min(this.silence + 1, this.patience);
	}

	private static boolean hears(ReplicaStatus status) {
		return status.connectivity().leader() || status.connectivity().prepareQuorum() || status.isStopped();
	}

	/**
	 * Refuses writes from now on.
	 * @param reason why, or {@code null} to accept them again
	 */
	public void refuseWrites(@Nullable String reason) {
		this.objection = reason;
	}

	/**
	 * Refuses writes and read barriers from now on.
	 * @param reason why, or {@code null} to accept them again
	 */
	public void refuseAll(@Nullable String reason) {
		this.outage = reason;
	}

	/** Returns why a caller that reads or writes is refused, or {@code null}. */
	@Nullable AppendRefusedException refusal() {
		String reason = this.outage;
		if (reason != null) {
			return new NoQuorumException(reason);
		}
		return (!this.needsQuorum || this.silence < this.patience || hearsOrHasFailed()) ? null : new NoQuorumException(
				"Log %s: this node reaches neither a leader nor a majority of the nodes".formatted(this.log));
	}

	/**
	 * Health reports a quorum before the next tick. A log that has failed has none, but
	 * tells its callers the cause.
	 */
	private boolean hearsOrHasFailed() {
		ReplicaView replica = this.view;
		return replica != null && (replica.failure() != null || hears(replica.status()));
	}

	/** Returns why a caller that writes is refused, or {@code null}. */
	@Nullable AppendRefusedException refusalOfWrites() {
		String reason = this.objection;
		AppendRefusedException refusal = (reason != null) ? new WritesRefusedException(reason) : this.barrier.refusal();
		return (refusal != null) ? refusal : refusal();
	}

}
