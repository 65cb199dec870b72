package io.omnipaxos.http.internal.founding;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.internal.founding.Greeting.Member;
import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.wire.ForeignText;
import io.omnipaxos.node.wire.Repetitions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node with an empty storage from starting the cluster of its settings next to a
 * running cluster of the same name. Such a node has no discovery, so it only learns of
 * the other cluster by being greeted. It waits for that before it starts, and takes no
 * writes if the greeting is late. Thread-safe.
 */
public final class NewCluster {

	private static final Logger logger = LoggerFactory.getLogger(NewCluster.class);

	/** Members greet an address that has not answered yet in every period. */
	private static final Duration PERIOD = Founding.PERIOD.multipliedBy(3);

	/** After this, a stray greeting must not stop the writes of the cluster. */
	private static final Duration NEW = Duration.ofMinutes(1);

	private static final Executor LATER = CompletableFuture.delayedExecutor(PERIOD.toMillis(), TimeUnit.MILLISECONDS);

	private final OmniPaxosNode node;

	private final GreetingExchange exchange;

	private final CompletableFuture<Void> free = new CompletableFuture<>();

	private final Repetitions repetitions = new Repetitions();

	/** Until when a greeting of another cluster counts. Each one extends it. */
	private long newUntil = Founding.now() + NEW.toMillis();

	private long greetedAt;

	private @Nullable String objection;

	/**
	 * Begins to wait for greetings.
	 * @param node node that is not started
	 * @param exchange carries greetings
	 */
	public NewCluster(OmniPaxosNode node, GreetingExchange exchange) {
		this.node = node;
		this.exchange = exchange;
		logger.info("This node has no data. It starts cluster '{}' empty, unless the nodes {} have data, or a running"
				+ " cluster of that name finds it in time", node.clusterName(), node.configuration().nodes());
		LATER.execute(this::check);
	}

	/** Returns a future that completes when the node may start. */
	public CompletableFuture<Void> free() {
		return this.free;
	}

	/** Stops waiting. */
	public synchronized void end() {
		this.newUntil = Founding.now();
		this.free.completeExceptionally(new IllegalStateException("This node was stopped before it could start"));
	}

	/** Answers a greeting before the node has started. */
	public void receive(PeerRequest request) throws IOException, StreamRefusedException {
		this.exchange.answer(request, (greeting) -> {
			greeted(greeting, Member.empty(this.node.configuration()));
			return Greeting.ofNumbered(this.node.config().server().pid(), "", null);
		});
	}

	synchronized void greeted(Greeting greeting, Member own) {
		Member other = greeting.member();
		long now = Founding.now();
		if (other == null || now >= this.newUntil || !displaces(own, other)) {
			return;
		}
		this.greetedAt = now;
		this.newUntil = Math.max(this.newUntil, now + SecondCluster.FORGOTTEN);
		object(("Cluster '%s' already runs at %s, and has data that this new node lacks. This node takes no writes while"
				+ " that cluster greets it. To join that cluster, remove 'omnipaxos.server.pid' and"
				+ " 'omnipaxos.cluster.nodes', set its 'omnipaxos.cluster.discovery', and start with an empty storage."
				+ " To start another cluster, set another 'omnipaxos.cluster.name'")
			.formatted(this.node.clusterName(), ForeignText.of(greeting.address())));
	}

	/** A cluster that has one of the voters of this node may be its own. */
	private static boolean displaces(Member own, Member other) {
		return other.size() > own.size() && !own.sharesLog(other)
				&& Collections.disjoint(own.voters().keySet(), other.voters().keySet());
	}

	private void object(@Nullable String reason) {
		if (!Objects.equals(reason, this.objection)) {
			this.objection = reason;
			this.node.refuseWrites(reason);
		}
		if (reason != null && this.repetitions.isDue(NodeId.NONE, "running cluster")) {
			logger.error("{}", reason);
		}
	}

	private synchronized void check() {
		long now = Founding.now();
		if (now - this.greetedAt >= SecondCluster.FORGOTTEN) {
			object(null);
		}
		if (this.objection == null) {
			this.free.complete(null);
		}
		if (now < this.newUntil) {
			LATER.execute(this::check);
		}
	}

}
