package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.wire.ForeignText;
import io.omnipaxos.spring.internal.EmptyStartGuard;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Executes the operations of operators, logs the users, and answers in limited time. */
final class Operations {

	private static final Logger logger = LoggerFactory.getLogger(Operations.class);

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private static final int CONFLICT = 409;

	private final OmniPaxosNode node;

	private final Supplier<Stream<Replicated<?>>> states;

	private final @Nullable EmptyStartGuard guard;

	Operations(OmniPaxosNode node, Supplier<Stream<Replicated<?>>> states, @Nullable EmptyStartGuard guard) {
		this.guard = guard;
		this.node = node;
		this.states = states;
	}

	WebEndpointResponse<OperationAnswer> drain(String who, long pid) {
		return answer(who, "drain node %s".formatted(pid), this.node.drain(new NodeId(pid)),
				"Node %s leads no log, and lets others lead".formatted(pid));
	}

	WebEndpointResponse<OperationAnswer> takeBack(String who, long pid) {
		return answer(who, "take node %s back".formatted(pid), this.node.takeBack(new NodeId(pid)),
				"Node %s may lead again".formatted(pid));
	}

	/** Changes the members of the cluster while its logs keep running. */
	CompletableFuture<ClusterConfig> changeMembers(String who, MemberChange change) {
		logger.info("{} asked to {}", who, change);
		return this.node.changeMembers(change, PATIENCE).whenComplete((next, failure) -> {
			if (failure != null) {
				logger.info("{} asked to {}, which was not done: {}", who, change, failure.getMessage());
			}
		});
	}

	/** Continues the cluster without its other voters. */
	CompletableFuture<ClusterConfig> continueAlone(String who) {
		logger.warn("{} asked this node to continue without the other voters. That loses what only they have. Steps and"
				+ " effects may repeat, and projections may repeat or skip events. See"
				+ " docs/advanced/lost-majority.md", who);
		return this.node.continueAlone().orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
	}

	/** Continues without the data of an earlier release, or of another cluster. */
	WebEndpointResponse<OperationAnswer> acceptEmptyStart(String who) {
		logger.warn("{} asked to continue without the data that is missing", who);
		List<String> logs = this.node.acceptEmptyStart();
		if (!logs.isEmpty()) {
			return new WebEndpointResponse<>(new OperationAnswer(
					("The logs %s start empty once all voters have them. If a projection has followed one,"
							+ " all writes then stop until you send this again")
						.formatted(logs),
					null));
		}
		try {
			return (this.guard != null && this.guard.acceptEmptyStart())
					? new WebEndpointResponse<>(
							new OperationAnswer("The cluster takes writes, and its projections start over", null))
					: new WebEndpointResponse<>(
							new OperationAnswer(null,
									"No log is missing, and no position of a projection belongs to another cluster"),
							CONFLICT);
		}
		catch (RuntimeException ex) {
			logger.info("{} asked to accept the empty start, which was not done", who, ex);
			return new WebEndpointResponse<>(new OperationAnswer(null, ex.getMessage()),
					WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE);
		}
	}

	/** Runs an operation on one log. */
	WebEndpointResponse<OperationAnswer> perform(String who, ReplicatedLog<?> log, String operation, @Nullable Long pid,
			@Nullable Long index) {
		String name = log.name();
		return switch (operation) {
			case "snapshot" -> answer(who, "take a snapshot of " + name, log.snapshot(false),
					"The decided entries of %s are in a snapshot".formatted(name));
			case "trim" -> (index == null) ? bad("'trim' needs an 'index', the first one to keep")
					: answer(who, "trim %s up to %s".formatted(name, index), this.node.trim(name, index),
							"%s begins at %s".formatted(name, index));
			case "lead" -> (pid == null) ? bad("'lead' needs a 'node', which becomes the leader")
					: answer(who, "have node %s lead %s".formatted(pid, name), this.node.lead(name, new NodeId(pid)),
							"Node %s leads %s".formatted(pid, name));
			case "renew" -> toState(name, operation,
					(state) -> answer(who, "replace the state of %s by that of the others".formatted(name),
							state.takeFromOthers(), "This node now has the same state as the others for " + name));
			case "reset-time" -> toState(name, operation, (state) -> answer(who, "reset the time of %s".formatted(name),
					state.resetTime(), "Commands of %s now get the time of the clocks".formatted(name)));
			case "pause", "resume", "forget" -> bad("'%s' needs the name of a 'listener'".formatted(operation));
			default -> bad(("The operation must be 'snapshot', 'trim', 'lead', 'renew', 'reset-time', 'pause', 'resume'"
					+ " or 'forget', and not '%s'")
				.formatted(operation));
		};
	}

	/** Pauses or resumes a listener on this node, or removes an effect. */
	WebEndpointResponse<OperationAnswer> perform(String who, ReplicatedLog<?> log, String operation, String listener) {
		if (operation.equals("forget")) {
			String effect = ForeignText.of(listener);
			return toState(log.name(), operation,
					(state) -> answer(who, "forget the effect %s".formatted(effect), state.effects().forget(listener),
							"No event of %s is open for %s any more".formatted(log.name(), effect)));
		}
		boolean pause = operation.equals("pause");
		if (!pause && !operation.equals("resume")) {
			return bad("A 'listener' can 'pause', 'resume' or 'forget', and not '%s'".formatted(operation));
		}
		logger.info("{} asked to {} the listener {} of {}", who, operation, ForeignText.of(listener), log.name());
		if (pause ? log.pause(listener) : log.resume(listener)) {
			return new WebEndpointResponse<>(new OperationAnswer(
					"%s %s on this node".formatted(listener, pause ? "is paused" : "continues"), null));
		}
		return bad("%2$s has no listener '%1$s' on this node that can be paused".formatted(listener, log.name()));
	}

	private WebEndpointResponse<OperationAnswer> toState(String name, String operation,
			Function<Replicated<?>, WebEndpointResponse<OperationAnswer>> action) {
		return Stream.concat(this.states.get(), Replicated.allOn(this.node).stream())
			.filter((state) -> state.log().name().equals(name))
			.findFirst()
			.map(action)
			.orElseGet(() -> bad(
					"'%s' is for replicated states, and %s is not the log of one".formatted(operation, name)));
	}

	static WebEndpointResponse<OperationAnswer> bad(String reason) {
		return new WebEndpointResponse<>(new OperationAnswer(null, reason), WebEndpointResponse.STATUS_BAD_REQUEST);
	}

	private WebEndpointResponse<OperationAnswer> answer(String who, String what, CompletableFuture<Void> future,
			String done) {
		logger.info("{} asked to {}", who, what);
		return future.orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS).handle((nothing, failure) -> {
			if (failure == null) {
				return new WebEndpointResponse<>(new OperationAnswer(done, null));
			}
			Throwable cause = (failure.getCause() != null) ? failure.getCause() : failure;
			String reason = (cause instanceof TimeoutException)
					? "It is still in progress after %s seconds".formatted(PATIENCE.toSeconds())
					: String.valueOf(cause.getMessage());
			logger.info("{} asked to {}, which was not done: {}", who, what, reason);
			return new WebEndpointResponse<>(new OperationAnswer(null, reason), CONFLICT);
		}).join();
	}

}
