package io.omnipaxos.work.internal.worker;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.state.WorkerCommand.Leave;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the workers whose process has certainly ended, before their leases do. That
 * only saves time: where it is not known, as behind a proxy, their locks decide.
 */
public final class EndedWorkers {

	private static final Logger logger = LoggerFactory.getLogger(EndedWorkers.class);

	private static final String TOPIC = "work.connected";

	/** A voter that is down, or runs no durable methods, does not answer. */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private final OmniPaxosNode node;

	private final Replicated<WorkTable> table;

	private final Executor threads;

	/** Whether this process has taken part before. */
	private volatile boolean joined;

	private volatile CompletableFuture<?> last = CompletableFuture.completedFuture(null);

	public EndedWorkers(OmniPaxosNode node, Replicated<WorkTable> table, Executor threads) {
		this.node = node;
		this.table = table;
		this.threads = threads;
		node.exchange()
			.answer(TOPIC, (from, question) -> CompletableFuture.completedFuture(
					new byte[] { (byte) (isConnected(new NodeId(ByteBuffer.wrap(question).getLong())) ? 1 : 0) }));
	}

	public NodeId self() {
		return this.node.config().server().pid();
	}

	/**
	 * Removes those of the previous processes of this node. Only at the first start, or
	 * two processes with one node ID would keep removing each other.
	 * @param own number of the worker that has just joined
	 */
	public void removePrevious(long own) {
		if (!this.joined) {
			this.joined = true;
			this.last = leave(this.table.readLocal(
					(works) -> find(works.workers(), self()::equals).stream().filter((other) -> other < own).toList()));
		}
	}

	/**
	 * Removes those of nodes whose end the transport has seen. Only the leader does so.
	 * @param workers as they were before this call, so that none of a later process is
	 * among them
	 */
	void removeRefusing(Map<Long, Worker> workers) {
		if (this.last.isDone() && workers.size() > 1 && this.table.log().isLeader()) {
			this.last = leave(CompletableFuture
				.supplyAsync(() -> find(workers, (other) -> !other.equals(self()) && hasEnded(other)), this.threads));
		}
	}

	/**
	 * A firewall may refuse only this node's connections, while the other one works
	 * through a relay. So no voter may be connected to it either. Blocks.
	 */
	private boolean hasEnded(NodeId other) {
		if (!this.node.transport().hasEnded(other)) {
			return false;
		}
		byte[] question = ByteBuffer.allocate(Long.BYTES).putLong(other.value()).array();
		List<CompletableFuture<Boolean>> connected = Participants.votersOf(this.node)
			.stream()
			.filter((voter) -> !voter.equals(other) && isConnected(voter))
			.map((voter) -> this.node.exchange()
				.ask(voter, TOPIC, question, PATIENCE)
				.handle((answer, silence) -> silence == null && answer[0] != 0))
			.toList();
		return connected.stream().noneMatch(CompletableFuture::join);
	}

	private boolean isConnected(NodeId peer) {
		PeerConnection connection = this.node.transport().connections().get(peer);
		return connection != null && connection.connected();
	}

	private static List<Long> find(Map<Long, Worker> workers, Predicate<NodeId> ended) {
		return workers.entrySet()
			.stream()
			.filter((worker) -> worker.getValue().node().filter(ended).isPresent())
			.map(Map.Entry::getKey)
			.toList();
	}

	private CompletableFuture<?> leave(CompletableFuture<List<Long>> workers) {
		return workers
			.thenCompose((ended) -> CompletableFuture
				.allOf(ended.stream().map(Leave::new).map(this.table::submit).toArray(CompletableFuture<?>[]::new)))
			.whenComplete((nothing, failure) -> {
				if (failure != null) {
					logger.debug("Workflows of processes that have ended continue after their leases", failure);
				}
			});
	}

}
