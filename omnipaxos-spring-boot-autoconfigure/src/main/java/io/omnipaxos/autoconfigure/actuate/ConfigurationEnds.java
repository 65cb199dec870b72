package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint.ConfigurationEnding;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.OutcomeUnknownException;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Ends configurations, and answers with the one that follows.
 *
 * @param node the node that was asked
 */
record ConfigurationEnds(OmniPaxosNode node) {

	/** Time to wait for the leaders of the logs, and the same time again for the end. */
	private static final Duration PATIENCE = Duration.ofSeconds(4);

	private static final int CONFLICT = 409;

	private static final Pattern PIDS = Pattern.compile("\\s*\\d{1,18}(\\s*,\\s*\\d{1,18})*\\s*");

	WebEndpointResponse<ConfigurationEnding> end(int configurationId, String nodes) {
		ClusterConfig next = ClusterConfig.of(configurationId, pids(nodes));
		ClusterConfig present = this.node.configuration();
		if (next.isSameAs(present) && configurationId > 1) {
			return this.node.logs().stream().allMatch((log) -> log.status().begun()) ? ended(next)
					: unfinished(CONFLICT,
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

	WebEndpointResponse<ConfigurationEnding> withdraw() {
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
		return new WebEndpointResponse<>(new ConfigurationEnding(next.configurationId(),
				next.nodes().stream().map(NodeId::value).toList(), null));
	}

	static WebEndpointResponse<ConfigurationEnding> answer(CompletableFuture<ClusterConfig> change) {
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

}
