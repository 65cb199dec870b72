package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint.ConfigurationEnding;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.inspect.TrimCheck;
import io.omnipaxos.node.internal.repair.Scrub;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.internal.EmptyStartGuard;
import io.omnipaxos.spring.internal.tables.NodeTables;
import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.Assert;

/**
 * Defines each operation of operators: its parameters, what it does, and when health
 * advises it.
 *
 * @param node the node to operate
 * @param states replicated states on it
 * @param guard holds writes after an empty start, or {@code null}
 * @param backups takes backups of it
 * @param tables the tables that its projections name
 * @param repair its repair, or {@code null} if that is off
 */
record Operations(OmniPaxosNode node, Supplier<Stream<Replicated<?>>> states, @Nullable EmptyStartGuard guard,
		Backups backups, NodeTables tables, @Nullable SelfRepair repair) {

	private static final Logger logger = LoggerFactory.getLogger(Operations.class);

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private static final int CONFLICT = 409;

	private static final Operation<?> NONE = invalid("Name nodes to 'add' or 'remove', a node to 'drain' or"
			+ " 'takeBack', or the next configuration with 'configurationId' and 'nodes'. Or set 'alone', 'backup' or"
			+ " 'acceptEmptyStart' to true");

	/** Returns the operation on the cluster that a request asks for. */
	Operation<?> of(ForCluster request) {
		Map<String, Operation<?>> asked = new LinkedHashMap<>();
		if (request.configurationId != null || request.nodes != null) {
			asked.put((request.configurationId != null) ? "configurationId" : "nodes",
					(request.configurationId != null && request.nodes != null)
							? end(request.configurationId, request.nodes) : NONE);
		}
		Optional.ofNullable(request.drain)
			.ifPresent((pid) -> asked.put("drain", awaiting("drain node " + pid, () -> this.node.drain(new NodeId(pid)),
					"Node %s leads no log, and lets others lead".formatted(pid))));
		Optional.ofNullable(request.takeBack)
			.ifPresent((pid) -> asked.put("takeBack", awaiting("take node %s back".formatted(pid),
					() -> this.node.takeBack(new NodeId(pid)), "Node %s may lead again".formatted(pid))));
		if (request.add != null || request.remove != null) {
			asked.put((request.add != null) ? "add" : "remove", changeMembers(request.add, request.remove));
		}
		if (Boolean.TRUE.equals(request.alone)) {
			asked.put("alone", Operation.ending(this::continueAlone)
				.advisedIf(
						reports(this.node.logs(), HealthCode.NO_QUORUM).and((health) -> this.node.canContinueAlone())));
		}
		Optional.ofNullable(request.backup).ifPresent((kind) -> asked.put("backup", this.backups.operation(kind)));
		if (Boolean.TRUE.equals(request.acceptEmptyStart)) {
			asked.put("acceptEmptyStart", Operation.of(this::acceptEmptyStart)
				.advisedIf(reports(this.node.logs(), HealthCode.EMPTY_START, HealthCode.POSITION_TAKEN)));
		}
		return (asked.size() > 1)
				? invalid("Send '%s' in separate requests".formatted(String.join("' and '", asked.keySet())))
				: asked.values().stream().findFirst().orElse(NONE);
	}

	Operation<ConfigurationEnding> end(int configurationId, String nodes) {
		return Operation.ending((who) -> new ConfigurationEnds(this.node).end(configurationId, nodes));
	}

	private Operation<?> changeMembers(@Nullable String add, @Nullable String remove) {
		return Operation.ending((who) -> {
			MemberChange change = MemberChangeText.read(add, remove);
			logger.info("{} asked to {}", who, change);
			return ConfigurationEnds.answer(this.node.changeMembers(change, PATIENCE).whenComplete((next, failure) -> {
				if (failure != null) {
					logger.info("{} asked to {}, which was not done: {}", who, change, failure.getMessage());
				}
			}));
		}).advisedIf((health) -> remove == null && needsVote(add, health));
	}

	/**
	 * Returns whether the health of a node advises to add it: that of this node, or that
	 * of a member that has lost its storage.
	 */
	private boolean needsVote(@Nullable String pid, NodeHealth health) {
		Predicate<NodeId> named = (node) -> Long.toString(node.value()).equals(pid);
		return named.test(this.node.config().server().pid())
				? reports(this.node.logs(), HealthCode.VOTE_LOST, HealthCode.NO_VOTE).test(health)
				: this.node.membersWithLostStorage().stream().anyMatch(named);
	}

	private WebEndpointResponse<ConfigurationEnding> continueAlone(String who) {
		logger.warn("{} asked this node to continue without the other voters. That loses what only they have. Steps and"
				+ " effects may repeat, and projections may repeat or skip events. See" + " docs/log/lost-disk.md",
				who);
		return ConfigurationEnds
			.answer(this.node.continueAlone().orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
	}

	/** Continues without the data of an earlier release, or of another cluster. */
	private WebEndpointResponse<OperationAnswer> acceptEmptyStart(String who) {
		logger.warn("{} asked to continue without the data that is missing", who);
		List<String> logs = this.node.acceptEmptyStart();
		if (!logs.isEmpty()) {
			return done("The logs " + logs + " start empty once all voters have them. If a projection has followed one,"
					+ " all writes then stop until you send this again");
		}
		try {
			return (this.guard != null && this.guard.acceptEmptyStart())
					? done("The cluster takes writes, and its projections start over") : refused(CONFLICT,
							"No log is missing, and no position of a projection belongs to another cluster");
		}
		catch (RuntimeException ex) {
			logger.info("{} asked to accept the empty start, which was not done", who, ex);
			return refused(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, ex.getMessage());
		}
	}

	Optional<ReplicatedLog<?>> log(String name) {
		return this.node.logs().stream().filter((log) -> log.name().equals(name)).findFirst();
	}

	/** Returns the operation on one log that a request asks for. */
	Operation<OperationAnswer> of(ReplicatedLog<?> log, ForLog request) {
		String name = log.name();
		String operation = String.valueOf(request.operation);
		Long pid = request.node;
		Long index = request.index;
		return (request.listener != null) ? ofListener(log, operation, request.listener) : switch (operation) {
			// The logs share the memory, so a snapshot of any of them makes room.
			case "snapshot" -> awaiting("take a snapshot of " + name, () -> log.snapshot(false),
					"The decided entries of %s are in a snapshot".formatted(name))
				.advisedIf(reports(this.node.logs(), HealthCode.STORAGE_FULL));
			case "trim" ->
				(index == null) ? invalid("'trim' needs an 'index', the first one to keep") : trim(log, index);
			case "lead" -> (pid == null) ? invalid("'lead' needs a 'node', which becomes the leader")
					: awaiting("have node %s lead %s".formatted(pid, name), () -> this.node.lead(name, new NodeId(pid)),
							"Node %s leads %s".formatted(pid, name));
			case "renew" -> awaiting("replace the state of %s by that of the others".formatted(name),
					() -> state(name, operation).takeFromOthers(),
					"This node now has the same state as the others for " + name)
				.advisedIf(reports(List.of(log), HealthCode.STATE_DIVERGED));
			case "reset-time" -> awaiting("reset the time of " + name, () -> state(name, operation).resetTime(),
					"Commands of %s now get the time of the clocks".formatted(name))
				.advisedIf(reports(List.of(log), HealthCode.CLOCK_OFF, HealthCode.STATE_FAILED));
			case "compare" -> compare(log);
			case "rebuild" -> rebuild(log, null);
			case "scrub" -> scrub();
			case "pause", "resume", "forget" -> invalid("'%s' needs the name of a 'listener'".formatted(operation));
			default -> invalid("The operation must be 'snapshot', 'trim', 'lead', 'renew', 'reset-time', 'pause',"
					+ " 'resume', 'forget', 'compare', 'rebuild' or 'scrub', and not '" + operation + "'");
		};
	}

	private Operation<OperationAnswer> compare(ReplicatedLog<?> log) {
		return awaiting("compare the tables", this.tables::compare, Function.identity())
			.advisedIf(reports(List.of(log), HealthCode.TABLES_DIVERGED, HealthCode.TABLES_DIFFER));
	}

	/** It changes nothing, so it needs no endpoint that takes all operations. */
	private Operation<OperationAnswer> scrub() {
		SelfRepair own = this.repair;
		if (own == null) {
			return invalid("'scrub' needs 'omnipaxos.storage.repair=true', and logs on a disk of this node");
		}
		return awaiting("scrub the storage", () -> own.scrub().request().thenApply((result) -> {
			Assert.state(result.outcome() == Scrub.Outcome.CLEAN, result::text);
			return result.text();
		}), Function.identity()).advisedIf((health) -> true);
	}

	private Operation<OperationAnswer> rebuild(ReplicatedLog<?> log, @Nullable String projection) {
		String owner = (projection != null) ? ForeignText.of(projection) : log.name();
		return awaiting("build the tables of %s again".formatted(owner), () -> this.tables.rebuild(log, projection),
				"This node has built the tables of %s again".formatted(owner))
			.advisedIf(reports(List.of(log), HealthCode.TABLES_DIVERGED));
	}

	private Operation<OperationAnswer> trim(ReplicatedLog<?> log, long index) {
		return awaiting("trim %s up to %s".formatted(log.name(), index),
				() -> TrimCheck.objection(log, index)
					.map((reason) -> CompletableFuture.<Void>failedFuture(new IllegalStateException(reason)))
					.orElseGet(() -> this.node.trim(log.name(), index)),
				"%s begins at %s".formatted(log.name(), index));
	}

	private Operation<OperationAnswer> ofListener(ReplicatedLog<?> log, String operation, String listener) {
		String shown = ForeignText.of(listener);
		Operation<OperationAnswer> switching = Operation.of((who) -> {
			logger.info("{} asked to {} the listener {} of {}", who, operation, shown, log.name());
			boolean pause = operation.equals("pause");
			return (pause ? log.pause(listener) : log.resume(listener))
					? done("%s %s on this node".formatted(listener, pause ? "is paused" : "continues"))
					: refused(WebEndpointResponse.STATUS_BAD_REQUEST,
							"%s has no listener '%s' on this node that can be paused".formatted(log.name(), listener));
		});
		return switch (operation) {
			case "pause" -> switching;
			case "resume" -> switching.advisedIf((health) -> log.subscriptions()
				.stream()
				.anyMatch((one) -> one.name().equals(listener) && one.condition() == Condition.FAILED));
			case "forget" ->
				awaiting("forget the effect " + shown, () -> state(log.name(), operation).effects().forget(listener),
						"No event of %s is open for %s any more".formatted(log.name(), shown))
					.advisedIf(reports(List.of(log), HealthCode.EFFECT_BEHIND));
			case "compare" -> compare(log);
			case "rebuild" -> rebuild(log, listener);
			default ->
				invalid("A 'listener' can 'pause', 'resume', 'rebuild' or 'forget', and not '%s'".formatted(operation));
		};
	}

	private Replicated<?> state(String name, String operation) {
		return Stream.concat(this.states.get(), Replicated.allOn(this.node).stream())
			.filter((state) -> state.log().name().equals(name))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(
					"'%s' is for replicated states, and %s is not the log of one".formatted(operation, name)));
	}

	private static Predicate<NodeHealth> reports(Collection<? extends ReplicatedLog<?>> logs, HealthCode... codes) {
		return (health) -> logs.stream()
			.map(health::reason)
			.anyMatch((reason) -> reason != null && List.of(codes).contains(reason.code()));
	}

	private static Operation<OperationAnswer> awaiting(String what, Supplier<CompletableFuture<Void>> start,
			String done) {
		return awaiting(what, start, (nothing) -> done);
	}

	private static <R> Operation<OperationAnswer> awaiting(String what, Supplier<CompletableFuture<R>> start,
			Function<R, String> done) {
		return Operation.of((who) -> {
			CompletableFuture<R> future = start.get();
			logger.info("{} asked to {}", who, what);
			return future.orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS).handle((result, failure) -> {
				if (failure == null) {
					return done(done.apply(result));
				}
				Throwable cause = (failure.getCause() != null) ? failure.getCause() : failure;
				String reason = (cause instanceof TimeoutException)
						? "It is still in progress after %s seconds".formatted(PATIENCE.toSeconds())
						: String.valueOf(cause.getMessage());
				logger.info("{} asked to {}, which was not done: {}", who, what, reason);
				return refused(CONFLICT, reason);
			}).join();
		});
	}

	private static Operation<OperationAnswer> invalid(String reason) {
		return Operation.of((who) -> refused(WebEndpointResponse.STATUS_BAD_REQUEST, reason));
	}

	private static WebEndpointResponse<OperationAnswer> done(String result) {
		return new WebEndpointResponse<>(new OperationAnswer(result, null));
	}

	private static WebEndpointResponse<OperationAnswer> refused(int status, @Nullable String reason) {
		return new WebEndpointResponse<>(new OperationAnswer(null, reason), status);
	}

	/** The parameters of {@code OmniPaxosEndpoint.change}. */
	record ForCluster(@Nullable Integer configurationId, @Nullable String nodes, @Nullable Long drain,
			@Nullable Long takeBack, @Nullable String add, @Nullable String remove, @Nullable Boolean alone,
			@Nullable String backup, @Nullable Boolean acceptEmptyStart) {
	}

	/** The parameters of {@code OmniPaxosEndpoint.operate}. */
	record ForLog(@Nullable String operation, @Nullable Long node, @Nullable Long index, @Nullable String listener) {
	}

}
