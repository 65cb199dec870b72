package io.omnipaxos.node.internal.release;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.Transport.Peers;
import io.omnipaxos.support.internal.format.FormatLevels;

/**
 * Exchanges release numbers and format levels with the peers, over any transport. Each
 * node also passes on the lowest number of its own peers, as two nodes without a vote may
 * not be connected.
 * <p>
 * The questions also keep connections open that no log uses. Thread-safe.
 */
public final class PeerReleases implements Release.Source {

	private static final String TOPIC = "release";

	/** A transport closes a stream without messages after some seconds. */
	private static final Duration LONGEST_SILENCE = Duration.ofSeconds(1);

	/** Time between two questions to a peer of which no news is expected. */
	private static final Duration CALM_PERIOD = Duration.ofSeconds(10);

	private final PeerExchange exchange;

	private final Supplier<Peers> peers;

	private final Supplier<Map<NodeId, PeerConnection>> connections;

	private final Duration period;

	private final Map<NodeId, Report> reports = new ConcurrentHashMap<>();

	private final Map<NodeId, Long> askedNanos = new ConcurrentHashMap<>();

	private volatile Supplier<LevelReport> level = () -> LevelReport.NONE;

	/**
	 * Answers the other nodes from now on.
	 * @param exchange asks the other nodes
	 * @param peers returns the nodes that this one talks to
	 * @param connections returns the connections to them
	 * @param period time between two questions to a node, if that is short enough
	 */
	public PeerReleases(PeerExchange exchange, Supplier<Peers> peers, Supplier<Map<NodeId, PeerConnection>> connections,
			Duration period) {
		this.exchange = exchange;
		this.peers = peers;
		this.connections = connections;
		this.period = (period.compareTo(LONGEST_SILENCE) < 0) ? period : LONGEST_SILENCE;
		exchange.answer(TOPIC, (from, question) -> {
			this.reports.put(from, Report.of(question));
			return CompletableFuture.completedFuture(ownReport());
		});
	}

	/** Asks a peer at the next tick, as it may have restarted with another release. */
	public void connected(NodeId peer) {
		this.askedNanos.remove(peer);
	}

	/** Sets what this node tells its peers about the format level. */
	void report(Supplier<LevelReport> own) {
		this.level = own;
	}

	/** Asks all peers at the next tick, so that they learn this node's level. */
	void askAll() {
		this.askedNanos.clear();
	}

	/**
	 * Asks the peers whose turn it is. Called by one thread at a time.
	 * @param idle peers to which no log sends messages
	 */
	public void tick(Collection<NodeId> idle, long nanos) {
		Collection<NodeId> present = this.peers.get().addresses().keySet();
		this.reports.keySet().retainAll(present);
		this.askedNanos.keySet().retainAll(present);
		for (NodeId peer : present) {
			Report last = this.reports.get(peer);
			boolean calm = last != null && last.lowest() >= Release.CURRENT && !idle.contains(peer);
			Long asked = this.askedNanos.get(peer);
			if (asked == null || nanos - asked >= (calm ? CALM_PERIOD : this.period).toNanos()) {
				this.askedNanos.put(peer, nanos);
				// A question without an answer is repeated.
				var _ = this.exchange.ask(peer, TOPIC, ownReport(), CALM_PERIOD)
					.thenAccept((answer) -> this.reports.put(peer, Report.of(answer)));
			}
		}
	}

	@Override
	public int lowestRelease() {
		Peers now = this.peers.get();
		if (2 * unknownVoters(now) >= now.configuration().nodes().size()) {
			return Release.PREVIOUS;
		}
		// What a silent peer has said about others may be out of date.
		return this.connections.get()
			.entrySet()
			.stream()
			.filter((peer) -> peer.getValue().connected())
			.mapToInt((peer) -> this.reports.getOrDefault(peer.getKey(), Report.UNKNOWN).lowest())
			.reduce(lowestOfPeers(), Math::min);
	}

	boolean hasVote() {
		return !this.peers.get().learner();
	}

	/** Returns the {@link #lowestRelease()}, or 0 unless all voters are up. */
	int lowestReleaseOfAll() {
		Peers now = this.peers.get();
		Map<NodeId, PeerConnection> links = this.connections.get();
		boolean connected = now.configuration()
			.nodes()
			.stream()
			.map(links::get)
			.allMatch((link) -> link == null || link.connected());
		return (connected && unknownVoters(now) == 0) ? lowestRelease() : 0;
	}

	private long unknownVoters(Peers now) {
		return now.configuration()
			.nodes()
			.stream()
			.filter((one) -> now.contain(one) && !this.reports.containsKey(one))
			.count();
	}

	/** Returns the highest format level of the peers in this node's cluster, or 0. */
	int highestLevel(LevelReport own) {
		return this.reports.values()
			.stream()
			.map(Report::level)
			.filter((peer) -> !peer.isOfAnotherClusterThan(own))
			.mapToInt((peer) -> Math.min(peer.level(), FormatLevels.NEWEST))
			.max()
			.orElse(0);
	}

	private int lowestOfPeers() {
		return this.reports.values().stream().mapToInt(Report::own).reduce(Release.CURRENT, Math::min);
	}

	private byte[] ownReport() {
		return new Report(Release.CURRENT, lowestOfPeers(), this.level.get()).bytes();
	}

	/**
	 * The content of a question, and of its answer. Later releases may append to it.
	 *
	 * @param own release of the sender
	 * @param lowest lowest release among the sender and its peers
	 * @param level format level of the sender
	 */
	private record Report(int own, int lowest, LevelReport level) {

		static final Report UNKNOWN = new Report(Release.PREVIOUS, Release.PREVIOUS, LevelReport.NONE);

		static Report of(byte[] bytes) {
			ByteBuffer content = ByteBuffer.wrap(bytes);
			return new Report(content.getInt(), content.getInt(), LevelReport.read(content));
		}

		byte[] bytes() {
			ByteBuffer content = ByteBuffer.allocate(2 * Integer.BYTES + this.level.length());
			this.level.write(content.putInt(this.own).putInt(this.lowest));
			return content.array();
		}

	}

}
