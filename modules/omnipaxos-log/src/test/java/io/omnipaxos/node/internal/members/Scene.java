package io.omnipaxos.node.internal.members;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.NodeReport.Presence;
import io.omnipaxos.node.internal.members.NodeReport.Standing;

/** Builds the view of node 3, which leads its logs. Each log has ten entries. */
final class Scene {

	static final String TEXTS = "texts";

	static final String WISHES = "wishes";

	static final long SELF = 3;

	static final int ALL = 10;

	private final Map<String, ClusterConfig> logs = new TreeMap<>();

	/** The number of entries that each node has, for each log of its release. */
	private final Map<Long, Map<String, Integer>> entries = new TreeMap<>();

	private final Map<Trait, Set<Long>> traits = new EnumMap<>(Trait.class);

	private final Map<String, Integer> known = new TreeMap<>();

	private final Set<String> failed = new TreeSet<>();

	/** Nodes 3, 4 and 5 vote in the only log. */
	static Scene threeVoters() {
		return new Scene().voters(TEXTS, 1, 3, 4, 5).has(TEXTS, ALL, 3, 4, 5);
	}

	/** Node 3 stops, and has a second log that the other voters lack. */
	static Scene lastVoter() {
		return threeVoters().voters(WISHES, 1, 3).has(WISHES, ALL, 3).with(Trait.STOPS, 3);
	}

	/** Adds node 9, whose release has both logs. */
	Scene successor(int wishes) {
		return has(TEXTS, ALL, 9).has(WISHES, wishes, 9);
	}

	Scene voters(String log, int configurationId, long... nodes) {
		this.logs.put(log, ClusterConfig.of(configurationId, nodes));
		this.known.put(log, 1);
		return this;
	}

	Scene has(String log, int count, long... nodes) {
		LongStream.of(nodes)
			.forEach((node) -> this.entries.computeIfAbsent(node, (any) -> new TreeMap<>()).put(log, count));
		return this;
	}

	Scene with(Trait trait, long... nodes) {
		LongStream.of(nodes).forEach(this.traits.computeIfAbsent(trait, (any) -> new TreeSet<>())::add);
		return this;
	}

	Scene ended(String log) {
		this.known.put(log, 2);
		return this;
	}

	/** The log has failed on node 3. */
	Scene failed(String log) {
		this.failed.add(log);
		return this;
	}

	boolean is(long node, Trait... any) {
		return Stream.of(any).anyMatch((trait) -> this.traits.getOrDefault(trait, Set.of()).contains(node));
	}

	/** Returns how many entries a node has, or -1 if its release lacks the log. */
	int entries(long node, String log) {
		return this.entries.get(node).getOrDefault(log, -1);
	}

	ClusterView view() {
		List<LogView> own = this.logs.keySet().stream().map(this::log).toList();
		Set<NodeId> others = nodes((node) -> node != SELF);
		Map<NodeId, PeerConnection> connections = each(others,
				(node) -> new PeerConnection(!is(node, Trait.CUT_OFF, Trait.GONE), "", 0, 0, 0, 0));
		Set<NodeId> answering = nodes((node) -> !is(node, Trait.ASKED, Trait.SILENT, Trait.MUTE, Trait.GONE));
		return new ClusterView(new NodeId(SELF), own, own.get(0), Map.copyOf(this.known), others, connections,
				nodes((node) -> is(node, Trait.ASKED)), each(answering, this::answer),
				each(nodes((node) -> node != SELF && !is(node, Trait.MUTE)), this::answer),
				nodes((node) -> is(node, Trait.DISK)), Map.of());
	}

	private Set<NodeId> nodes(Predicate<Long> condition) {
		return new TreeSet<>(this.entries.keySet().stream().filter(condition).map(NodeId::new).toList());
	}

	private static <V> Map<NodeId, V> each(Set<NodeId> nodes, Function<Long, V> value) {
		return nodes.stream().collect(Collectors.toMap((node) -> node, (node) -> value.apply(node.value())));
	}

	private LogView log(String name) {
		ClusterConfig voters = this.logs.get(name);
		LogReport report = report(SELF, name);
		Role role = (report.learner() || is(SELF, Trait.FOLLOWS)) ? Role.FOLLOWING : Role.LEADING;
		ReplicaStatus status = new ReplicaStatus(new NodeId(SELF), voters.configurationId(), role,
				voters.nodes().get(0), Ballot.NONE, Ballot.NONE, true,
				new LogIndexes(-1, 0, 0, report.decided(), report.decided()),
				new ReplicaStatus.Connectivity(true, true, true), 0, 0, false, null, -1, List.of(), false, voters,
				report.learner(), List.of());
		boolean settled = voters.nodes().stream().anyMatch((voter) -> entries(voter.value(), name) == ALL);
		return report.runs() ? new LogView(name, status, report, settled, null)
				: new LogView(name, status.lost(), report, settled, "disk full");
	}

	private LogReport report(long node, String log) {
		ClusterConfig voters = this.logs.get(log);
		int count = entries(node, log);
		return new LogReport(voters.configurationId() + (is(node, Trait.AHEAD) ? 1 : 0), true,
				!voters.nodes().contains(new NodeId(node)), count, -1, node != SELF || !this.failed.contains(log),
				count == 0, 0);
	}

	private Survey.Answer answer(long node) {
		Set<String> release = this.entries.get(node).keySet();
		Map<Long, Long> missed = new TreeMap<>();
		nodes((other) -> is(other, Trait.GONE)).forEach((other) -> missed.put(other.value(), 60_000L));
		Presence presence = new Presence(is(node, Trait.STOPS), is(node, Trait.CHANGES), missed,
				is(node, Trait.OFFERS) ? release : Set.of());
		Standing standing = new Standing(is(node, Trait.STARTS), null, Set.of(),
				is(node, Trait.UNINFORMED) ? Map.of() : this.known);
		Map<String, LogReport> reports = release.stream()
			.collect(Collectors.toMap((log) -> log, (log) -> report(node, log)));
		return new Survey.Answer(new NodeReport(true, "", reports, presence, standing),
				Map.of(TEXTS, (long) ALL, WISHES, (long) ALL));
	}

	@Override
	public String toString() {
		return "%s, entries %s, %s, failed %s".formatted(this.logs, this.entries, this.traits, this.failed);
	}

	enum Trait {

		STARTS, STOPS, DISK, FOLLOWS,

		/** It waits until its logs are copied. */
		OFFERS,

		/** It is changing the members. */
		CHANGES,

		/** It is in a later configuration. */
		AHEAD,

		/** It has not stored which logs exist. */
		UNINFORMED,

		/** Its answer is on its way. */
		ASKED,

		/** It has answered earlier, but not lately. */
		SILENT,

		/** It has never answered. */
		MUTE,

		/** It has just lost its connection. */
		CUT_OFF,

		/** All have missed it for a minute. */
		GONE

	}

}
