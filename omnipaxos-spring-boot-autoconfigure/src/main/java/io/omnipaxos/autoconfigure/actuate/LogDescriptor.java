package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.internal.server.Participants;

/**
 * Description of a log on one node.
 *
 * @param role {@code leader}, {@code follower}, or {@code learner} for one without a vote
 * @param phase {@code prepare} or {@code accept}
 * @param leader leader that the node knows, or {@code null}
 * @param promise highest ballot promised
 * @param acceptedRound ballot whose leader's log was adopted
 * @param compactedIndex first index whose entry is kept
 * @param decidedIndex length of the decided prefix
 * @param acceptedIndex length of the log
 * @param pending pending appends of this node
 * @param quorumConnected whether the node is connected to its leader, or, if it leads, to
 * enough nodes to decide
 * @param full whether the node's storage has no room for more entries
 * @param begun whether the configuration has begun, as far as the node knows
 * @param stopped whether the configuration has ended
 * @param goesOnIn configuration in which the log continues, once this one has ended
 * @param missingFrom first index that the node lacks and no other still has, or
 * {@code null}
 * @param writingMillis duration of the current write to the node's storage, or
 * {@code null} if there is none
 * @param heldUpMillis how long the log's thread has been blocked, or {@code null} if it
 * is not
 * @param failure failure that stopped the replica, or {@code null}
 * @param peers what the node knows about each other node
 * @param subscriptions how far the listeners on this node are
 * @param code code of the log's problem in health, such as {@code no-quorum}, or
 * {@code null}
 * @param reason message for users, or {@code null}
 * @since 0.1.0
 */
public record LogDescriptor(String role, String phase, @Nullable Long leader, BallotDescriptor promise,
		BallotDescriptor acceptedRound, long compactedIndex, long decidedIndex, long acceptedIndex, int pending,
		boolean quorumConnected, boolean full, boolean begun, boolean stopped, @Nullable String goesOnIn,
		@Nullable Long missingFrom, @Nullable Long writingMillis, @Nullable Long heldUpMillis, @Nullable String failure,
		List<PeerDescriptor> peers, List<SubscriptionDescriptor> subscriptions, @Nullable String code,
		@Nullable String reason) implements OperationResponseBody {

	static LogDescriptor of(ReplicatedLog<?> log, @Nullable HealthReason reason, Duration writing, Duration heldUp,
			@Nullable Throwable failure, Map<NodeId, PeerConnection> connections, Duration tick) {
		ReplicaStatus status = log.status();
		NodeId leader = log.leader().orElse(null);
		return new LogDescriptor(Participants.of(log).role(), status.role().phase(),
				(leader != null) ? leader.value() : null, BallotDescriptor.of(status.promise()),
				BallotDescriptor.of(status.acceptedRound()), status.indexes().compacted(), status.indexes().decided(),
				status.indexes().accepted(), status.pending(), status.connectivity().leader(), status.full(),
				status.begun(), status.isStopped(), goesOnIn(status),
				(status.missingFrom() >= 0) ? status.missingFrom() : null, millis(writing), millis(heldUp),
				(failure != null) ? failure.toString() : null, peers(Participants.of(log), status, connections, tick),
				log.subscriptions().stream().map(SubscriptionDescriptor::of).toList(),
				(reason != null) ? reason.code().toString() : null, (reason != null) ? reason.text() : null);
	}

	private static List<PeerDescriptor> peers(Participants participants, ReplicaStatus status,
			Map<NodeId, PeerConnection> connections, Duration tick) {
		List<NodeId> others = participants.others();
		Stream<PeerDescriptor> voters = status.peers()
			.stream()
			.filter((peer) -> others.contains(peer.pid()))
			.map((peer) -> PeerDescriptor.of(status, peer, connections.get(peer.pid()), tick));
		Stream<PeerDescriptor> instances = participants.instances()
			.stream()
			.filter((instance) -> !instance.self())
			.map((other) -> new PeerDescriptor(other.pid(), true, null, other.index(),
					Math.max(0, status.indexes().decided() - other.index()), null));
		return Stream.concat(voters, instances).toList();
	}

	static @Nullable String goesOnIn(ReplicaStatus status) {
		ClusterConfig next = status.next();
		return (next != null) ? next.toString() : null;
	}

	private static @Nullable Long millis(Duration time) {
		return time.isZero() ? null : time.toMillis();
	}

	/**
	 * Description of a ballot.
	 *
	 * @param configurationId its configuration
	 * @param n number of the attempt
	 * @param priority priority of the node in elections
	 * @param pid node that leads with it
	 */
	public record BallotDescriptor(int configurationId, long n, int priority, long pid) {

		static BallotDescriptor of(Ballot ballot) {
			return new BallotDescriptor(ballot.configurationId(), ballot.n(), ballot.priority(), ballot.pid().value());
		}

	}

	/**
	 * Description of another node.
	 *
	 * @param pid node
	 * @param heard whether it answered in the last heartbeat round
	 * @param lastContactMillis time since a message of it arrived, or {@code null} for
	 * never
	 * @param decidedIndex number of entries that it has decided, or -1 if this node does
	 * not know
	 * @param lag number of entries that this node has decided and the other has not, or
	 * -1 if this node does not know
	 * @param stream the stream to it, or {@code null} if the transport reports none
	 */
	public record PeerDescriptor(long pid, boolean heard, @Nullable Long lastContactMillis,
			@JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Unknown.class) long decidedIndex,
			@JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Unknown.class) long lag,
			@Nullable StreamDescriptor stream) {

		static PeerDescriptor of(ReplicaStatus status, PeerStatus peer, @Nullable PeerConnection connection,
				Duration tick) {
			long ticks = peer.ticksSinceHeard();
			boolean known = isKnown(status, peer);
			return new PeerDescriptor(peer.pid().value(), peer.connected(),
					(ticks >= 0) ? tick.multipliedBy(ticks).toMillis() : null, known ? decidedIndex(status, peer) : -1,
					known ? lag(status, peer) : -1, (connection != null) ? StreamDescriptor.of(connection) : null);
		}

		/**
		 * Nodes report their progress once in each heartbeat round. A leader also
		 * receives confirmations. A follower knows that another node lacks nothing only
		 * if that node has said so.
		 */
		private static boolean isKnown(ReplicaStatus status, PeerStatus peer) {
			return peer.ticksSinceHeard() >= 0
					&& (status.role().leads() || peer.decidedIndex() >= status.indexes().decided());
		}

		private static long decidedIndex(ReplicaStatus status, PeerStatus peer) {
			return Math.max(peer.decidedIndex(), Math.min(peer.acceptedIndex(), status.indexes().decided()));
		}

		static long lag(ReplicaStatus status, PeerStatus peer) {
			return Math.max(0, status.indexes().decided() - decidedIndex(status, peer));
		}

	}

	/** Equal to every number that represents none, so that none is shown. */
	static final class Unknown {

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Long number && number < 0;
		}

		@Override
		public int hashCode() {
			return 0;
		}

	}

	/**
	 * Description of the stream to another node.
	 *
	 * @param connected whether messages can be sent
	 * @param detail why not, or the address
	 * @param messagesSent messages sent so far
	 * @param messagesDropped messages that were dropped because too many were waiting, or
	 * there was no connection
	 * @param bytesSent bytes sent so far
	 * @param bytesReceived bytes received from the node so far
	 */
	public record StreamDescriptor(boolean connected, String detail, long messagesSent, long messagesDropped,
			long bytesSent, long bytesReceived) {

		static StreamDescriptor of(PeerConnection connection) {
			return new StreamDescriptor(connection.connected(), connection.detail(), connection.sent(),
					connection.dropped(), connection.bytesSent(), connection.bytesReceived());
		}

	}

}
