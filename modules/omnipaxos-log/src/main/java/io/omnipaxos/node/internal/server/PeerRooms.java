package io.omnipaxos.node.internal.server;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.Transport.Peers;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.heap.RoomReport;

/**
 * Asks the peers for their {@link Room}. Instances on a shared storage read each other's
 * rows instead. For one thread.
 */
final class PeerRooms {

	private static final String TOPIC = "room";

	private static final Duration PERIOD = Duration.ofSeconds(2);

	/** A peer that is short of heap may be slow to answer. */
	private static final Duration PATIENCE = Duration.ofSeconds(20);

	/** Smaller states fit into any heap, and are not worth a message. */
	private static final long NOTABLE = 1 << 20;

	private final PeerExchange exchange;

	private final Room room;

	private final Supplier<Peers> peers;

	private final Map<NodeId, Told> reports = new ConcurrentHashMap<>();

	private long askedNanos = System.nanoTime() - PERIOD.toNanos();

	PeerRooms(PeerExchange exchange, Room room, Supplier<Peers> peers) {
		this.peers = peers;
		this.exchange = exchange;
		this.room = room;
		exchange.answer(TOPIC, (from, question) -> CompletableFuture
			.completedFuture(room.report().text().getBytes(StandardCharsets.UTF_8)));
	}

	void tick() {
		long now = System.nanoTime();
		if (now - this.askedNanos < PERIOD.toNanos() || (this.room.used() < NOTABLE && this.reports.isEmpty())) {
			return;
		}
		this.askedNanos = now;
		Collection<NodeId> present = this.peers.get().addresses().keySet();
		this.reports.entrySet()
			.removeIf((peer) -> !present.contains(peer.getKey()) || now - peer.getValue().nanos() > PATIENCE.toNanos());
		tellRoom();
		for (NodeId peer : present) {
			// A question without an answer is repeated.
			var _ = this.exchange.ask(peer, TOPIC, new byte[0], PATIENCE).thenAccept((answer) -> {
				RoomReport report = RoomReport.of(new String(answer, StandardCharsets.UTF_8));
				this.reports.put(peer, new Told(report, System.nanoTime()));
				tellRoom();
			});
		}
	}

	private void tellRoom() {
		Map<String, RoomReport> named = new HashMap<>();
		this.reports.forEach((peer, told) -> named.put(Long.toString(peer.value()), told.report()));
		this.room.others(named);
	}

	private record Told(RoomReport report, long nanos) {
	}

}
