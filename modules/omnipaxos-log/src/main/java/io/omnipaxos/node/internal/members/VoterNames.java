package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.support.internal.text.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the names of the nodes on this node's disk. After a stop of all instances, it can
 * then say which ones have to start. Thread-safe, except for the ticks.
 */
final class VoterNames {

	private static final Logger logger = LoggerFactory.getLogger(VoterNames.class);

	/** No configuration has this ID, so its table of peers is free for the names. */
	private static final int TABLE = 0;

	private static final Pattern STORABLE = Pattern.compile("\\p{Graph}{1,%s}".formatted(StorageFactory.MAX_ID_LENGTH));

	private static final Duration PERIOD = Duration.ofMillis(500);

	/** Instances that are started together are not ready at the same moment. */
	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private final PeerStorageIds stored;

	private final ChangeContext context;

	private final Map<NodeId, String> names = new ConcurrentHashMap<>();

	private final Repetitions repetitions = new Repetitions();

	private long dueNanos = System.nanoTime();

	private long majorityNanos = this.dueNanos;

	VoterNames(StorageFactory storage, ChangeContext context) {
		this.stored = storage.peersIn(TABLE);
		this.context = context;
	}

	String of(NodeId node) {
		return this.names.getOrDefault(node, Long.toString(node.value()));
	}

	void tick() {
		long now = System.nanoTime();
		if (now - this.dueNanos < 0) {
			return;
		}
		this.dueNanos = now + PERIOD.toNanos();
		this.context.others().forEach(this::remember);
		ClusterConfig present = this.context.present();
		List<NodeId> away = present.peersOf(this.context.self())
			.stream()
			.filter((one) -> !this.context.isConnected(one))
			.toList();
		int needed = present.prepareQuorum() - (present.nodes().size() - away.size());
		if (needed <= 0) {
			this.majorityNanos = now;
		}
		else if (now - this.majorityNanos > PATIENCE.toNanos() && this.repetitions.isDue(NodeId.NONE, "majority")) {
			logger.warn("This node can't reach a majority of the voters. Start at least {} of {} with their disks, or"
					+ " fix the network", needed, away.stream().map(this::of).toList());
		}
	}

	private void remember(NodeId node) {
		String name = this.context.transport().names().get(node);
		try {
			String before = this.names.computeIfAbsent(node, (one) -> this.stored.peerStorageId(one).orElse(null));
			if (name != null && !name.equals(before) && STORABLE.matcher(name).matches()) {
				this.stored.rememberPeer(node, name);
				this.names.put(node, name);
			}
		}
		catch (StorageException ex) {
			if (this.repetitions.isDue(NodeId.NONE, "store")) {
				logger.warn("This node can't store the names of its peers, and tries again", ex);
			}
		}
	}

}
