package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.internal.relay.Relayed;
import io.omnipaxos.core.message.AcceptMessage;
import io.omnipaxos.core.message.CatchUpMessage;
import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.message.CatchUpMessage.Forked;
import io.omnipaxos.core.message.ElectionMessage.Forks;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage;
import io.omnipaxos.core.message.ReadMessage.ReadProbe;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Notices that the storage of a node is an older copy, such as the snapshot of a volume.
 * <p>
 * Each node tells its peers how far its disk is. After a start, it first asks each peer
 * what it has told it before, and neither votes with it nor takes its entries until then.
 * If that was more than it has started with, it has {@link ForgottenVotes}.
 * <p>
 * If no running peer remembers, confirmed writes may be replaced. So two nodes also
 * compare a {@link LogSample} when one has started. They ignore each other if these
 * differ, and a node that differs from most voters stops, with its storage as it is.
 * Thread-safe, except for the ticks.
 */
final class OlderCopies {

	private static final Logger logger = LoggerFactory.getLogger(OlderCopies.class);

	private static final String TOPIC = "disk";

	private static final Duration PERIOD = Duration.ofMillis(400);

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	/**
	 * The number of periods in which a peer may answer the logs and none of these
	 * questions. It may only be slow, but one that can't answer must not stop the
	 * cluster.
	 */
	private static final int OVERDUE = 75;

	private static final JsonMapper JSON = JsonMapper.shared();

	private final @Nullable String storageId;

	private final PeerExchange exchange;

	private final ForgottenVotes votes;

	private final LostWrites lostWrites;

	private final ChangeContext context;

	private final Map<NodeId, Question> remembered = new ConcurrentHashMap<>();

	/** Peers that have said what they remember. Only these are told later indexes. */
	private final Set<NodeId> consulted = ConcurrentHashMap.newKeySet();

	private final Map<NodeId, Contact> contacts = new ConcurrentHashMap<>();

	/**
	 * Answers the other nodes from now on. Called before the logs start.
	 * @param storageId identity of this node's disk, or {@code null} if it has none, and
	 * only remembers those of others
	 */
	OlderCopies(@Nullable String storageId, PeerExchange exchange, ForgottenVotes votes, LostWrites lostWrites,
			ChangeContext context) {
		this.storageId = storageId;
		this.exchange = exchange;
		this.votes = votes;
		this.lostWrites = lostWrites;
		this.context = context;
		exchange.answer(TOPIC, (from, question) -> CompletableFuture
			.completedFuture(JSON.writeValueAsBytes(reply(from, JSON.readValue(question, Question.class)))));
		if (storageId != null) {
			for (Replica replica : context.replicas()) {
				replica.admitOnly((envelope) -> contact(envelope.from()).admits(envelope.message()));
				replica.abstention().promiseOnly((peer) -> contact(peer).admitsPromise());
			}
		}
	}

	private Contact contact(NodeId peer) {
		return this.contacts.computeIfAbsent(peer, (unknown) -> new Contact());
	}

	private Reply reply(NodeId peer, Question question) {
		if (question.differsIn() != null) {
			reportLoss(peer, question.differsIn());
		}
		Question last = this.remembered.get(peer);
		if (question.progress() != null) {
			this.remembered.put(peer, question);
		}
		else if (this.consulted.contains(peer)) {
			// The peer has started: it remembers nothing, and may have another history.
			this.contacts.put(peer, new Contact());
		}
		Map<String, LogSample> samples = question.lengths().isEmpty() ? Map.of()
				: byLog((log) -> LogSample.of(log, question.lengths().getOrDefault(log.view().log(), List.of()), peer));
		return new Reply((last != null && last.storageId().equals(question.storageId())) ? last.progress() : null,
				samples);
	}

	void tick() {
		String disk = this.storageId;
		if (disk == null) {
			return;
		}
		long now = System.nanoTime();
		for (NodeId peer : this.context.others()) {
			Contact contact = this.contacts.get(peer);
			if (contact != null && now - contact.dueNanos >= 0) {
				contact.dueNanos = now + PERIOD.toNanos();
				ask(disk, peer, contact);
			}
		}
	}

	private void ask(String disk, NodeId peer, Contact contact) {
		if (contact.answersLogs.getAndSet(false) && ++contact.unanswered >= OVERDUE) {
			open(peer, contact);
		}
		Progress progress = progress();
		if (!contact.compared || !progress.equals(contact.told)) {
			send(peer, contact, new Question(disk, this.consulted.contains(peer) ? progress : null,
					contact.compared ? Map.of() : byLog(LogSample::lengthsToCompare), null));
		}
	}

	private Progress progress() {
		return new Progress(byLog((log) -> log.progress().durable()), this.votes.isAtWork());
	}

	private void send(NodeId peer, Contact contact, Question question) {
		var _ = this.exchange.ask(peer, TOPIC, JSON.writeValueAsBytes(question), PATIENCE)
			.thenAccept((reply) -> take(peer, contact, question, JSON.readValue(reply, Reply.class)))
			.exceptionally((failure) -> {
				logger.debug("The question to {} about this node's storage is repeated", peer, failure);
				return null;
			});
	}

	private synchronized void take(NodeId peer, Contact contact, Question question, Reply reply) {
		Progress before = reply.remembered();
		if (!this.consulted.contains(peer) && before != null && isOlderThan(before) && this.votes.abstain()) {
			logger.warn("The storage of this node is an older copy: it has started with the decided entries {}, and {}"
					+ " has seen it further on. It votes again once it has caught up with a majority of the others. See"
					+ " docs/log/lost-disk.md", byLog((log) -> log.progress().atStart()), name(peer));
		}
		this.consulted.add(peer);
		contact.told = question.progress();
		if (!question.lengths().isEmpty()) {
			for (Replica replica : this.context.replicas()) {
				LogSample sample = reply.samples().get(replica.view().log());
				if (!contact.differs && sample != null
						&& sample.contradicts(LogSample.of(replica, sample.entries().keySet(), peer))) {
					contact.differs = true;
					send(peer, contact, new Question(question.storageId(), progress(), Map.of(), replica.view().log()));
					differsFrom(peer, LogView.of(replica));
				}
			}
			contact.compared = true;
			open(peer, contact);
		}
	}

	private boolean isOlderThan(Progress told) {
		return told.abstains() || this.context.replicas()
			.stream()
			.anyMatch((log) -> log.progress().atStart() < told.decided().getOrDefault(log.view().log(), 0L));
	}

	private void open(NodeId peer, Contact contact) {
		contact.open = true;
		if (contact.dropped.getAndSet(false)) {
			this.context.replicas().forEach((replica) -> replica.command((core) -> core.reconnected(peer)));
		}
	}

	private void reportLoss(NodeId peer, String log) {
		this.lostWrites.report(("This node and %s have confirmed different writes in log %s, because a node has voted"
				+ " with an older copy of its storage. Keep the storage of the node that stops: it has writes that the"
				+ " cluster has lost")
			.formatted(name(peer), ForeignText.of(log)));
	}

	private void differsFrom(NodeId peer, LogView log) {
		reportLoss(peer, log.name());
		this.contacts.values().forEach((other) -> other.compared = false);
		long differing = log.voters()
			.stream()
			.map(this.contacts::get)
			.filter((one) -> one != null && one.differs)
			.count();
		if (2 * differing > log.voters().size()) {
			this.context.replicas().forEach((replica) -> replica.fail(LogDivergedException.afterOlderCopy(log.name())));
		}
	}

	private String name(NodeId peer) {
		return this.context.names(List.of(peer)).get(0);
	}

	private <V> Map<String, V> byLog(Function<Replica, V> value) {
		return this.context.replicas().stream().collect(Collectors.toMap((log) -> log.view().log(), value));
	}

	/**
	 * How far a disk is.
	 *
	 * @param decided durable decided index of each log
	 * @param abstains whether its node waits for its vote. A restart must not end that,
	 * although the disk may have caught up
	 */
	record Progress(Map<String, Long> decided, boolean abstains) {
	}

	/**
	 * What a node tells a peer.
	 *
	 * @param storageId identity of its disk
	 * @param progress what the peer is to remember; {@code null} until it has replied
	 * @param lengths prefixes of each log for a sample, if one is wanted
	 * @param differsIn log in which the two differ, if the sender has just found one. It
	 * may stop for that, and then gives no sample by which the peer could find out
	 */
	record Question(String storageId, @Nullable Progress progress, Map<String, List<Long>> lengths,
			@Nullable String differsIn) {
	}

	record Reply(@Nullable Progress remembered, Map<String, LogSample> samples) {
	}

	/** What this node knows about a peer since the later of their two starts. */
	private static final class Contact {

		private final AtomicBoolean answersLogs = new AtomicBoolean();

		private final AtomicBoolean dropped = new AtomicBoolean();

		private volatile boolean open;

		private volatile boolean compared;

		private volatile boolean differs;

		private volatile @Nullable Progress told;

		private long dueNanos = System.nanoTime();

		private int unanswered;

		boolean admitsPromise() {
			boolean waits = !this.open;
			this.dropped.compareAndSet(false, waits);
			return !waits && !this.differs;
		}

		boolean admits(Message message) {
			if (this.open || this.differs) {
				return !this.differs || message instanceof Forks;
			}
			Message plain = (message instanceof Forked forked) ? forked.message() : message;
			boolean piece = plain instanceof CatchUpMessage && !(plain instanceof FetchDecided);
			boolean waits = piece || plain instanceof PrepareMessage || plain instanceof AcceptMessage
					|| plain instanceof ReadProbe || Relayed.isIn(plain);
			this.answersLogs.compareAndSet(false, piece || plain instanceof HeartbeatReply);
			this.dropped.compareAndSet(false, waits);
			return !waits;
		}

	}

}
