package io.omnipaxos.node.internal.server;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.internal.shared.EntryLimit;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;

/**
 * Those who run a log: {@link Voters} that are connected to each other, or instances on a
 * shared storage. The defaults are for a log without such a storage. Thread-safe.
 */
public interface Participants {

	/** Why operations on members and leaders are refused on a shared storage. */
	String NO_VOTES = "The logs are in the application's database, so instances have no votes, and"
			+ " the oldest one leads. Start or stop instances instead";

	static Participants of(ReplicatedLog<?> log) {
		return (log instanceof DefaultReplicatedLog<?> own) ? own.participants() : new Voters(log);
	}

	/** Returns whether the nodes on a transport have votes, and connections. */
	static boolean haveVotes(Transport transport) {
		return !(transport instanceof Source);
	}

	default boolean haveVotes() {
		return true;
	}

	/** Returns the node that does what one has to do for all, if this one knows it. */
	Optional<NodeId> leader();

	/** Returns the other voters, or the other running instances. */
	List<NodeId> others();

	/** Returns the running instances on a shared storage, the oldest first. */
	default List<InstanceReport> instances() {
		return List.of();
	}

	/** Takes what nodes that can't ask this one have to know about its state. */
	default void describeState(Set<String> effects, BooleanSupplier stopped) {
	}

	/** Returns whether another node has an effect, unless it has to be asked. */
	default Optional<Boolean> hasEffect(NodeId node, String effect) {
		return Optional.empty();
	}

	/** Returns the length of the log before any entry of this node, or -1 if unknown. */
	default long lengthAtStart() {
		return -1;
	}

	/** Others will write soon, so a node that has to poll for that does so sooner. */
	default void expectWrites() {
	}

	default EntryLimit entryLimit() {
		return EntryLimit.NONE;
	}

	/** Returns why the shared storage can't be used now, or {@code null}. */
	default @Nullable String problem() {
		return null;
	}

	/** Describes the lost histories that any instance has found in the last day. */
	default List<String> losses() {
		return List.of();
	}

	/** A transport that has other participants than voters. */
	interface Source {

		Participants participantsOf(DefaultReplicatedLog<?> log);

	}

	/** The members of the configuration, as the replica knows them. */
	record Voters(ReplicatedLog<?> log) implements Participants {

		@Override
		public Optional<NodeId> leader() {
			return Optional.ofNullable(this.log.status().leader());
		}

		@Override
		public List<NodeId> others() {
			return this.log.status().peers().stream().map(PeerStatus::pid).toList();
		}

	}

}
