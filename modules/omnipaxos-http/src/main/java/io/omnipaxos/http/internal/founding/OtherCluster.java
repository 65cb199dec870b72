package io.omnipaxos.http.internal.founding;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.internal.founding.Greeting.Member;
import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.support.internal.text.Repetitions;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node whose settings name its cluster from taking writes next to another cluster
 * of the same name. Such a node has no discovery, so it only learns of the other cluster
 * by being greeted. With an empty storage, it waits for that before it starts.
 * Thread-safe.
 *
 * @see Precedence
 */
public final class OtherCluster {

	private static final Logger logger = LoggerFactory.getLogger(OtherCluster.class);

	/** Members greet an address that has not answered yet in every period. */
	private static final Duration PERIOD = Founding.PERIOD.multipliedBy(3);

	private static final Executor LATER = DaemonThread.after(PERIOD.toMillis(), TimeUnit.MILLISECONDS);

	private final OmniPaxosNode node;

	private final GreetingExchange exchange;

	private final Precedence precedence;

	private final CompletableFuture<Void> free = new CompletableFuture<>();

	private final Repetitions repetitions = new Repetitions();

	private boolean checks;

	private boolean ended;

	private @Nullable String objection;

	/**
	 * Begins to wait for greetings.
	 * @param node node that is not started
	 * @param proven whether greetings prove the secret or a certificate
	 * @param exchange carries greetings
	 */
	public OtherCluster(OmniPaxosNode node, boolean proven, GreetingExchange exchange) {
		this.node = node;
		this.exchange = exchange;
		boolean empty = node.configuration().nodes().contains(node.config().server().pid())
				&& node.storedConfiguration().isEmpty();
		this.precedence = new Precedence(empty ? Founding.now() + PERIOD.toMillis() : null, proven);
		if (empty) {
			List<NodeId> peers = node.configuration().peersOf(node.config().server().pid());
			logger.info("This node has no data. It waits {} ms, in case a running cluster '{}' contacts it. {}",
					PERIOD.toMillis(), node.clusterName(), peers.isEmpty() ? "Then it starts a new cluster"
							: "Then it fetches the data from %s, or starts a new cluster with them".formatted(peers));
			checkLater();
		}
		else {
			this.free.complete(null);
		}
	}

	/** Returns a future that completes when the node may start. */
	public CompletableFuture<Void> free() {
		return this.free;
	}

	/** Stops waiting. */
	public synchronized void end() {
		this.ended = true;
		this.free.completeExceptionally(new IllegalStateException("This node was stopped before it could start"));
	}

	/** Answers a greeting before the node has started. */
	public void receive(PeerRequest request) throws IOException, StreamRefusedException {
		this.exchange.answer(request, (greeting) -> {
			greeted(greeting, Member.empty(this.node.configuration()));
			return Greeting.ofNumbered(this.node.config().server().pid(), "", null);
		});
	}

	/** Returns what this node answers of its cluster. */
	synchronized Member greeted(Greeting greeting, Member own) {
		Member other = greeting.member();
		String address = ForeignText.of(greeting.address());
		long now = Founding.now();
		boolean another = other != null && this.precedence.greeted(address, own, other, now);
		String prevailing = this.precedence.prevailing(now);
		if (another) {
			object((prevailing != null) ? objection(address, own) : null);
			if (this.repetitions.isDue(NodeId.NONE, (prevailing != null) ? "yields" : "continues")) {
				logger.error("{}", Objects.requireNonNullElse(this.objection, warning(address)));
			}
		}
		return (prevailing != null) ? own.yieldingTo(prevailing) : own;
	}

	private String objection(String address, Member own) {
		return ("Cluster '%s' already runs at %s, and has data that this node lacks. This node takes no writes while"
				+ " that cluster greets it. %sTo join that cluster, remove 'omnipaxos.server.pid' and"
				+ " 'omnipaxos.cluster.nodes', set its 'omnipaxos.cluster.discovery', and start with an empty storage."
				+ " To run another cluster, set another 'omnipaxos.cluster.name'")
			.formatted(this.node.clusterName(), address, (own.entries() > 0) ? "Copy what only this node has. " : "");
	}

	private String warning(String address) {
		return ("Two clusters are called '%s', and have different data. The other one greets this node from %s."
				+ " This node still takes writes. Stop one of the clusters, and copy what only that one has")
			.formatted(this.node.clusterName(), address);
	}

	private void object(@Nullable String reason) {
		if (Objects.equals(reason, this.objection)) {
			return;
		}
		this.objection = reason;
		this.node.refuseWrites(reason);
		if (reason != null) {
			checkLater();
		}
		else {
			logger.warn("The other cluster '{}' no longer greets this node, or takes no writes itself. This node now"
					+ " takes writes without its data", this.node.clusterName());
		}
	}

	private synchronized void checkLater() {
		if (!this.checks && !this.ended) {
			this.checks = true;
			LATER.execute(this::check);
		}
	}

	private synchronized void check() {
		this.checks = false;
		if (this.precedence.prevailing(Founding.now()) != null) {
			checkLater();
		}
		else {
			object(null);
			this.free.complete(null);
		}
	}

}
