package io.omnipaxos.node.internal.members;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.Survey.Answer;
import org.jspecify.annotations.Nullable;

/**
 * What changes of members need.
 *
 * @param automatic whether the cluster chooses its voters
 * @param replicas logs of this node, sorted by their names
 * @param remembered storages that it remembers of other nodes
 * @param proposed its last proposal
 */
record ChangeContext(NodeId self, String storageId, boolean automatic, List<Replica> replicas, Transport transport,
		TransportPeers transportPeers, PeerStorageIds remembered, Survey survey, KnownLogs known,
		AtomicReference<@Nullable ClusterConfig> proposed) {

	/**
	 * Returns what this node knows now. An answer that arrives meanwhile still counts as
	 * pending, and the logs are at least as recent as the answers.
	 */
	ClusterView view() {
		return view((node) -> true);
	}

	/** Returns the same with the answers of only some nodes. */
	ClusterView view(Predicate<NodeId> counts) {
		Set<NodeId> others = others();
		Set<NodeId> pending = others.stream().filter(this.survey::awaits).collect(Collectors.toUnmodifiableSet());
		Map<NodeId, Answer> answers = this.survey.answers();
		answers.keySet().removeIf(counts.negate());
		int first = this.replicas.indexOf(first());
		List<LogView> logs = this.replicas.stream().map(LogView::of).toList();
		Set<NodeId> all = new TreeSet<>(answers.keySet());
		logs.forEach((log) -> all.addAll(log.voters()));
		Map<NodeId, String> disks = latestStorages(all);
		disks.values().removeIf((storage) -> storage.startsWith(StorageFactory.IN_MEMORY_ID_PREFIX));
		return new ClusterView(this.self, logs, logs.get(first), this.known.counts(), others,
				Map.copyOf(this.transport.connections()), pending, Collections.unmodifiableMap(answers),
				this.survey.heard(), Set.copyOf(disks.keySet()), Map.copyOf(addresses()));
	}

	Replica replica(String log) {
		return this.replicas.stream().filter((replica) -> replica.view().log().equals(log)).findAny().orElseThrow();
	}

	/** Returns the log that decides between concurrent changes. */
	Replica first() {
		return MemberChanges.leading(this.replicas);
	}

	/** Returns the configuration of that log. */
	ClusterConfig present() {
		return first().view().status().configuration();
	}

	/** Returns the nodes that vote in any log. */
	List<NodeId> voters() {
		return this.replicas.stream()
			.flatMap((replica) -> replica.view().status().configuration().nodes().stream())
			.distinct()
			.toList();
	}

	/**
	 * Proposes the next configuration to the log that leads the changes.
	 * @param metadata metadata to be decided with it
	 */
	Proposal propose(ClusterConfig next, Payload metadata) {
		this.proposed.set(next);
		return Proposal.make(first(), membership(next, storages(next.nodes()), addresses()), metadata);
	}

	/**
	 * Has a log that this node leads change its members, whatever its limits. Nothing
	 * happens if it no longer leads, or another change is first.
	 */
	void changeNow(String log, ClusterConfig next) {
		Membership members = membership(next, allStorages(next), addresses());
		replica(log).command((core) -> {
			if (core.status().configuration().configurationId() < next.configurationId()) {
				core.changeMembersNow(members);
			}
		});
	}

	/** Returns a later configuration of the present members, with what the log names. */
	Membership sameMembers(ClusterConfig next) {
		return membership(next, allStorages(next), named(Membership::addresses));
	}

	/** Removes the addresses of all other nodes. */
	static Membership membership(ClusterConfig next, Map<NodeId, String> storages, Map<NodeId, String> addresses) {
		addresses.keySet().retainAll(next.nodes());
		return new Membership(next, storages, addresses, true);
	}

	/** Returns a copy of what the first log says about its members. */
	private Map<NodeId, String> named(Function<Membership, Map<NodeId, String>> facts) {
		Membership named = first().view().membership();
		return new TreeMap<>((named != null) ? facts.apply(named) : Map.of());
	}

	/** A founder may have ended before this node met it. */
	private Map<NodeId, String> allStorages(ClusterConfig next) {
		Map<NodeId, String> storages = latestStorages(next.nodes());
		next.nodes().forEach((node) -> storages.putIfAbsent(node, StorageFactory.IN_MEMORY_ID_PREFIX + "unknown"));
		return storages;
	}

	/** A member only gets its vote back for another storage if an operator adds it. */
	private Map<NodeId, String> latestStorages(Collection<NodeId> nodes) {
		Map<NodeId, String> storages = storages(List.copyOf(nodes));
		storages.putAll(named(Membership::storages));
		storages.keySet().retainAll(nodes);
		return storages;
	}

	/** Returns whether the last proposal of this node has led to a configuration. */
	boolean hasProposed(ClusterConfig present) {
		ClusterConfig last = this.proposed.get();
		return last != null && last.isSameAs(present);
	}

	/** Returns the nodes that this one talks to. */
	Set<NodeId> others() {
		return this.transportPeers.peers().addresses().keySet();
	}

	/** Returns nodes as users know them. */
	List<String> names(Collection<NodeId> nodes) {
		Map<NodeId, String> names = this.transport.names();
		return nodes.stream().map((node) -> names.getOrDefault(node, node.toString())).toList();
	}

	/** Returns whether this node has a connection to another one. */
	boolean isConnected(NodeId peer) {
		PeerConnection connection = this.transport.connections().get(peer);
		return connection != null && connection.connected();
	}

	/** Connects to nodes that are to become members. */
	void meet(Map<NodeId, String> nodes) {
		Map<NodeId, String> known = this.transportPeers.peers().addresses();
		nodes.forEach((node, address) -> {
			String before = known.get(node);
			if (before == null || (!address.isEmpty() && !address.equals(before))) {
				this.transportPeers.met(node, address);
			}
		});
	}

	private static void merge(Map<NodeId, String> better, Map<NodeId, String> addresses) {
		better.forEach((node, address) -> {
			if (!address.isEmpty()) {
				addresses.put(node, address);
			}
		});
	}

	/**
	 * Returns the storages of nodes. If a node does not answer, its remembered storage
	 * counts.
	 */
	Map<NodeId, String> storages(List<NodeId> nodes) {
		Map<NodeId, String> storages = new TreeMap<>();
		Map<NodeId, Answer> answers = this.survey.answers();
		for (NodeId node : nodes) {
			Answer answer = answers.get(node);
			String storage = (answer != null) ? answer.report().storageId()
					: this.remembered.peerStorageId(node).orElse("");
			if (!storage.isEmpty()) {
				storages.put(node, storage);
			}
		}
		return storages;
	}

	/**
	 * Returns the addresses of nodes. A node's own information has precedence: an
	 * operator may have mistyped its address, and the log would keep that.
	 */
	Map<NodeId, String> addresses() {
		Map<NodeId, String> addresses = named(Membership::addresses);
		merge(this.transportPeers.peers().addresses(), addresses);
		merge(this.transport.addresses(), addresses);
		return addresses;
	}

}
