package io.omnipaxos.http.internal.founding;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.Discovery;
import io.omnipaxos.http.internal.founding.Gathering.Step;
import io.omnipaxos.http.internal.founding.Greeting.Member;
import io.omnipaxos.http.internal.receiving.IncomingStreams;
import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.support.internal.text.Repetitions;
import io.omnipaxos.support.internal.text.Urls;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Greets all instances that discovery finds, and starts the node once it is clear in
 * which cluster. After that, it tells the others of this cluster. Thread-safe.
 */
public final class Founding {

	private static final Logger logger = LoggerFactory.getLogger(Founding.class);

	static final Duration PERIOD = Duration.ofMillis(500);

	/** A member with a leader greets others less often. */
	private static final int MEMBER_PERIODS = 4;

	/** Leaves room for later attempts. */
	private static final int FIRST_ATTEMPTS = 1 << 20;

	private final OmniPaxosNode node;

	private final GreetingExchange exchange;

	private final Discovery discovery;

	private final Host host;

	private final Executor lookups;

	private final int founders;

	/** The configuration to which the storage is bound, or {@code null}. */
	private final @Nullable ClusterConfig stored;

	/** Its own lock guards it, and the contacts. */
	private final Gathering gathering;

	private final Contacts contacts;

	private final CompletableFuture<Void> start = new CompletableFuture<>();

	private volatile boolean started;

	private volatile long startedAt;

	private final SecondCluster second;

	/** Why this node takes no writes, or {@code null} if it does. */
	private @Nullable String objection;

	private final Repetitions repetitions = new Repetitions();

	private final Obstacles obstacles;

	private volatile @Nullable ScheduledExecutorService thread;

	private boolean lookingUp;

	/** What the last successful lookup has found. Only one runs at a time. */
	private Collection<String> found = Set.of();

	/** Addresses that have not answered yet, which takes long on a busy machine. */
	private final Set<String> greeted = ConcurrentHashMap.newKeySet();

	private int rounds;

	private boolean warnedOfFounders;

	/**
	 * Creates a founding.
	 * @param node node to start
	 * @param exchange carries greetings
	 * @param discovery finds other instances
	 * @param founders how many instances found a cluster at least
	 * @param voters how many of them vote
	 * @param host transport of the node
	 * @param lookups runs lookups, which may block
	 */
	public Founding(OmniPaxosNode node, GreetingExchange exchange, Discovery discovery, int founders, int voters,
			Host host, Executor lookups) {
		this.node = node;
		this.exchange = exchange;
		this.discovery = discovery;
		this.host = host;
		this.lookups = lookups;
		this.founders = founders;
		this.stored = node.storedConfiguration().orElse(null);
		this.contacts = new Contacts(discovery.namesEndedInstances());
		// Each process of a disk needs other tickets.
		int attempt = (storage() == Gathering.Storage.MEMORY) ? 1
				: 2 + (int) (System.currentTimeMillis() % FIRST_ATTEMPTS);
		this.gathering = new Gathering(new Ticket(node.config().server().pid().value(), attempt, voters), founders,
				storage(), this.contacts);
		this.second = new SecondCluster(node.clusterName());
		this.obstacles = new Obstacles(node.clusterName(), discovery.toString(), founders);
	}

	/**
	 * A backup that was restored for a cluster in memory is stored, and counts as memory.
	 */
	private Gathering.Storage storage() {
		if (this.stored != null) {
			return Gathering.Storage.USED_DISK;
		}
		return this.node.isInMemory() ? Gathering.Storage.MEMORY : Gathering.Storage.NEW_DISK;
	}

	/**
	 * Begins, or resumes after {@link #end}.
	 * @return future that completes when the node has started
	 */
	public synchronized CompletableFuture<Void> begin() {
		if (this.thread == null) {
			ScheduledExecutorService begun = Pools.timer(DaemonThread.named("omnipaxos-founding"));
			begun.scheduleWithFixedDelay(this::look, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS);
			this.thread = begun;
		}
		return this.start;
	}

	/** Stops to greet others, and to answer them. */
	public synchronized void end() {
		ScheduledExecutorService begun = this.thread;
		this.thread = null;
		if (begun != null) {
			begun.shutdown();
			this.start
				.completeExceptionally(new IllegalStateException("This node was stopped before its cluster was found"));
		}
	}

	/** Returns the names of the instances that were found, this one included. */
	public Map<NodeId, String> names() {
		return this.exchange.names();
	}

	/** Answers a greeting. */
	public void receive(PeerRequest request) throws IOException, StreamRefusedException {
		if (this.thread == null) {
			throw IncomingStreams.stopping();
		}
		this.exchange.answer(request, (greeting) -> {
			synchronized (this.gathering) {
				// Without a secret, only what is found at the discovered addresses
				// counts.
				if (this.host.provesPeers()) {
					this.gathering.greeted(greeting, now());
				}
				return this.gathering.answer(greeting, member());
			}
		});
	}

	static long now() {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
	}

	private void look() {
		try {
			tellOfNewcomers();
			Member own = member();
			if (own != null && own.serves() && ++this.rounds % MEMBER_PERIODS != 0) {
				// A new node with a node ID in its settings only waits for a moment.
				greet(() -> this.contacts.silent(2 * Gathering.FRESH, now()));
				return;
			}
			lookUp();
			greet(() -> this.contacts.addresses(now()));
			if (this.started) {
				yieldToSecond();
				checkDisks();
			}
			else {
				step();
			}
		}
		// Otherwise, the executor would end this without a word.
		catch (RuntimeException | Error ex) {
			if (this.start.completeExceptionally(ex)) {
				end();
			}
			else {
				logger.error("Other instances of cluster '{}' can't be greeted", this.node.clusterName(), ex);
			}
		}
	}

	private void tellOfNewcomers() {
		synchronized (this.gathering) {
			this.node.expectSuccessor(this.gathering.expectsNewcomer(now()));
		}
	}

	private synchronized void lookUp() {
		if (!this.lookingUp) {
			this.lookingUp = true;
			CompletableFuture.runAsync(this::discover, this.lookups).whenComplete((done, failure) -> lookedUp());
		}
	}

	private synchronized void lookedUp() {
		this.lookingUp = false;
	}

	private void discover() {
		Optional<URI> own = Optional.empty();
		try {
			own = this.discovery.ownAddress();
			this.found = this.discovery.addresses().stream().map(URI::toString).map(Urls::withoutLogin).toList();
			this.obstacles.note(this.discovery.toString(), null);
		}
		catch (IOException | RuntimeException ex) {
			logger.debug("{} can't be asked", this.discovery, ex);
			this.obstacles.note(this.discovery.toString(), ex);
		}
		synchronized (this.gathering) {
			this.contacts.discovered(this.found, now());
			own.ifPresent((address) -> this.contacts.add(address.toString(), now()));
		}
	}

	private void greet(Supplier<Set<String>> chosen) {
		Set<String> addresses;
		Greeting own;
		synchronized (this.gathering) {
			this.obstacles.retain(this.contacts.addresses(now()));
			addresses = chosen.get();
			own = this.gathering.greeting(member());
		}
		addresses.stream().filter(this.greeted::add).forEach((address) -> {
			this.exchange.greet(address, own).whenComplete((answer, failure) -> {
				this.greeted.remove(address);
				this.obstacles.note(address, failure);
				if (failure != null) {
					logger.debug("No instance was found at {}", address, failure);
				}
				else {
					received(address, answer);
				}
			});
		});
	}

	private void received(String address, Greeting answer) {
		boolean named;
		boolean copy;
		synchronized (this.gathering) {
			named = this.gathering.answered(address, answer, now());
			copy = !named && address.equals(this.gathering.copy(now()));
		}
		Member own = member();
		Member other = answer.member();
		// A backup that was restored twice has begun two clusters with one node ID.
		if (copy && own != null && other != null && answer.isMutual()) {
			this.second.receive(address, own, other, now());
			yieldToSecond();
		}
		if (own == null || !named) {
			return;
		}
		NodeId sender = new NodeId(answer.ticket().pid());
		if (other != null) {
			meet(sender, address, own, other, answer.isMutual());
		}
		// It can't introduce itself when it joins.
		else if (!this.host.provesPeers()) {
			this.host.met(sender, address);
		}
	}

	/**
	 * Connects to a member of this cluster, or yields to another cluster.
	 * @param mutual whether its discovery names this instance, too. If not, it may be of
	 * another deployment, and have an address that this one has just released
	 */
	private void meet(NodeId sender, String address, Member own, Member other, boolean mutual) {
		if (!mutual && !own.sharesLog(other)) {
			return;
		}
		if (!this.second.receive(address, own, other, now())) {
			this.host.met(sender, address);
			if (other.configurationId() > own.configurationId() && lacksLeader()) {
				this.host.continued(other.configuration());
			}
		}
		yieldToSecond();
	}

	private boolean lacksLeader() {
		return this.node.logs().stream().anyMatch((log) -> !log.status().connectivity().leader());
	}

	/** Logs what puts the data on disks at risk. */
	private void checkDisks() {
		String copy;
		long disks;
		synchronized (this.gathering) {
			copy = this.gathering.copy(now());
			disks = this.gathering.disks() + 1;
		}
		if (copy != null && this.repetitions.isDue(NodeId.NONE, "copy")) {
			logger.error("{}", Obstacles.copied(copy));
		}
		if (!this.node.isInMemory() && disks > this.founders && !this.warnedOfFounders) {
			this.warnedOfFounders = true;
			logger
				.warn("Cluster '{}' has {} instances with a disk, but 'omnipaxos.cluster.founders' is {}. Set it to the"
						+ " number of instances: otherwise, empty disks may found a second cluster while the others are down",
						this.node.clusterName(), disks, this.founders);
		}
	}

	/** Takes no writes as long as another cluster of this name does. */
	private synchronized void yieldToSecond() {
		String objection = this.second.objection(now());
		if (!Objects.equals(objection, this.objection)) {
			this.objection = objection;
			this.node.refuseWrites(objection);
			if (objection == null) {
				logger.info("Cluster '{}' takes writes again, as the other one no longer answers",
						this.node.clusterName());
			}
		}
		String problem = (objection != null) ? objection : this.second.warning(now());
		if (problem != null && this.repetitions.isDue(NodeId.NONE, "second cluster")) {
			logger.error("{}", problem);
		}
	}

	private void step() {
		Step next;
		Map<Long, String> addresses;
		synchronized (this.gathering) {
			next = this.gathering.step(now());
			addresses = this.contacts.whereabouts();
			if (next instanceof Step.Wait wait) {
				explain(wait, addresses.values());
				return;
			}
			addresses.put(this.node.config().server().pid().value(), this.contacts.ownAddress());
		}
		if (next instanceof Step.Join join) {
			join.cluster().voters().forEach(addresses::putIfAbsent);
			start(join.cluster().configuration(), addresses);
		}
		else if (next instanceof Step.Found found) {
			start(new ClusterConfig(1, nodes(found.voters()), null), addresses);
		}
		else {
			start(Objects.requireNonNull(this.stored), addresses);
		}
	}

	private static List<NodeId> nodes(List<Long> pids) {
		return pids.stream().map(NodeId::new).toList();
	}

	private void start(ClusterConfig cluster, Map<Long, String> addresses) {
		this.startedAt = now();
		this.started = true;
		Map<NodeId, String> found = addresses.entrySet()
			.stream()
			.filter((one) -> !one.getValue().isEmpty())
			.collect(Collectors.toMap((one) -> new NodeId(one.getKey()), Map.Entry::getValue));
		logger.info("This instance is {} in cluster '{}', which has the voters {}",
				this.node.nameOf(this.node.config().server().pid()), this.node.clusterName(),
				cluster.nodes().stream().map(this.node::nameOf).toList());
		this.host.located(found);
		this.node.start(cluster, found);
		this.start.complete(null);
	}

	private @Nullable Member member() {
		if (!this.start.isDone() || this.start.isCompletedExceptionally()) {
			return null;
		}
		return Member.of(this.node.configuration(), this.node.transport().addresses(), this.node.logs(),
				this.node.logs().stream().map(ReplicatedLog::status).anyMatch(this::isBound),
				this.second.prevailing(now()), !this.node.isInMemory(), now() - this.startedAt);
	}

	/** A disk returns to the cluster in which it has promised, even without an entry. */
	private boolean isBound(ReplicaStatus log) {
		return log.indexes().accepted() > 0 || (!this.node.isInMemory() && !log.promise().equals(Ballot.NONE));
	}

	private void explain(Step.Wait obstacle, Collection<String> others) {
		String where = switch (obstacle) {
			case FOR_COPY -> this.gathering.copy(now());
			case FOR_DISCOVERY -> this.gathering.unnamed(now());
			default -> this.contacts.ownAddress();
		};
		String text = this.obstacles.explain(obstacle, Objects.requireNonNullElse(where, ""),
				others.stream().sorted().toList(), now());
		if (text != null) {
			logger.warn("{}", text);
		}
	}

	/** Transport of the node, as far as it is needed here. */
	public interface Host {

		/** Returns whether greetings prove that their senders belong to the cluster. */
		boolean provesPeers();

		/** Takes the addresses of nodes, this one included, before the node starts. */
		void located(Map<NodeId, String> addresses);

		/** Takes a node that discovery has found. It may be a peer that has moved. */
		void met(NodeId node, String address);

		/** Takes a configuration that the cluster has reached without this node. */
		void continued(ClusterConfig later);

	}

}
