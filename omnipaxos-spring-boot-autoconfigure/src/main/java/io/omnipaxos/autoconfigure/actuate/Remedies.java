package io.omnipaxos.autoconfigure.actuate;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.omnipaxos.autoconfigure.actuate.Operations.ForCluster;
import io.omnipaxos.autoconfigure.actuate.Operations.ForLog;
import io.omnipaxos.node.health.NodeHealth;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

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

	private static final String OPEN_THE_ENDPOINT = ". Otherwise, restart one node with"
			+ " 'management.endpoint.omnipaxos.access=unrestricted' and"
			+ " 'management.endpoints.web.exposure.include=health,omnipaxos', and send this to it. Anyone who reaches"
			+ " that node can then operate the cluster. Don't restart a node that has the last copy of a log in memory";

	private static final int FORBIDDEN = 403;

	private final NodeHealth health;

	private final Operations operations;

	private final List<String> secrets;

	private final boolean operable;

	/**
	 * Creates the remedies.
	 * @param operable whether the application lets its own users operate the endpoint
	 */
	Remedies(NodeHealth health, Operations operations, List<String> secrets, boolean operable) {
		this.health = health;
		this.operations = operations;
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
		Operation<?> remedy = parse(log, body).orElse(null);
		if (remedy == null || !remedy.advice().test(this.health)) {
			return Optional.empty();
		}
		String name = nameOf(caller);
		if (name != null) {
			return Optional.of(Answer.of(remedy.run(name)));
		}
		return this.operable ? Optional.empty()
				: Optional.of(Answer.of(new WebEndpointResponse<>(Map.of("reason", whoMay()), FORBIDDEN)));
	}

	private String whoMay() {
		return (this.secrets.isEmpty() ? "This cluster has no secret. On Linux, send this"
				: "Send 'omnipaxos.transport.secret' in the header %s. Or, on Linux, send this".formatted(SECRET))
				+ " to a loopback address of the node, as the user that runs it, and without a proxy"
				+ (this.secrets.isEmpty() ? OPEN_THE_ENDPOINT : "");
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

	private Optional<Operation<?>> parse(String log, byte[] body) {
		return log.isEmpty() ? read(body, ForCluster.class).map(this.operations::of) : this.operations.log(log)
			.flatMap((found) -> read(body, ForLog.class).map((request) -> this.operations.of(found, request)));
	}

	private static <T> Optional<T> read(byte[] body, Class<T> type) {
		try {
			return Optional.ofNullable(JSON.readValue(body, type));
		}
		catch (JacksonException ex) {
			logger.trace("A request that can't be read is left to the endpoint", ex);
			return Optional.empty();
		}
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

}
