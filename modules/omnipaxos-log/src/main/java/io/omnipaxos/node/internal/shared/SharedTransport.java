package io.omnipaxos.node.internal.shared;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.omnipaxos.core.message.CatchUpMessage.Forked;
import io.omnipaxos.core.message.CompactionMessage.TakeSnapshot;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.NodeMessage.Answer;
import io.omnipaxos.core.message.NodeMessage.Question;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.node.internal.server.ClockAnswer;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.WorkflowTable;

/**
 * Answers a node as the only voter of its cluster would, from a storage that all
 * instances share. It has two threads with a connection each, for any number of logs.
 * Thread-safe.
 */
public final class SharedTransport implements Transport, Participants.Source {

	private static final Logger logger = LoggerFactory.getLogger(SharedTransport.class);

	/** Name of the voter, for operators. */
	public static final String VOTER_NAME = "the database";

	private static final Duration STOP_PATIENCE = Duration.ofSeconds(2);

	private final Supplier<SharedStorage> connections;

	private final String name;

	private final LocalLogs locals;

	private final BooleanSupplier pooled;

	private final WaitLimit waitLimit;

	private volatile @Nullable Running running;

	private volatile @Nullable Throwable failure;

	private volatile boolean closed;

	/** Creates a transport whose connections no caller can hold. */
	public SharedTransport(Supplier<SharedStorage> connections, StorageFactory memory, String name) {
		this(connections, memory, name, () -> false);
	}

	/**
	 * Creates a transport.
	 * @param connections returns a new connection to the shared storage
	 * @param memory holds this instance's copies of the logs, and is empty
	 * @param name name of this instance for operators, such as that of its host
	 * @param pooled whether the connections come from a pool that callers use, too
	 */
	public SharedTransport(Supplier<SharedStorage> connections, StorageFactory memory, String name,
			BooleanSupplier pooled) {
		this.pooled = pooled;
		this.waitLimit = new WaitLimit(pooled);
		this.connections = connections;
		this.locals = new LocalLogs(memory, connections);
		this.name = name;
	}

	/** Returns the storage that belongs to this transport. */
	public StorageFactory storage() {
		return this.locals;
	}

	/**
	 * Makes a node use this transport and its storage. Its cluster has to be
	 * {@link SharedStorage#CONFIGURATION}, and its node ID one that no instance ever had.
	 */
	public OmniPaxosNode.Builder configure(OmniPaxosNode.Builder builder) {
		return builder.transport(this).storage(this.locals).fixedVoters(Instances.NO_VOTES);
	}

	@Override
	public Participants participantsOf(DefaultReplicatedLog<?> log) {
		return new Instances(log, this);
	}

	/**
	 * Starts the threads. If the storage is only unavailable, they wait for it.
	 * @throws StorageException if an operator has to act, such as for a missing table
	 */
	@Override
	public void start(LocalNode self, TransportHandler handler) {
		List<DefaultReplicatedLog<?>> logs = new ArrayList<>();
		Map<String, SnapshotPublisher> publishers = new TreeMap<>();
		for (ReplicatedLog<?> each : handler.logs()) {
			DefaultReplicatedLog<?> log = (DefaultReplicatedLog<?>) each;
			logs.add(log);
			publishers.put(log.name(), new SnapshotPublisher(local(log.name()), log));
		}
		Roster roster = new Roster(self.pid(), this.name,
				logs.stream().collect(Collectors.toMap(ReplicatedLog::name, (log) -> (Instances) log.participants())));
		Upkeep upkeep = new Upkeep(this.connections.get(), roster, publishers,
				() -> loop().ifPresent(LogLoop::announced), this::fail);
		LogLoop loop = new LogLoop(this.connections.get(), roster, this.locals.opened(), this::answer, upkeep::offer,
				this::fail);
		this.running = new Running(self.pid(), handler, logs, roster, loop, upkeep);
		open(loop, upkeep);
		loop.start("omnipaxos-database");
		upkeep.start("omnipaxos-database-upkeep");
	}

	private void open(LogLoop loop, Upkeep upkeep) {
		try {
			loop.open();
			upkeep.renew();
			upkeep.contact.succeeded();
		}
		catch (StorageUnavailableException ex) {
			logger.debug("The threads retry, and report it", ex);
		}
		catch (RuntimeException ex) {
			this.running = null;
			try (loop.storage; upkeep.storage) {
				throw ex;
			}
		}
	}

	private LocalLog local(String log) {
		return Objects.requireNonNull(this.locals.opened().get(log),
				"The node does not have the storage of this transport");
	}

	@Override
	public void send(String log, List<Envelope> messages) {
		Running now = this.running;
		if (now != null) {
			// A log may have had forks before it was moved here, where it has one branch.
			messages.forEach((envelope) -> take(now, log,
					(envelope.message() instanceof Forked forked) ? forked.message() : envelope.message()));
		}
	}

	private void take(Running now, String log, Message message) {
		if (message instanceof HeartbeatRequest beat) {
			long length = now.loop().length(log);
			String problem = problem();
			now.logs()
				.stream()
				.filter((one) -> one.name().equals(log))
				.forEach((one) -> this.waitLimit.check(one, (this.failure == null) ? problem : null));
			if (length >= 0 && problem == null) {
				answer(log,
						new HeartbeatReply(beat.session(), beat.round(), LogFeed.BALLOT, LogFeed.BALLOT, true, length));
			}
		}
		else if (message instanceof Question question) {
			if (question.topic().equals(ClockAnswer.TOPIC)) {
				now.roster()
					.time()
					.ifPresent((time) -> answer(log, new Answer(question.id(), Payload.of(ClockAnswer.of(time)))));
			}
		}
		else if (message instanceof TakeSnapshot order) {
			now.upkeep().order(log, order.index());
		}
		// Like a leader, it admits no more than its memory holds: every instance needs
		// it.
		else if (!(message instanceof Propose) || local(log).hasRoom()) {
			now.loop().offer(log, message);
		}
	}

	private void answer(String log, Message message) {
		Running now = this.running;
		if (now != null && !this.closed && this.failure == null) {
			now.handler()
				.received(log, List.of(new Envelope(SharedStorage.VOTER, now.self(),
						SharedStorage.CONFIGURATION.configurationId(), message)));
		}
	}

	/** Stops all logs: an instance that has lost one must not keep its locks. */
	private void fail(Throwable cause) {
		Running now = Objects.requireNonNull(this.running);
		this.failure = cause;
		if (cause instanceof HistoryLostException loss) {
			logger.error("This instance stops all its logs. {}", loss.getMessage());
			now.upkeep().report(loss);
		}
		now.loop().stop();
		now.upkeep().stop();
		RuntimeException thrown = (cause instanceof RuntimeException runtime) ? runtime
				: new StorageException("A thread that uses the database has failed: " + cause, cause);
		now.logs()
			.stream()
			.map(DefaultReplicatedLog::replica)
			.filter(Objects::nonNull)
			.forEach((one) -> one.fail(thrown));
	}

	/** Returns why the logs can't be used now, or {@code null} if they can. */
	public @Nullable String problem() {
		Running now = this.running;
		Throwable cause = this.failure;
		if (now == null || cause != null) {
			return (cause != null) ? String.valueOf(cause.getMessage()) : "This node has not been started";
		}
		String problem = now.loop().problem();
		return (problem != null) ? problem : now.upkeep().contact.problem();
	}

	SharedStorage connect() {
		return this.connections.get();
	}

	Optional<WorkflowTable> workflows(String log) {
		return connect().workflows(loop().orElseThrow().idOf(log));
	}

	boolean areConnectionsScarce() {
		return this.pooled.getAsBoolean();
	}

	Optional<LogLoop> loop() {
		return Optional.ofNullable(this.running).map(Running::loop);
	}

	Optional<Upkeep> upkeep() {
		return Optional.ofNullable(this.running).map(Running::upkeep);
	}

	Optional<Roster> roster() {
		return Optional.ofNullable(this.running).map(Running::roster);
	}

	@Override
	public Map<NodeId, PeerConnection> connections() {
		String problem = problem();
		return Map.of(SharedStorage.VOTER,
				new PeerConnection(problem == null, (problem != null) ? problem : VOTER_NAME, 0, 0, 0, 0));
	}

	/** Returns whether the storage has seen the connections of an instance end. */
	@Override
	public boolean hasEnded(NodeId peer) {
		Running now = this.running;
		return now != null && now.roster().hasEnded(peer);
	}

	/** Returns whether both connections fail, so that others may take this for ended. */
	boolean isCutOff() {
		Running now = this.running;
		return now != null && now.loop().contact.problem() != null && now.upkeep().contact.problem() != null;
	}

	@Override
	public Map<NodeId, String> names() {
		Map<NodeId, String> names = new TreeMap<>(roster().map(Roster::names).orElse(Map.of()));
		names.put(SharedStorage.VOTER, VOTER_NAME);
		return names;
	}

	@Override
	public void close() {
		Running now = this.running;
		this.closed = true;
		if (now == null) {
			return;
		}
		now.loop().stop();
		now.upkeep().stop();
		long end = System.nanoTime() + STOP_PATIENCE.toNanos();
		try {
			if (!now.loop().awaitEnd(end - System.nanoTime()) || !now.upkeep().awaitEnd(end - System.nanoTime())) {
				logger.warn("This instance stops although the database has not answered its last statement");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private record Running(NodeId self, TransportHandler handler, List<DefaultReplicatedLog<?>> logs, Roster roster,
			LogLoop loop, Upkeep upkeep) {
	}

}
