package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.support.internal.text.Repetitions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Passes an operator's request to the responsible node, and returns its answer.
 * Thread-safe.
 */
public final class ClusterMaintenance {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMaintenance.class);

	private static final String TOPIC = "maintenance";

	/** Longer than any node needs for an answer. */
	private static final Duration PATIENCE = Duration.ofSeconds(8);

	private static final JsonMapper JSON = JsonMapper.shared();

	private final Maintenance here;

	private final Supplier<Set<NodeId>> peers;

	private final PeerExchange exchange;

	private final Function<String, @Nullable ReplicatedLog<?>> logs;

	/**
	 * Creates the maintenance of a cluster, and answers its nodes from then on.
	 * @param here maintenance of this node
	 * @param peers returns the other nodes
	 * @param exchange asks the others
	 * @param logs log of a name, or {@code null} if this node has none
	 */
	public ClusterMaintenance(Maintenance here, Supplier<Set<NodeId>> peers, PeerExchange exchange,
			Function<String, @Nullable ReplicatedLog<?>> logs) {
		this.here = here;
		this.peers = peers;
		this.exchange = exchange;
		this.logs = logs;
		Repetitions repetitions = new Repetitions();
		exchange.answer(TOPIC, (from, question) -> {
			Task task = JSON.readValue(question, Task.class);
			String asked = ForeignText.of(task.toString());
			if (repetitions.isDue(from, asked)) {
				logger.info("{} asks on behalf of an operator: {}", from, asked);
			}
			return perform(task).handle((done, failure) -> JSON.writeValueAsBytes(Outcome.of(failure)));
		});
	}

	/** Returns whether this node leaves the lead to others. */
	public boolean isDrained() {
		return this.here.isDrained();
	}

	/** Has a node take the lead of a log. */
	public CompletableFuture<Void> lead(String log, NodeId node) {
		return request(node, new Task(Task.Kind.LEAD, log, null));
	}

	/** Has a node leave the lead of all logs to others. */
	public CompletableFuture<Void> drain(NodeId node) {
		return request(node, new Task(Task.Kind.DRAIN, null, null));
	}

	/** Ends that. */
	public CompletableFuture<Void> takeBack(NodeId node) {
		return request(node, new Task(Task.Kind.TAKE_BACK, null, null));
	}

	/** Has the leader of a log drop what lies below an index, on every node. */
	public CompletableFuture<Void> trim(String log, long index) {
		ReplicatedLog<?> own = this.logs.apply(log);
		NodeId leader = (own != null) ? own.leader().orElse(null) : null;
		return (leader != null) ? request(leader, new Task(Task.Kind.TRIM, log, index))
				: refused("No node leads %s at the moment".formatted(log));
	}

	private CompletableFuture<Void> request(NodeId node, Task task) {
		if (node.equals(this.here.pid())) {
			return perform(task);
		}
		if (!this.peers.get().contains(node)) {
			return refused("%s is not a node of this cluster".formatted(node));
		}
		return this.exchange.ask(node, TOPIC, JSON.writeValueAsBytes(task), PATIENCE).handle((answer, failure) -> {
			if (failure instanceof TimeoutException) {
				throw new IllegalStateException(
						"%s has not answered. It may still execute the request: check that before you repeat it"
							.formatted(node));
			}
			if (failure != null) {
				throw new IllegalStateException("The request could not be sent to %s".formatted(node), failure);
			}
			String refusal = JSON.readValue(answer, Outcome.class).refusal();
			if (refusal != null) {
				throw new IllegalStateException(ForeignText.of(refusal));
			}
			return null;
		});
	}

	private CompletableFuture<Void> perform(Task task) {
		return switch (task.kind()) {
			case LEAD -> this.here.lead(String.valueOf(task.log()));
			case DRAIN -> this.here.drain();
			case TAKE_BACK -> {
				this.here.takeBack();
				yield CompletableFuture.completedFuture(null);
			}
			case TRIM -> trimHere(task);
		};
	}

	private CompletableFuture<Void> trimHere(Task task) {
		ReplicatedLog<?> log = this.logs.apply(String.valueOf(task.log()));
		Long index = task.index();
		if (log == null || index == null) {
			return refused("%s has no log %s".formatted(this.here.pid(), task.log()));
		}
		return log.trim(index);
	}

	private static CompletableFuture<Void> refused(String reason) {
		return CompletableFuture.failedFuture(new IllegalStateException(reason));
	}

	/**
	 * A task for a node.
	 *
	 * @param kind kind of task
	 * @param log name of the log, if it concerns one
	 * @param index first index to keep, if it removes entries
	 */
	record Task(Kind kind, @Nullable String log, @Nullable Long index) {

		enum Kind {

			LEAD, DRAIN, TAKE_BACK, TRIM

		}

	}

	/**
	 * The result of a task.
	 *
	 * @param refusal why it was refused, or {@code null}
	 */
	record Outcome(@Nullable String refusal) {

		static Outcome of(@Nullable Throwable failure) {
			Throwable cause = (failure != null && failure.getCause() != null) ? failure.getCause() : failure;
			return new Outcome((cause != null) ? String.valueOf(cause.getMessage()) : null);
		}

	}

}
