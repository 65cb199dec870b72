package io.omnipaxos.node.internal.server;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.WorkflowTable;

/**
 * Those who run a log: {@link Voters} that are connected to each other, or instances on a
 * shared storage. The defaults are for a log without such a storage. Thread-safe.
 */
public interface Participants {

	static Participants of(ReplicatedLog<?> log) {
		return (log instanceof DefaultReplicatedLog<?> own) ? own.participants() : new Voters(log);
	}

	/** Returns the nodes with a vote in a node's cluster: none on a shared storage. */
	static List<NodeId> votersOf(OmniPaxosNode node) {
		// A wrapper hides the kind of a transport, so that only matters without logs.
		boolean shared = node.transport() instanceof Source
				|| node.logs().stream().anyMatch((log) -> of(log).shareStorage());
		return shared ? List.of() : node.configuration().nodes();
	}

	/** Returns whether a shared storage is the only voter, and the only peer of each. */
	default boolean shareStorage() {
		return false;
	}

	/** Returns the node that does what one has to do for all, if this one knows it. */
	Optional<NodeId> leader();

	/** Returns whether this node is the leader, and able to act as such. */
	boolean leads();

	/**
	 * Returns whether this node is a {@code leader}, {@code follower} or {@code learner}.
	 */
	String role();

	/** Returns the other voters, or the other running instances. */
	List<NodeId> others();

	/** Returns of how many nodes a majority is needed, if so many have answered. */
	int count(int answers);

	/** Returns why operators can't choose members and leaders, if they can't. */
	default Optional<String> objectionToVotes() {
		return Optional.empty();
	}

	/** Throws {@link IllegalStateException} if they can't send states to each other. */
	default void checkStateTransfer() {
	}

	/** Returns the running instances on a shared storage, the oldest first. */
	default List<InstanceReport> instances() {
		return List.of();
	}

	/**
	 * Takes what nodes that can't ask this one have to know about its state.
	 * @param awaited whether they may wait for an entry, and so have to be woken
	 */
	default void describeState(Set<String> effects, BooleanSupplier stopped, Predicate<Payload> awaited) {
	}

	/** Returns whether another node has an effect, unless it has to be asked. */
	default Optional<Boolean> hasEffect(NodeId node, String effect) {
		return Optional.empty();
	}

	/**
	 * Returns the length of the log before any entry of this node, which is -1 until it
	 * is known. Voters never know it.
	 */
	default OptionalLong lengthAtStart() {
		return OptionalLong.empty();
	}

	/**
	 * Returns a further connection to the shared storage, which is opened at its first
	 * use.
	 */
	default Optional<SharedStorage> connect() {
		return Optional.empty();
	}

	/** Expects writes of others within the next moment. */
	default void expectWrites() {
		expectWrites(new CompletableFuture<>().completeOnTimeout(true, 200, TimeUnit.MILLISECONDS));
	}

	/** Has a node that must poll for the writes of others do so faster during a wait. */
	default void expectWrites(CompletableFuture<?> wait) {
	}

	/**
	 * Has a node that must poll for the end of others do so faster for two seconds.
	 * @param ended is called if it finds one meanwhile, and must not block; it replaces
	 * the previous one
	 */
	default void watchOthers(Runnable ended) {
	}

	default EntryLimit entryLimit() {
		return EntryLimit.NONE;
	}

	/**
	 * Returns the table of the log's workflows on a further connection, which is opened
	 * at its first use. To be called after the log has answered a read.
	 */
	default Optional<WorkflowTable> workflows() {
		return Optional.empty();
	}

	/** Takes whether this node has been unable to write that table for a while. */
	default void tableBlocked(boolean blocked) {
	}

	default boolean isTableBlocked() {
		return false;
	}

	/** Returns whether the application may now need a connection that the library has. */
	default boolean areConnectionsScarce() {
		return false;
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
		public boolean leads() {
			ReplicaStatus status = this.log.status();
			return status.role() == Role.LEADING && status.connectivity().leader();
		}

		@Override
		public String role() {
			ReplicaStatus status = this.log.status();
			return status.learner() ? "learner" : status.role().part();
		}

		@Override
		public List<NodeId> others() {
			return this.log.status().peers().stream().map(PeerStatus::pid).toList();
		}

		/** Nodes without a vote answer as well. */
		@Override
		public int count(int answers) {
			return others().size() + 1;
		}

	}

}
