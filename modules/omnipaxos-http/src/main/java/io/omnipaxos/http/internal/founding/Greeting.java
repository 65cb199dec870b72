package io.omnipaxos.http.internal.founding;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.place.ProjectedLog;
import org.jspecify.annotations.Nullable;

/**
 * What an instance tells others of itself. They answer with the same.
 *
 * @param ticket its ticket
 * @param address address of its web server, empty if it does not know that
 * @param sees tickets without a cluster that greeted it lately, with its own
 * @param pledge set of instances with which it founds a cluster, or {@code null}
 * @param member what it says of its cluster, or {@code null} if it is in none
 * @param unnamed in an answer, whether its discovery does not name the instance that has
 * greeted it; {@code null} otherwise
 */
record Greeting(Ticket ticket, String address, Set<Ticket> sees, @Nullable Pledge pledge, @Nullable Member member,
		@Nullable Boolean unnamed) {

	Greeting {
		Objects.requireNonNull(ticket);
		Objects.requireNonNull(address);
		sees = Set.copyOf(sees);
	}

	/** Returns the answer of a node whose settings name its cluster. */
	static Greeting ofNumbered(NodeId node, String address, @Nullable Member member) {
		return new Greeting(new Ticket(node.value(), 1, 1), address, Set.of(), null, member, null);
	}

	/** Returns whether both instances of an exchange name each other. */
	boolean isMutual() {
		return !Boolean.TRUE.equals(this.unnamed);
	}

	/**
	 * A set of instances that found a cluster as soon as all of them have pledged
	 * themselves to it.
	 *
	 * @param founders these instances
	 * @param given those that are known to have done so
	 */
	record Pledge(Set<Ticket> founders, Set<Ticket> given) {

		Pledge {
			founders = Set.copyOf(founders);
			given = Set.copyOf(given);
		}

		/** Returns this pledge with what another instance has learned. */
		Pledge and(@Nullable Pledge other) {
			if (other == null || !other.founders.equals(this.founders)) {
				return this;
			}
			Set<Ticket> all = new TreeSet<>(this.given);
			all.addAll(other.given);
			return new Pledge(this.founders, all);
		}

	}

	/**
	 * A cluster, as one of its members knows it.
	 *
	 * @param logs identities of its logs that are not empty, by their names
	 * @param configurationId number of its present configuration
	 * @param voters nodes that vote in it, with their addresses
	 * @param serves whether one of its logs has a leader that reaches a majority. A log
	 * that a release has added has none until the update ends
	 * @param holds whether the member has an entry of a log, or will have one
	 * @param second where it finds another cluster of this name that takes the writes, or
	 * an empty text
	 * @param entries number of decided entries in all logs
	 * @param disk whether the storage of the member outlives its process
	 * @param age for how many milliseconds the member has run in this cluster, if it has
	 * found it itself; {@code null} otherwise
	 */
	record Member(Map<String, String> logs, int configurationId, Map<Long, String> voters, boolean serves,
			boolean holds, String second, long entries, boolean disk, @Nullable Long age) {

		Member {
			logs = Map.copyOf(logs);
			voters = Map.copyOf(voters);
			Objects.requireNonNull(second);
		}

		static Member of(ClusterConfig present, Map<NodeId, String> addresses, Collection<ReplicatedLog<?>> logs,
				boolean holds, String second, boolean disk, @Nullable Long age) {
			Map<String, String> identities = new TreeMap<>();
			logs.forEach((log) -> identities.put(log.name(), ProjectedLog.of(log).place(0).log()));
			identities.values().removeIf(String::isEmpty);
			List<ReplicaStatus> statuses = logs.stream().map(ReplicatedLog::status).toList();
			return new Member(identities, present.configurationId(),
					present.nodes()
						.stream()
						.collect(Collectors.toMap(NodeId::value, (voter) -> addresses.getOrDefault(voter, ""))),
					statuses.isEmpty() || statuses.stream().anyMatch((log) -> log.connectivity().leader()), holds,
					second, statuses.stream().mapToLong(Member::length).sum(), disk, age);
		}

		/** Returns a cluster that has not started. */
		static Member empty(ClusterConfig first) {
			return of(first, Map.of(), List.of(), false, "", false, null);
		}

		/** Returns this cluster as one that no other has to yield to, or may join. */
		Member yieldingTo(String address) {
			return new Member(this.logs, this.configurationId, this.voters, false, this.holds, address, this.entries,
					this.disk, this.age);
		}

		/** A member that is catching up must not make its cluster look small. */
		private static long length(ReplicaStatus log) {
			return log.peers()
				.stream()
				.filter((peer) -> !peer.holdsAnotherLog())
				.mapToLong(PeerStatus::decidedIndex)
				.reduce(log.indexes().decided(), Math::max);
		}

		/** Returns whether both are certainly members of the same cluster. */
		boolean sharesLog(Member other) {
			return !Collections.disjoint(this.logs.entrySet(), other.logs.entrySet());
		}

		/**
		 * Returns whether both are certainly members of different clusters. Without
		 * entries, only the voters show that.
		 */
		boolean isOfAnotherCluster(Member other) {
			return compareLogs(other) != 0
					|| (!sharesLog(other) && this.configurationId == other.configurationId && hasOtherVoters(other));
		}

		/** After the first configuration, a log may have only some of the voters. */
		private boolean hasOtherVoters(Member other) {
			return (this.configurationId == 1) ? !this.voters.keySet().equals(other.voters.keySet())
					: Collections.disjoint(this.voters.keySet(), other.voters.keySet());
		}

		/**
		 * Orders two clusters. The first one takes the writes: that with more entries.
		 */
		int compareClusters(Member other) {
			int bySize = Long.compare(other.entries, this.entries);
			if (bySize != 0) {
				return bySize;
			}
			return (this.logs.isEmpty() != other.logs.isEmpty())
					? Boolean.compare(this.logs.isEmpty(), other.logs.isEmpty()) : compareLogs(other);
		}

		/**
		 * Compares the identities of the logs that both have. An upgraded member may have
		 * more of them than others.
		 * @return zero if both may be members of the same cluster
		 */
		int compareLogs(Member other) {
			List<Integer> orders = this.logs.entrySet()
				.stream()
				.filter((log) -> other.logs.containsKey(log.getKey()))
				.sorted(Map.Entry.comparingByKey())
				.map((log) -> log.getValue().compareTo(other.logs.getOrDefault(log.getKey(), "")))
				.toList();
			return (orders.isEmpty() || orders.contains(0)) ? 0 : orders.get(0);
		}

		/** Returns the configuration, with the voters in ascending order. */
		ClusterConfig configuration() {
			return new ClusterConfig(this.configurationId,
					this.voters.keySet().stream().sorted().map(NodeId::new).toList(), null);
		}

	}

}
