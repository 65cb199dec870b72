package io.omnipaxos.autoconfigure.actuate;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.omnipaxos.autoconfigure.event.LeaderChangedEvent;
import io.omnipaxos.autoconfigure.event.MembersChangedEvent;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicaMetrics;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Replicated;
import org.jspecify.annotations.Nullable;

import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;

/**
 * Meters of a node: the activity and progress of its logs, and the traffic with its
 * peers.
 */
class OmniPaxosMetrics implements MeterBinder {

	private static final String CONNECTED = "omnipaxos.peer.connected";

	private static final String PEER_LAG = "omnipaxos.peer.lag";

	private static final String PEER = "peer";

	private static final String SUBSCRIPTION_LAG = "omnipaxos.subscription.lag";

	private static final String SUBSCRIPTION_DELAY = "omnipaxos.subscription.delay";

	private final OmniPaxosNode node;

	private final Supplier<Stream<Replicated<?>>> states;

	private final @Nullable NodeHealth health;

	/** The logs and states that have their meters in each registry. */
	private final Map<MeterRegistry, Set<Object>> bound = new ConcurrentHashMap<>();

	OmniPaxosMetrics(OmniPaxosNode node, Supplier<Stream<Replicated<?>>> states, @Nullable NodeHealth health) {
		this.node = node;
		this.states = states;
		this.health = health;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		List<Replicated<?>> given = this.states.get().distinct().toList();
		bindNew(registry);
		given.stream()
			.filter((state) -> !Replicated.allOn(this.node).contains(state))
			.forEach((state) -> bindLater(state, registry));
	}

	/**
	 * Lazy beans add their logs until the node starts. A cluster that was found has a
	 * leader before its members change.
	 */
	@EventListener({ ContextRefreshedEvent.class, MembersChangedEvent.class, LeaderChangedEvent.class })
	void nodeChanged() {
		this.bound.keySet().forEach(this::bindNew);
	}

	private void bindNew(MeterRegistry registry) {
		Set<Object> known = this.bound.computeIfAbsent(registry, (first) -> ConcurrentHashMap.newKeySet());
		for (Replicated<?> state : Replicated.allOn(this.node)) {
			if (known.add(state)) {
				bindLater(state, registry);
				bindSize(state.log(), registry);
			}
		}
		for (ReplicatedLog<?> log : this.node.logs()) {
			if (known.add(log.name())) {
				bindCounters(log.name(), registry);
				bindGauges(log, registry);
				bindSubscriptions(log.name(), registry);
				if (this.health != null) {
					bindReasons(log, this.health, registry);
				}
			}
		}
		bindPeers(registry);
	}

	private void bindSubscriptions(String name, MeterRegistry registry) {
		this.node.whenFollowed((log, subscription) -> {
			if (log.equals(name)
					&& registry.find(SUBSCRIPTION_LAG).tags("log", log, "subscription", subscription).gauge() == null) {
				bindSubscription(log, subscription, registry);
			}
		});
		this.node.whenLeft((log, subscription) -> Stream.of(SUBSCRIPTION_LAG, SUBSCRIPTION_DELAY)
			.flatMap((meter) -> registry.find(meter).tags("log", log, "subscription", subscription).gauges().stream())
			.forEach(registry::remove));
	}

	private static void bindSize(ReplicatedLog<?> log, MeterRegistry registry) {
		Gauge.builder("omnipaxos.state.size", log, (own) -> Room.of(own).size(own.name()))
			.description("Estimated heap that the state takes")
			.baseUnit("bytes")
			.tags("log", log.name())
			.register(registry);
		Gauge.builder("omnipaxos.state.room", log, (own) -> Room.of(own).roomOf(own.name()))
			.description("Heap that the state may take, next to the other states")
			.baseUnit("bytes")
			.tags("log", log.name())
			.register(registry);
	}

	/** No caller gets these exceptions, so a meter counts them. */
	private static void bindLater(Replicated<?> state, MeterRegistry registry) {
		state.onLaterFailure((failure) -> Counter.builder("omnipaxos.later.failed")
			.description("Commands that threw an exception, scheduled or returned by an effect")
			.tags("log", failure.state(), "command", failure.command())
			.register(registry)
			.increment());
	}

	/**
	 * Existing meters are kept, because a registry warns about duplicates. Those of nodes
	 * that were found automatically end with their membership, as others follow without
	 * end.
	 */
	private void bindPeers(MeterRegistry registry) {
		List<String> peers = peers().map(this.node::nameOf).toList();
		for (String peer : peers) {
			if (registry.find(CONNECTED).tag(PEER, peer).gauge() == null) {
				bindStream(peer, registry);
			}
			this.node.logs()
				.stream()
				.filter((log) -> registry.find(PEER_LAG).tags("log", log.name(), PEER, peer).gauge() == null)
				.forEach((log) -> bindLag(log, peer, registry));
		}
		Set<String> gone = new HashSet<>(this.node.transport().names().values());
		peers.forEach(gone::remove);
		registry.getMeters()
			.stream()
			.filter((meter) -> meter.getId().getName().startsWith("omnipaxos"))
			.filter((meter) -> gone.contains(meter.getId().getTag(PEER)))
			.forEach(registry::remove);
	}

	private Stream<NodeId> peers() {
		return Participants.votersOf(this.node)
			.stream()
			.filter((one) -> !one.equals(this.node.config().server().pid()));
	}

	private void bindSubscription(String log, String subscription, MeterRegistry registry) {
		Gauge
			.builder(SUBSCRIPTION_DELAY, this.node,
					(node) -> worst(node, log, subscription, (status) -> status.late().toMillis() / 1000.0))
			.description("Seconds since the first entry was decided that the listener has not processed")
			.baseUnit("seconds")
			.tags("log", log, "subscription", subscription)
			.register(registry);
		Gauge.builder(SUBSCRIPTION_LAG, this.node, (node) -> worst(node, log, subscription, SubscriptionStatus::behind))
			.description("Decided entries that the listener has not processed")
			.tags("log", log, "subscription", subscription)
			.register(registry);
	}

	/** Subscriptions with the same name share their meters. */
	private static double worst(OmniPaxosNode node, String log, String subscription,
			ToDoubleFunction<SubscriptionStatus> value) {
		return node.logs()
			.stream()
			.filter((candidate) -> candidate.name().equals(log))
			.flatMap((candidate) -> candidate.subscriptions().stream())
			.filter((status) -> status.name().equals(subscription))
			.mapToDouble(value)
			.max()
			.orElse(Double.NaN);
	}

	private void bindCounters(String log, MeterRegistry registry) {
		counter(registry, log, "omnipaxos.appended", "Appends that were accepted on this node",
				ReplicaMetrics::appended);
		counter(registry, log, "omnipaxos.refused", "Appends that were refused on this node", ReplicaMetrics::refused);
		counter(registry, log, "omnipaxos.decided", "Entries decided", ReplicaMetrics::decided);
		counter(registry, log, "omnipaxos.elections", "Changes of leader seen", ReplicaMetrics::elections);
		counter(registry, log, "omnipaxos.storage.entries", "Entries written to the storage",
				ReplicaMetrics::entriesWritten);
		counter(registry, log, "omnipaxos.messages.received", "Messages received from peers", ReplicaMetrics::received);
		counter(registry, log, "omnipaxos.messages.dropped",
				"Messages from peers that were dropped because too many were waiting", ReplicaMetrics::inboxDropped);
		timer(registry, log, "omnipaxos.storage.writes",
				"Synced writes to the storage. Entries per write is the size of a batch", ReplicaMetrics::writes,
				ReplicaMetrics::writeNanos);
		timer(registry, log, "omnipaxos.append", "Appends of this node until they are decided, one at a time",
				ReplicaMetrics::appendsTimed, ReplicaMetrics::appendNanos);
	}

	private void timer(MeterRegistry registry, String log, String name, String description,
			ToLongFunction<ReplicaMetrics> count, ToLongFunction<ReplicaMetrics> nanos) {
		FunctionTimer
			.builder(name, this.node, (node) -> count.applyAsLong(node.metrics(log)),
					(node) -> nanos.applyAsLong(node.metrics(log)), TimeUnit.NANOSECONDS)
			.description(description)
			.tags("log", log)
			.register(registry);
	}

	private void counter(MeterRegistry registry, String log, String name, String description,
			ToLongFunction<ReplicaMetrics> value) {
		FunctionCounter.builder(name, this.node, (node) -> value.applyAsLong(node.metrics(log)))
			.description(description)
			.tags("log", log)
			.register(registry);
	}

	private void bindGauges(ReplicatedLog<?> log, MeterRegistry registry) {
		gauge(registry, log, "omnipaxos.index.accepted", "Length of the log", (status) -> status.indexes().accepted());
		gauge(registry, log, "omnipaxos.index.decided", "Length of the log's decided prefix",
				(status) -> status.indexes().decided());
		gauge(registry, log, "omnipaxos.index.compacted", "First index whose entry is kept",
				(status) -> status.indexes().compacted());
		gauge(registry, log, "omnipaxos.pending", "Pending appends of this node", ReplicaStatus::pending);
		Gauge.builder("omnipaxos.failed", this.node, (node) -> (node.failure(log.name()) != null) ? 1 : 0)
			.description("Whether the log has stopped on this node because of a failure")
			.tags("log", log.name())
			.register(registry);
		gauge(registry, log, "omnipaxos.quorum", "Whether this node has a healthy leader, or is one",
				(status) -> status.connectivity().leader() ? 1 : 0);
		if (Participants.of(log).shareStorage()) {
			gauge(registry, log, "omnipaxos.leader", "Whether this node leads", (status) -> log.isLeader() ? 1 : 0);
			gauge(registry, log, "omnipaxos.instances", "Running instances that have the log in the database",
					(status) -> Participants.of(log).instances().size());
		}
		else {
			gauge(registry, log, "omnipaxos.leader", "Whether this node leads",
					(status) -> status.role().leads() ? 1 : 0);
			gauge(registry, log, "omnipaxos.vote.missing", "Whether this node is a member and has no vote",
					(status) -> (status.learner() && status.configuration().nodes().contains(status.pid())) ? 1 : 0);
		}
	}

	private static void bindReasons(ReplicatedLog<?> log, NodeHealth health, MeterRegistry registry) {
		Stream.of(HealthCode.values())
			.forEach((code) -> Gauge.builder("omnipaxos.reason", health, (source) -> gives(source, log, code) ? 1 : 0)
				.description("Whether health reports this reason for the log")
				.tags("log", log.name(), "code", code.toString())
				.register(registry));
	}

	private static boolean gives(NodeHealth health, ReplicatedLog<?> log, HealthCode code) {
		HealthReason reason = health.reason(log);
		return reason != null && reason.code() == code;
	}

	private void gauge(MeterRegistry registry, ReplicatedLog<?> log, String name, String description,
			ToDoubleFunction<ReplicaStatus> value) {
		Gauge.builder(name, log, (source) -> value.applyAsDouble(source.status()))
			.description(description)
			.tags("log", log.name())
			.register(registry);
	}

	private void bindLag(ReplicatedLog<?> log, String peer, MeterRegistry registry) {
		Gauge.builder(PEER_LAG, log, (source) -> lag(source.status(), peer))
			.description("Entries that this node has decided, and the peer has not, as far as this node knows")
			.tags("log", log.name(), PEER, peer)
			.register(registry);
	}

	private double lag(ReplicaStatus status, String peer) {
		return status.peers()
			.stream()
			.filter((candidate) -> this.node.nameOf(candidate.pid()).equals(peer))
			.mapToLong((found) -> LogDescriptor.PeerDescriptor.lag(status, found))
			.findFirst()
			.orElse(0);
	}

	private void bindStream(String peer, MeterRegistry registry) {
		stream(registry, peer, "omnipaxos.peer.bytes", "out", "Bytes sent to the peer, and received from it",
				PeerConnection::bytesSent);
		stream(registry, peer, "omnipaxos.peer.bytes", "in", "Bytes sent to the peer, and received from it",
				PeerConnection::bytesReceived);
		stream(registry, peer, "omnipaxos.peer.messages", "out", "Messages written to the peer's stream",
				PeerConnection::sent);
		stream(registry, peer, "omnipaxos.peer.dropped", "out",
				"Messages to the peer that were dropped because too many were waiting, or there was no connection",
				PeerConnection::dropped);
		Gauge.builder(CONNECTED, this.node, (node) -> connected(peer))
			.description("Whether this node can send messages to the peer")
			.tags(PEER, peer)
			.register(registry);
	}

	private void stream(MeterRegistry registry, String peer, String name, String direction, String description,
			ToLongFunction<PeerConnection> value) {
		FunctionCounter.builder(name, this.node, (node) -> {
			PeerConnection connection = connection(peer);
			return (connection != null) ? value.applyAsLong(connection) : 0;
		}).description(description).tags(Tags.of(PEER, peer, "direction", direction)).register(registry);
	}

	/**
	 * Returns the connection to the present peer with this name: a node may have replaced
	 * another one on its host.
	 */
	private @Nullable PeerConnection connection(String peer) {
		Map<NodeId, PeerConnection> connections = this.node.transport().connections();
		return connections.keySet()
			.stream()
			.filter((candidate) -> this.node.nameOf(candidate).equals(peer))
			.max(Comparator.comparing(this.node.configuration().nodes()::contains))
			.map(connections::get)
			.orElse(null);
	}

	/** A removed node is expected to stop, so there is no value for it. */
	private double connected(String peer) {
		if (peers().map(this.node::nameOf).noneMatch(peer::equals)) {
			return Double.NaN;
		}
		PeerConnection connection = connection(peer);
		return (connection != null && connection.connected()) ? 1 : 0;
	}

}
