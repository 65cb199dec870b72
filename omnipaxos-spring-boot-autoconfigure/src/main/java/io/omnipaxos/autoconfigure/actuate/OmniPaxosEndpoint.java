package io.omnipaxos.autoconfigure.actuate;

import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.actuate.Operations.ForCluster;
import io.omnipaxos.autoconfigure.actuate.Operations.ForLog;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.server.InstanceReport;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.spring.internal.tables.NodeTables;
import io.omnipaxos.support.internal.format.FormatLevels;
import io.omnipaxos.support.internal.text.ForeignText;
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

/**
 * {@link Endpoint @Endpoint} to show what this node knows about its logs and its peers,
 * and to operate the cluster, unless access is read-only, as it is by default.
 *
 * @since 0.1.0
 */
@Endpoint(id = "omnipaxos", defaultAccess = Access.READ_ONLY)
public class OmniPaxosEndpoint {

	private final OmniPaxosNode node;

	private final Duration tickInterval;

	private final Operations operations;

	private final @Nullable NodeHealth health;

	/**
	 * Creates an endpoint.
	 * @param node node to show
	 * @param tickInterval time between two ticks of the node
	 */
	public OmniPaxosEndpoint(OmniPaxosNode node, Duration tickInterval) {
		this(new Operations(node, Stream::empty, null, new Backups(node, true), new NodeTables(), null), tickInterval,
				null);
	}

	OmniPaxosEndpoint(Operations operations, Duration tickInterval, @Nullable NodeHealth health) {
		this.node = operations.node();
		this.tickInterval = tickInterval;
		this.operations = operations;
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
		return new NodeDescriptor(this.node.clusterName(), this.node.configuration().configurationId(),
				this.node.config().server().pid().value(), nodes(), logs, (open != null) ? open.toString() : null,
				format());
	}

	private Format format() {
		FormatLevel format = FormatLevel.of(this.node.logs());
		OptionalInt level = format.stored();
		return new Format(level.isPresent() ? level.getAsInt() : null, FormatLevels.NEWEST, format.allowsRollback(),
				format.describe());
	}

	private List<Long> nodes() {
		Stream<Long> voters = Participants.votersOf(this.node).stream().map(NodeId::value);
		Stream<InstanceReport> instances = this.node.logs()
			.stream()
			.flatMap((log) -> Participants.of(log).instances().stream());
		return Stream.concat(voters, instances.map(InstanceReport::pid)).distinct().toList();
	}

	/** Describes one log, or returns nothing if the node does not have it. */
	@ReadOperation
	public @Nullable LogDescriptor log(@Selector String name) {
		return this.operations.log(name).map(this::describe).orElse(null);
	}

	/**
	 * Runs an operation on one log, on the node that is responsible for it.
	 * @param context user of the request
	 * @param name name of the log
	 * @param operation {@code snapshot}, {@code trim}, {@code lead}, {@code renew} to
	 * replace a replicated state of this node by that of another node,
	 * {@code reset-time}, {@code pause} and {@code resume} for a listener on this node,
	 * {@code forget} for an effect that no node has any more, {@code compare} for the
	 * tables of all projections, {@code rebuild} for those of this log on this node, or
	 * {@code scrub} for the storage of this node
	 * @param node pid of the next leader
	 * @param index first index to keep when the log is trimmed
	 * @param listener name of the listener to pause or resume, of the effect, or of the
	 * only projection to rebuild
	 * @return the result, or the reason of a failure; nothing if the node does not have
	 * the log
	 */
	@WriteOperation
	public @Nullable WebEndpointResponse<OperationAnswer> operate(SecurityContext context, @Selector String name,
			String operation, @Nullable Long node, @Nullable Long index, @Nullable String listener) {
		ForLog request = new ForLog(operation, node, index, listener);
		return this.operations.log(name)
			.map((log) -> this.operations.of(log, request).run(nameOf(context)))
			.orElse(null);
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
	 * @param configurationId number of the next configuration, one above the current one,
	 * to end the configuration of all logs. They continue in the next one, which decides
	 * by majorities. A repeated call resumes where the last one stopped, and ends no
	 * other configuration
	 * @param nodes pids of the nodes of that configuration, separated by commas
	 * @param drain pid of a node that hands over the leadership of all logs
	 * @param takeBack pid of a drained node that may lead again
	 * @param add nodes to add, such as {@code "4"}, {@code "4,5"} or
	 * {@code "4=http://kv-4:8080"}
	 * @param remove nodes to remove, such as {@code "3"}
	 * @param alone {@code true} to continue logs in memory with this node alone, after
	 * the majority is lost permanently
	 * @param backup {@code true} for a file with all confirmed entries of this node's
	 * logs, {@code "local"} for those that it has without asking other nodes, or
	 * {@code "partial"} for those even if they lack workflows that have left the heap
	 * @param acceptEmptyStart {@code true} to continue without missing logs, or without
	 * the data of another cluster whose positions of projections were found
	 * @return the result, or the reason of a failure
	 */
	@WriteOperation
	public WebEndpointResponse<?> change(SecurityContext context, @Nullable Integer configurationId,
			@Nullable String nodes, @Nullable Long drain, @Nullable Long takeBack, @Nullable String add,
			@Nullable String remove, @Nullable Boolean alone, @Nullable String backup,
			@Nullable Boolean acceptEmptyStart) {
		return this.operations
			.of(new ForCluster(configurationId, nodes, drain, takeBack, add, remove, alone, backup, acceptEmptyStart))
			.run(nameOf(context));
	}

	/**
	 * Withdraws an end of the configuration that was requested at this node and is not
	 * decided yet.
	 * @return that the current configuration continues, or why it does not or may not
	 */
	@DeleteOperation
	public WebEndpointResponse<ConfigurationEnding> withdrawEnd() {
		return new ConfigurationEnds(this.node).withdraw();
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
	 * @param format format level of the cluster
	 */
	public record NodeDescriptor(String cluster, int configurationId, long pid, List<Long> nodes,
			Map<String, LogDescriptor> logs, @Nullable String mayGoOnIn,
			Format format) implements OperationResponseBody {

	}

	/**
	 * Format level of a cluster.
	 *
	 * @param level the level, or {@code null} until this instance knows it
	 * @param newestLevel newest level that this release knows
	 * @param rollbackPossible whether the previous release can read the cluster's data
	 * @param description the same in words
	 */
	public record Format(@Nullable Integer level, int newestLevel, boolean rollbackPossible, String description) {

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
