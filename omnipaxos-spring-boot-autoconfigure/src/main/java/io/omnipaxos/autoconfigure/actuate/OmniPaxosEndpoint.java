package io.omnipaxos.autoconfigure.actuate;

import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.server.InstanceReport;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.wire.ForeignText;
import io.omnipaxos.spring.internal.EmptyStartGuard;

/**
 * {@link Endpoint @Endpoint} to show what this node knows about its logs and its peers,
 * and to operate the cluster, unless access is read-only, as it is by default.
 *
 * @since 0.1.0
 */
@Endpoint(id = "omnipaxos", defaultAccess = Access.READ_ONLY)
public class OmniPaxosEndpoint {

	/** Time to wait for the leaders of the logs, and the same time again for the end. */
	private static final Duration PATIENCE = Duration.ofSeconds(4);

	private static final int CONFLICT = 409;

	private static final Pattern PIDS = Pattern.compile("\\s*\\d{1,18}(\\s*,\\s*\\d{1,18})*\\s*");

	private final OmniPaxosNode node;

	private final Duration tickInterval;

	private final Operations operations;

	private final Backups backups;

	private final @Nullable NodeHealth health;

	/**
	 * Creates an endpoint.
	 * @param node node to show
	 * @param tickInterval time between two ticks of the node
	 */
	public OmniPaxosEndpoint(OmniPaxosNode node, Duration tickInterval) {
		this(node, tickInterval, Stream::empty);
	}

	/**
	 * Creates an endpoint.
	 * @param node node to show
	 * @param tickInterval time between two ticks of the node
	 * @param states replicated states on the node
	 */
	public OmniPaxosEndpoint(OmniPaxosNode node, Duration tickInterval, Supplier<Stream<Replicated<?>>> states) {
		this(node, tickInterval, states, null, null, new Backups(node, true));
	}

	OmniPaxosEndpoint(OmniPaxosNode node, Duration tickInterval, Supplier<Stream<Replicated<?>>> states,
			@Nullable NodeHealth health, @Nullable EmptyStartGuard guard, Backups backups) {
		this.node = node;
		this.tickInterval = tickInterval;
		this.backups = backups;
		this.operations = new Operations(node, states, guard);
		this.health = health;
	}

	/** Describes the node and all of its logs. */
	@ReadOperation
	public NodeDescriptor omniPaxos() {
		Map<String, LogDescriptor> logs = new TreeMap<>();
		for (ReplicatedLog<?> log : this.node.logs()) {
			logs.put(log.name(), describe(log));
		}
		ClusterConfig open = this.node.mayGoOnIn();
		ClusterConfig present = this.node.configuration();
		return new NodeDescriptor(this.node.clusterName(), present.configurationId(),
				this.node.config().server().pid().value(), nodes(present), logs,
				(open != null) ? open.toString() : null);
	}

	private List<Long> nodes(ClusterConfig present) {
		if (!Participants.haveVotes(this.node.transport())) {
			return this.node.logs()
				.stream()
				.flatMap((log) -> Participants.of(log).instances().stream())
				.map(InstanceReport::pid)
				.distinct()
				.toList();
		}
		return pidsOf(present);
	}

	private static List<Long> pidsOf(ClusterConfig cluster) {
		return cluster.nodes().stream().map(NodeId::value).toList();
	}

	/** Describes one log, or returns nothing if the node does not have it. */
	@ReadOperation
	public @Nullable LogDescriptor log(@Selector String name) {
		ReplicatedLog<?> log = find(name);
		return (log != null) ? describe(log) : null;
	}

	private @Nullable ReplicatedLog<?> find(String name) {
		return this.node.logs().stream().filter((log) -> log.name().equals(name)).findFirst().orElse(null);
	}

	/**
	 * Runs an operation on one log, on the node that is responsible for it.
	 * @param context user of the request
	 * @param name name of the log
	 * @param operation {@code snapshot}, {@code trim}, {@code lead}, {@code renew} to
	 * replace a replicated state of this node by that of another node,
	 * {@code reset-time}, {@code pause} and {@code resume} for a listener on this node,
	 * or {@code forget} for an effect that no node has any more
	 * @param node pid of the next leader
	 * @param index first index to keep when the log is trimmed
	 * @param listener name of the listener to pause or resume, or of the effect
	 * @return the result, or the reason of a failure; nothing if the node does not have
	 * the log
	 */
	@WriteOperation
	public @Nullable WebEndpointResponse<OperationAnswer> operate(SecurityContext context, @Selector String name,
			String operation, @Nullable Long node, @Nullable Long index, @Nullable String listener) {
		ReplicatedLog<?> log = find(name);
		try {
			if (log != null && listener != null) {
				return this.operations.perform(nameOf(context), log, operation, listener);
			}
			return (log != null) ? this.operations.perform(nameOf(context), log, operation, node, index) : null;
		}
		catch (IllegalArgumentException ex) {
			return Operations.bad(String.valueOf(ex.getMessage()));
		}
		catch (IllegalStateException ex) {
			return new WebEndpointResponse<>(new OperationAnswer(null, notStarted(ex)),
					WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE);
		}
	}

	/** Runs an operation on a log, and not on one of its listeners. */
	public @Nullable WebEndpointResponse<OperationAnswer> operate(SecurityContext context, String name,
			String operation, @Nullable Long node, @Nullable Long index) {
		return operate(context, name, operation, node, index, null);
	}

	private static String nameOf(SecurityContext context) {
		Principal principal = context.getPrincipal();
		return (principal != null) ? ForeignText.of(principal.getName()) : "An operator";
	}

	/**
	 * Runs an operation on the whole cluster: changes its members while the logs keep
	 * running, ends its configuration, makes a node hand over the leadership of all logs
	 * before it is stopped, or takes a backup. Several operations in one request are
	 * refused.
	 * @param context user of the request
	 * @param configurationId see {@link #endConfiguration}
	 * @param nodes see {@link #endConfiguration}
	 * @param drain pid of a node that hands over the leadership of all logs
	 * @param takeBack pid of a drained node that may lead again
	 * @param add nodes to add, such as {@code "4"}, {@code "4,5"} or
	 * {@code "4=http://kv-4:8080"}
	 * @param remove nodes to remove, such as {@code "3"}
	 * @param alone {@code true} to continue logs in memory with this node alone, after
	 * the majority is lost permanently
	 * @param backup {@code true} for a file with all confirmed entries of this node's
	 * logs, or {@code "local"} for those that it has without asking other nodes
	 * @param acceptEmptyStart {@code true} to continue without missing logs, or without
	 * the data of another cluster whose positions of projections were found
	 * @return the result, or the reason of a failure
	 */
	@WriteOperation
	public WebEndpointResponse<?> change(SecurityContext context, @Nullable Integer configurationId,
			@Nullable String nodes, @Nullable Long drain, @Nullable Long takeBack, @Nullable String add,
			@Nullable String remove, @Nullable Boolean alone, @Nullable String backup,
			@Nullable Boolean acceptEmptyStart) {
		List<String> asked = Stream
			.of(sent("configurationId", configurationId).or(() -> sent("nodes", nodes)), sent("drain", drain),
					sent("takeBack", takeBack), sent("add", add).or(() -> sent("remove", remove)), sent("alone", alone),
					sent("backup", backup), sent("acceptEmptyStart", acceptEmptyStart))
			.flatMap(Optional::stream)
			.toList();
		if (asked.size() > 1) {
			return Operations.bad("Send '%s' in separate requests".formatted(String.join("' and '", asked)));
		}
		if (backup != null) {
			return this.backups.take(nameOf(context), backup);
		}
		if (Boolean.TRUE.equals(acceptEmptyStart)) {
			return acceptEmptyStart(context);
		}
		try {
			if (Boolean.TRUE.equals(alone)) {
				return answer(this.operations.continueAlone(nameOf(context)));
			}
			return change(nameOf(context), configurationId, nodes, drain, takeBack, add, remove);
		}
		catch (IllegalArgumentException ex) {
			return Operations.bad(String.valueOf(ex.getMessage()));
		}
		catch (IllegalStateException ex) {
			return unfinished(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, notStarted(ex));
		}
	}

	/** Returns the name of a parameter, if its value asks for an operation. */
	private static Optional<String> sent(String name, @Nullable Object value) {
		return (value == null || Boolean.FALSE.equals(value)) ? Optional.empty() : Optional.of(name);
	}

	/** Changes the cluster, and takes no backup. */
	public WebEndpointResponse<?> change(SecurityContext context, @Nullable Integer configurationId,
			@Nullable String nodes, @Nullable Long drain, @Nullable Long takeBack, @Nullable String add,
			@Nullable String remove, @Nullable Boolean alone) {
		return change(context, configurationId, nodes, drain, takeBack, add, remove, alone, null, null);
	}

	WebEndpointResponse<OperationAnswer> acceptEmptyStart(SecurityContext context) {
		return this.operations.acceptEmptyStart(nameOf(context));
	}

	/** Changes the cluster without making this node its only one. */
	public WebEndpointResponse<?> change(SecurityContext context, @Nullable Integer configurationId,
			@Nullable String nodes, @Nullable Long drain, @Nullable Long takeBack, @Nullable String add,
			@Nullable String remove) {
		return change(context, configurationId, nodes, drain, takeBack, add, remove, null);
	}

	/** The web server accepts requests shortly before the node has started. */
	private static String notStarted(IllegalStateException ex) {
		return "%s. It will do so soon: send the request again".formatted(ex.getMessage());
	}

	private WebEndpointResponse<?> change(String who, @Nullable Integer configurationId, @Nullable String nodes,
			@Nullable Long drain, @Nullable Long takeBack, @Nullable String add, @Nullable String remove) {
		if (configurationId != null && nodes != null) {
			return endConfiguration(configurationId, nodes);
		}
		if (add != null || remove != null) {
			return changeMembers(who, add, remove);
		}
		if (drain != null) {
			return this.operations.drain(who, drain);
		}
		if (takeBack != null) {
			return this.operations.takeBack(who, takeBack);
		}
		return Operations.bad("Name nodes to 'add' or 'remove', a node to 'drain' or 'takeBack', or the next"
				+ " configuration with 'configurationId' and 'nodes'. Or set 'alone', 'backup' or"
				+ " 'acceptEmptyStart' to true");
	}

	private WebEndpointResponse<ConfigurationEnding> changeMembers(String who, @Nullable String add,
			@Nullable String remove) {
		try {
			return answer(this.operations.changeMembers(who, MemberChangeText.read(add, remove)));
		}
		catch (IllegalArgumentException ex) {
			return unfinished(WebEndpointResponse.STATUS_BAD_REQUEST, String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Ends the configuration of all logs. They continue in the next one, which decides by
	 * majorities. A repeated call resumes where the last one stopped, and ends no other
	 * configuration.
	 * @param configurationId number of the next configuration, one above the current one
	 * @param nodes pids of its nodes, separated by commas
	 * @return the settings to start all of these nodes with, or why the configuration is
	 * not known to have ended
	 */
	public WebEndpointResponse<ConfigurationEnding> endConfiguration(int configurationId, String nodes) {
		try {
			ClusterConfig next = ClusterConfig.of(configurationId, pids(nodes));
			ClusterConfig present = this.node.configuration();
			if (next.isSameAs(present) && configurationId > 1) {
				return this.node.logs().stream().allMatch((log) -> log.status().begun()) ? ended(next) : unfinished(
						CONFLICT,
						("This node was started in %s, but no reachable node knows how"
								+ " the previous configuration ended. If you have not ended it, start the"
								+ " nodes with the previous settings, and send the request again")
							.formatted(next));
			}
			if (configurationId != present.configurationId() + 1) {
				throw new IllegalArgumentException("This node is in %s, and the next configuration is number %s"
					.formatted(present, present.configurationId() + 1));
			}
			return answer(this.node.reconfigure(next, PATIENCE).thenApply((ended) -> next));
		}
		catch (IllegalArgumentException ex) {
			return unfinished(WebEndpointResponse.STATUS_BAD_REQUEST, String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Withdraws an end of the configuration that was requested at this node and is not
	 * decided yet.
	 * @return that the current configuration continues, or why it does not or may not
	 */
	@DeleteOperation
	public WebEndpointResponse<ConfigurationEnding> withdrawEnd() {
		ClusterConfig asked = this.node.mayGoOnIn();
		ClusterConfig present = this.node.configuration();
		CompletableFuture<Boolean> withdrawn = this.node.withdrawReconfiguration();
		if (asked == null) {
			return unfinished(CONFLICT, "There was nothing to cancel: this node is in %s".formatted(present));
		}
		return withdrawn
			.thenApply((ended) -> ended
					? unfinished(CONFLICT, "It was already decided: the logs continue in %s".formatted(asked))
					: ended(present))
			.completeOnTimeout(
					unfinished(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
							"It is cancelled as soon as there is a majority, unless it was decided before"),
					PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
			.join();
	}

	/** Spring would read "1,2 3" as 1 and 23. */
	private static long[] pids(String nodes) {
		if (!PIDS.matcher(nodes).matches()) {
			throw new IllegalArgumentException(
					"Nodes must be pids, separated by commas, such as \"1,2,4\", and not \"%s\"".formatted(nodes));
		}
		return Stream.of(nodes.split(",")).map(String::strip).mapToLong(Long::parseLong).toArray();
	}

	private static WebEndpointResponse<ConfigurationEnding> ended(ClusterConfig next) {
		return new WebEndpointResponse<>(new ConfigurationEnding(next.configurationId(), pidsOf(next), null));
	}

	private static WebEndpointResponse<ConfigurationEnding> answer(CompletableFuture<ClusterConfig> change) {
		return change.handle((next, failure) -> (failure != null) ? unfinished(failure) : ended(next)).join();
	}

	private static WebEndpointResponse<ConfigurationEnding> unfinished(Throwable failure) {
		Throwable cause = (failure.getCause() != null) ? failure.getCause() : failure;
		String reason = String.valueOf(cause.getMessage());
		if (cause instanceof OutcomeUnknownException) {
			reason += ". Send the request again to find out, or cancel it with DELETE as long as it is not decided";
		}
		boolean endedOtherwise = cause instanceof IllegalStateException;
		return unfinished(endedOtherwise ? CONFLICT : WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, reason);
	}

	private static WebEndpointResponse<ConfigurationEnding> unfinished(int status, String reason) {
		return new WebEndpointResponse<>(new ConfigurationEnding(null, null, reason), status);
	}

	private LogDescriptor describe(ReplicatedLog<?> log) {
		return LogDescriptor.of(log, (this.health != null) ? this.health.reason(log) : null,
				this.node.writing(log.name()), this.node.heldUp(log.name()), this.node.failure(log.name()),
				this.node.transport().connections(), this.tickInterval);
	}

	/**
	 * Description of a node.
	 *
	 * @param cluster name of the cluster
	 * @param configurationId number of its configuration
	 * @param pid node
	 * @param nodes all nodes of the cluster
	 * @param logs logs by name
	 * @param mayGoOnIn next configuration if it is not known yet whether the current one
	 * has ended, or {@code null}
	 */
	public record NodeDescriptor(String cluster, int configurationId, long pid, List<Long> nodes,
			Map<String, LogDescriptor> logs, @Nullable String mayGoOnIn) implements OperationResponseBody {

		/** Describes a node without an undecided end of its configuration. */
		public NodeDescriptor(String cluster, int configurationId, long pid, List<Long> nodes,
				Map<String, LogDescriptor> logs) {
			this(cluster, configurationId, pid, nodes, logs, null);
		}

	}

	/**
	 * Result of ending a configuration.
	 *
	 * @param configurationId number of the configuration that follows, or {@code null}
	 * @param nodes all of its nodes, or {@code null}
	 * @param reason why the current one is not known to have ended, or {@code null}
	 */
	public record ConfigurationEnding(@Nullable Integer configurationId, @Nullable List<Long> nodes,
			@Nullable String reason) implements OperationResponseBody {

	}

}
