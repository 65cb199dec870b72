package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests like a user with curl. Sends each once, and never repeats it. */
class KvClient {

	private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration OPERATION_TIMEOUT = Duration.ofSeconds(30);

	private static final JsonMapper JSON = new JsonMapper();

	private final HttpClient http;

	private final URI base;

	private final Duration timeout;

	/** For an application in this JVM, which only a busy machine keeps from answering. */
	KvClient(int port) {
		this("127.0.0.1", port, Duration.ofMinutes(1));
	}

	/** For a process, which may be suspended. */
	KvClient(String host, int port) {
		this(host, port, REQUEST_TIMEOUT);
	}

	/** For a process with TLS. */
	KvClient(String host, int port, SSLContext tls) {
		this("https://%s:%d/".formatted(host, port), HttpClient.newBuilder().sslContext(tls), REQUEST_TIMEOUT);
	}

	private KvClient(String host, int port, Duration timeout) {
		this("http://%s:%d/".formatted(host, port), HttpClient.newBuilder(), timeout);
	}

	private KvClient(String base, HttpClient.Builder http, Duration timeout) {
		this.http = http.connectTimeout(Duration.ofSeconds(2)).build();
		this.timeout = timeout;
		this.base = URI.create(base);
	}

	Answer put(String key, Object value) throws IOException {
		return putBody(key, JSON.writeValueAsBytes(value));
	}

	Answer putBody(String key, byte[] body) throws IOException {
		return send("PUT", "kv/" + key, body);
	}

	/** Opens the stream of changes, which the caller closes. */
	HttpResponse<Stream<String>> changes(String lastEventId) throws IOException, InterruptedException {
		return this.http.send(request("GET", "changes", null).setHeader("Accept", "text/event-stream")
			.header("Last-Event-ID", lastEventId)
			.build(), HttpResponse.BodyHandlers.ofLines());
	}

	Answer delete(String key) throws IOException {
		return send("DELETE", "kv/" + key, null);
	}

	Answer get(String path) throws IOException {
		return send("GET", path, null);
	}

	Answer order(String id, String body) throws IOException {
		return send("PUT", "orders/" + id, body.getBytes(StandardCharsets.UTF_8));
	}

	Answer pay(String id, String body) throws IOException {
		return send("POST", "orders/" + id + "/payment", body.getBytes(StandardCharsets.UTF_8));
	}

	/** Sets the stock of a product. */
	Answer stock(String sku, String body) throws IOException {
		return send("PUT", "stock/" + sku, body.getBytes(StandardCharsets.UTF_8));
	}

	/** Reserves a quantity of a product, once for each key. */
	Answer reserve(String sku, String body, @Nullable String idempotencyKey) throws IOException {
		return reserve(sku, body, idempotencyKey, this.timeout);
	}

	Answer reserve(String sku, String body, @Nullable String idempotencyKey, Duration timeout) throws IOException {
		return order("stock/%s/reservations".formatted(sku), body, idempotencyKey, timeout);
	}

	/** Sells a quantity of a product, once for each key. */
	Answer sell(String sku, String body, @Nullable String idempotencyKey, Duration timeout) throws IOException {
		return order("stock/%s/sales".formatted(sku), body, idempotencyKey, timeout);
	}

	Answer sell(String sku, String body) throws IOException {
		return sell(sku, body, null, this.timeout);
	}

	private Answer order(String path, String body, @Nullable String idempotencyKey, Duration timeout)
			throws IOException {
		HttpRequest.Builder request = request("POST", path, body.getBytes(StandardCharsets.UTF_8));
		if (idempotencyKey != null) {
			request.header("Idempotency-Key", idempotencyKey);
		}
		return send(request.timeout(timeout).build());
	}

	Answer post(String path) throws IOException {
		return post(path, this.timeout);
	}

	Answer post(String path, Duration timeout) throws IOException {
		return send(request("POST", path, null).timeout(timeout).build());
	}

	/** Ends the configuration, so that another one can follow. */
	Answer endFor(int next, String nodes) throws IOException {
		return operate(Map.of("configurationId", next, "nodes", nodes));
	}

	/** Takes a snapshot of a log on every node. */
	Answer snapshot(String log) throws IOException {
		return operate("actuator/omnipaxos/" + log, Map.of("operation", "snapshot"));
	}

	/** Asks for a backup, and discards it. */
	boolean givesBackup() throws IOException, InterruptedException {
		HttpRequest request = request("POST", "actuator/omnipaxos", JSON.writeValueAsBytes(Map.of("backup", true)))
			.header("Content-Type", "application/json")
			.timeout(OPERATION_TIMEOUT)
			.build();
		return this.http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
	}

	/** Starts an operation of the cluster that takes some time. */
	Answer operate(Map<String, ?> what) throws IOException {
		return operate("actuator/omnipaxos", what);
	}

	Answer operate(String endpoint, Map<String, ?> what) throws IOException {
		return send(request("POST", endpoint, JSON.writeValueAsBytes(what)).header("Content-Type", "application/json")
			.timeout(OPERATION_TIMEOUT)
			.build());
	}

	/** Returns all values, with one linearizable read for each page. */
	Map<String, Object> everything() throws IOException {
		Map<String, Object> values = new HashMap<>();
		String query = "kv?limit=1000";
		while (query != null) {
			Answer page = get(query).ok();
			page.body().get("entries").forEach((entry) -> values.put(entry.get("key").stringValue(), valueOf(entry)));
			JsonNode next = page.body().get("next");
			query = next.isNull() ? null : "kv?limit=1000&after=" + next.stringValue();
		}
		return values;
	}

	/** Returns the node's information about its log. */
	JsonNode status() throws IOException {
		return get("actuator/omnipaxos/keyValue").ok().body();
	}

	/** Returns the value of a meter, with a tag if there are several. */
	double metric(String meter) throws IOException {
		return get("actuator/metrics/" + meter).ok().body().get("measurements").get(0).get("value").doubleValue();
	}

	/** Returns the log of the node from an index on, element by element. */
	List<JsonNode> log(long from) throws IOException {
		List<JsonNode> elements = new ArrayList<>();
		JsonNode part = get("log?limit=1000&from=" + from).ok().body();
		while (!part.isEmpty()) {
			part.forEach(elements::add);
			long next = part.get(part.size() - 1).get("index").longValue() + 1;
			part = get("log?limit=1000&from=" + next).ok().body();
		}
		return elements;
	}

	static Object valueOf(JsonNode entry) {
		return JSON.treeToValue(entry.get("value"), Object.class);
	}

	private Answer send(String method, String path, byte @Nullable [] body) throws IOException {
		return send(request(method, path, body).timeout(this.timeout).build());
	}

	private HttpRequest.Builder request(String method, String path, byte @Nullable [] body) {
		return HttpRequest.newBuilder(this.base.resolve(path))
			.method(method, (body != null) ? HttpRequest.BodyPublishers.ofByteArray(body)
					: HttpRequest.BodyPublishers.noBody());
	}

	private Answer send(HttpRequest request) throws IOException {
		try {
			HttpResponse<byte[]> response = this.http.send(request, HttpResponse.BodyHandlers.ofByteArray());
			// Tomcat answers a request with its own page if it begins to stop while it
			// reads that.
			if (response.headers().firstValue("Content-Type").orElse("").startsWith("text/html")) {
				throw new IOException("No answer of the application, but a page with status " + response.statusCode());
			}
			JsonNode json = (response.body().length > 0) ? JSON.readTree(response.body()) : JSON.nullNode();
			return new Answer(response.statusCode(), json, response.headers().firstValue("Retry-After"));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new UncheckedIOException(new IOException("Interrupted", ex));
		}
	}

	/**
	 * An answer of a node.
	 */
	record Answer(int status, JsonNode body, Optional<String> retryAfter) {

		boolean isOk() {
			return this.status == 200;
		}

		Answer ok() {
			if (!isOk()) {
				throw new IllegalStateException("Not OK: " + this);
			}
			return this;
		}

		Object value() {
			return valueOf(ok().body);
		}

		long index() {
			return ok().body.get("index").longValue();
		}

		String text(String property) {
			return this.body.get(property).stringValue();
		}

	}

}
