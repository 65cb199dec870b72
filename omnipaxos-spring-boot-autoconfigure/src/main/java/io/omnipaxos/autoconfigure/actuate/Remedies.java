package io.omnipaxos.autoconfigure.actuate;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Runs the operations that health advises at the moment, also if the endpoint is
 * read-only or not exposed: the restart that would change that may erase the last copy of
 * a log. The caller has to send the cluster's secret, or be the {@linkplain LocalUser
 * user of this process}. All other requests are left to the endpoint.
 */
final class Remedies {

	/** Header with the secret of the cluster. */
	static final String SECRET = "OmniPaxos-Secret";

	/** No remedy has a longer request. */
	static final int MAX_BYTES = 1024;

	private static final Logger logger = LoggerFactory.getLogger(Remedies.class);

	private static final JsonMapper JSON = JsonMapper.builder()
		.changeDefaultPropertyInclusion((value) -> value.withValueInclusion(JsonInclude.Include.NON_NULL))
		.build();

	/** A request with one of these comes from a proxy or a web page, for another user. */
	private static final List<String> RELAYED = List.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Host",
			"X-Forwarded-Proto", "X-Real-IP", "Via", "Origin");

	private static final int FORBIDDEN = 403;

	private final OmniPaxosNode node;

	private final NodeHealth health;

	private final OmniPaxosEndpoint endpoint;

	private final List<String> secrets;

	private final boolean operable;

	/**
	 * Creates the remedies.
	 * @param operable whether the application lets its own users operate the endpoint
	 */
	Remedies(OmniPaxosNode node, NodeHealth health, OmniPaxosEndpoint endpoint, List<String> secrets,
			boolean operable) {
		this.node = node;
		this.health = health;
		this.endpoint = endpoint;
		this.secrets = secrets;
		this.operable = operable;
	}

	/**
	 * Returns the name of the log in a path, an empty text for the path of the endpoint,
	 * or {@code null} for another path.
	 */
	static @Nullable String logIn(String path, String endpoint) {
		if (path.equals(endpoint)) {
			return "";
		}
		return path.startsWith(endpoint + "/") ? path.substring(endpoint.length() + 1) : null;
	}

	/** Returns whether the body of a request has to be read, as it may be a remedy. */
	static boolean mayBe(String method, @Nullable String contentType, long length) {
		return method.equals("POST") && contentType != null && contentType.startsWith("application/json") && length > 0
				&& length <= MAX_BYTES;
	}

	/**
	 * Runs a remedy, and waits for its result.
	 * @param log name of the log, or an empty text for the cluster
	 * @return nothing if the request is left to the endpoint
	 */
	Optional<Answer> answer(String log, byte[] body, Caller caller) {
		Remedy remedy = advised(log, body);
		if (remedy == null) {
			return Optional.empty();
		}
		String name = nameOf(caller);
		if (name != null) {
			return Optional.ofNullable(remedy.run(new Operator(name))).map(Answer::of);
		}
		return this.operable ? Optional.empty()
				: Optional.of(Answer.of(new WebEndpointResponse<>(Map.of("reason", whoMay()), FORBIDDEN)));
	}

	private String whoMay() {
		return (this.secrets.isEmpty() ? "This cluster has no secret. On Linux, send this"
				: "Send 'omnipaxos.transport.secret' in the header %s. Or, on Linux, send this".formatted(SECRET))
				+ " to a loopback address of the node, as the user that runs it, and without a proxy";
	}

	private @Nullable String nameOf(Caller caller) {
		String sent = caller.headers().apply(SECRET);
		if (sent != null) {
			return this.secrets.stream().anyMatch((secret) -> MessageDigest.isEqual(bytes(sent), bytes(secret)))
					? "A client with the secret of the cluster" : null;
		}
		InetSocketAddress client = caller.client();
		InetSocketAddress server = caller.server();
		return (client != null && server != null
				&& RELAYED.stream().allMatch((name) -> caller.headers().apply(name) == null)
				&& LocalUser.hasConnected(client, server)) ? "The user of this process" : null;
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	private @Nullable Remedy advised(String name, byte[] body) {
		JsonNode request;
		try {
			request = JSON.readTree(body);
		}
		catch (JacksonException ex) {
			logger.trace("A request to the endpoint is not JSON", ex);
			return null;
		}
		if (name.isEmpty()) {
			return (request.size() == 1) ? forCluster(request) : null;
		}
		return this.node.logs()
			.stream()
			.filter((log) -> log.name().equals(name))
			.findFirst()
			.map((log) -> forLog(log, textOf(request, "operation"), textOf(request, "listener")))
			.orElse(null);
	}

	private @Nullable Remedy forCluster(JsonNode request) {
		if ("true".equals(textOf(request, "alone")) && reports(HealthCode.NO_QUORUM) && this.node.canContinueAlone()) {
			return (operator) -> this.endpoint.change(operator, null, null, null, null, null, null, true);
		}
		if ("true".equals(textOf(request, "acceptEmptyStart"))
				&& (reports(HealthCode.EMPTY_START) || reports(HealthCode.POSITION_TAKEN))) {
			return this.endpoint::acceptEmptyStart;
		}
		String self = Long.toString(this.node.config().server().pid().value());
		if (self.equals(textOf(request, "add")) && (reports(HealthCode.VOTE_LOST) || reports(HealthCode.NO_VOTE))) {
			return (operator) -> this.endpoint.change(operator, null, null, null, null, self, null);
		}
		return null;
	}

	private @Nullable Remedy forLog(ReplicatedLog<?> log, @Nullable String operation, @Nullable String listener) {
		if (operation == null) {
			return null;
		}
		HealthCode code = codeOf(log);
		boolean advised = switch (operation) {
			// The logs share the memory.
			case "snapshot" -> reports(HealthCode.STORAGE_FULL);
			case "renew" -> code == HealthCode.STATE_DIVERGED;
			case "reset-time" -> code == HealthCode.CLOCK_OFF || code == HealthCode.STATE_FAILED;
			case "forget" -> code == HealthCode.EFFECT_BEHIND;
			case "resume" -> log.subscriptions()
				.stream()
				.anyMatch(
						(one) -> one.name().equals(listener) && one.condition() == SubscriptionStatus.Condition.FAILED);
			default -> false;
		};
		return advised ? (operator) -> this.endpoint.operate(operator, log.name(), operation, null, null, listener)
				: null;
	}

	private static @Nullable String textOf(JsonNode request, String name) {
		JsonNode value = request.path(name);
		return (value.isValueNode() && !value.isNull()) ? value.asString() : null;
	}

	private boolean reports(HealthCode code) {
		return this.node.logs().stream().anyMatch((log) -> codeOf(log) == code);
	}

	private @Nullable HealthCode codeOf(ReplicatedLog<?> log) {
		HealthReason reason = this.health.reason(log);
		return (reason != null) ? reason.code() : null;
	}

	/**
	 * The sender of a request.
	 *
	 * @param headers returns the value of a header, or {@code null}
	 * @param client its end of the connection, or {@code null} if that is not certain
	 * @param server this end
	 */
	record Caller(Function<String, @Nullable String> headers, @Nullable InetSocketAddress client,
			@Nullable InetSocketAddress server) {

	}

	/**
	 * The answer to a request.
	 *
	 * @param status its HTTP status
	 * @param json its body
	 */
	record Answer(int status, String json) {

		static Answer of(WebEndpointResponse<?> response) {
			return new Answer(response.getStatus(), JSON.writeValueAsString(response.getBody()));
		}

	}

	private interface Remedy {

		@Nullable WebEndpointResponse<?> run(SecurityContext operator);

	}

	private record Operator(String name) implements SecurityContext {

		@Override
		public Principal getPrincipal() {
			return this::name;
		}

		@Override
		public boolean isUserInRole(String role) {
			return false;
		}

	}

}
