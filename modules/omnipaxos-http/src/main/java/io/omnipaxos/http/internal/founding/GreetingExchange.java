package io.omnipaxos.http.internal.founding;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.http.StreamSettings;
import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.recognising.StreamHandshake;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.recognising.StreamSecret;
import io.omnipaxos.http.internal.sending.Exchanges;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Carries greetings over HTTP. A {@code GET} to the path of the peer streams has one in a
 * header, and the answer has the other instance's greeting in the same header. If there
 * is a secret, both are proven. Thread-safe.
 */
public final class GreetingExchange {

	private static final String GREETING = "OmniPaxos-Greeting";

	/** More than a greeting that fits in the headers of a request has. */
	private static final int MAX_BYTES = 1 << 18;

	private static final JsonMapper JSON = JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

	private final String cluster;

	private final StreamSettings settings;

	private final StreamSecurity security;

	private final List<StreamSecret> secrets;

	private final Supplier<HttpClient> client;

	private final HostNames names = new HostNames();

	private final @Nullable String host = HostNames.own();

	/** When instances have sent their last greetings, by their own clocks. */
	private final Map<Long, Long> sent = new ConcurrentHashMap<>();

	/**
	 * Creates an exchange.
	 * @param cluster name of the cluster
	 * @param settings path of the peer streams, and timeouts
	 * @param security how the instances authenticate each other
	 * @param client returns what sends greetings, with the keys of the time
	 */
	public GreetingExchange(String cluster, StreamSettings settings, StreamSecurity security,
			Supplier<HttpClient> client) {
		this.cluster = cluster;
		this.settings = settings;
		this.security = security;
		this.secrets = security.secrets().stream().map(StreamSecret::new).toList();
		this.client = client;
	}

	/** Returns whether a request is a greeting, and not a part of a peer stream. */
	public static boolean isGreeting(PeerRequest request) {
		return request.header(GREETING) != null;
	}

	/** Greets the instance at an address, and returns its answer. */
	CompletableFuture<Greeting> greet(String address, Greeting own) {
		URI target = URI.create(address + this.settings.path());
		if (target.getHost() == null || !Set.of("http", "https").contains(target.getScheme())) {
			return CompletableFuture
				.failedFuture(new IllegalStateException("not an HTTP address; expected one such as http://kv-1:8080"));
		}
		String text = write(own);
		HttpRequest.Builder request = HttpRequest.newBuilder(target)
			.timeout(this.settings.answerTimeout())
			.header(GREETING, text);
		if (!this.secrets.isEmpty()) {
			request.header(StreamHandshake.PROOF, this.secrets.get(0).prove(question(text)));
		}
		return Exchanges.start(this.client.get(), request.build())
			.thenApply((response) -> read(response, text))
			.thenApply((answer) -> {
				this.names.learn(answer.greeting().ticket().pid(), answer.host(), address);
				return answer.greeting();
			});
	}

	/** Returns the names of the instances that were found. */
	Map<NodeId, String> names() {
		return this.names.all();
	}

	private Letter read(HttpResponse<String> response, String asked) {
		String text = response.headers().firstValue(GREETING).orElse("");
		String proof = response.headers().firstValue(StreamHandshake.PROOF).orElse("");
		if (text.isEmpty()) {
			throw new IllegalStateException("A server answers with status %s: %s".formatted(response.statusCode(),
					StreamRefusedException.describe(response.body())));
		}
		if (this.security.checks(proof)
				&& this.secrets.stream().noneMatch((secret) -> secret.isProven(answer(asked, text), proof))) {
			throw new IllegalStateException("An instance answers that does not know the secret of this one");
		}
		return unpack(text);
	}

	/**
	 * Answers a greeting.
	 * @param receiver takes the greeting, and returns the answer
	 * @throws StreamRefusedException if it is not one of an instance of this cluster
	 */
	void answer(PeerRequest request, UnaryOperator<Greeting> receiver) throws IOException, StreamRefusedException {
		String text = Objects.requireNonNullElse(request.header(GREETING), "");
		StreamSecret secret = proven(text, request);
		Letter letter = letter(text);
		String answer = write(receiver.apply(letter.greeting()));
		Map<String, String> headers = new HashMap<>(Map.of(GREETING, answer));
		if (secret != null) {
			headers.put(StreamHandshake.PROOF, secret.prove(answer(text, answer)));
		}
		request.accept(headers);
	}

	private @Nullable StreamSecret proven(String text, PeerRequest request) throws StreamRefusedException {
		if (this.security.requiresCertificates() && request.certificates() == null) {
			throw new StreamRefusedException(401, "The sender has sent no certificate",
					"Give it an SSL bundle with a key in 'omnipaxos.transport.ssl.bundle', and set"
							+ " 'server.ssl.client-auth' to 'want' on this node.");
		}
		String proof = Objects.requireNonNullElse(request.header(StreamHandshake.PROOF), "");
		if (!this.security.checks(proof)) {
			return null;
		}
		return this.secrets.stream()
			.filter((secret) -> secret.isProven(question(text), proof))
			.findFirst()
			.orElseThrow(() -> StreamHandshake.unproven("The sender does not know the secret of this node"));
	}

	/**
	 * A recorded greeting must not make an instance appear that has ended since.
	 */
	private void checkNew(Letter letter) throws StreamRefusedException {
		if (!isNew(letter.greeting().ticket().pid(), letter.time(), System.currentTimeMillis())) {
			throw new StreamRefusedException(403, "This greeting is too old, or from the future",
					"Synchronise the clocks of both machines, for example with NTP.");
		}
	}

	boolean isNew(long pid, long time, long now) {
		long skew = this.security.maxClockSkew().toMillis();
		// Those from the future were sent before the clocks were set back.
		this.sent.values().removeIf((known) -> Math.abs(now - known) > skew);
		return Math.abs(now - time) <= skew && time >= this.sent.merge(pid, time, Math::max);
	}

	private Letter letter(String text) throws StreamRefusedException {
		Letter letter;
		try {
			letter = unpack(text);
		}
		catch (JacksonException | IllegalArgumentException | UncheckedIOException ex) {
			throw new StreamRefusedException(400, "The greeting can't be read", "Run the same release everywhere.");
		}
		if (!letter.cluster().equals(this.cluster)) {
			throw new StreamRefusedException(403, "This instance belongs to another cluster",
					"Check 'omnipaxos.cluster.name' on the sender.");
		}
		checkNew(letter);
		return letter;
	}

	String write(Greeting greeting) {
		return pack(JSON.writeValueAsBytes(new Letter(this.cluster, System.currentTimeMillis(), this.host, greeting)));
	}

	/**
	 * Web servers take 8 KB of headers, and instances that start together name each other
	 * several times.
	 */
	private static String pack(byte[] json) {
		try (DeflaterInputStream packed = new DeflaterInputStream(new ByteArrayInputStream(json))) {
			return Base64.getEncoder().encodeToString(packed.readAllBytes());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static Letter unpack(String text) {
		byte[] packed = Base64.getDecoder().decode(text);
		try (InflaterInputStream json = new InflaterInputStream(new ByteArrayInputStream(packed))) {
			return JSON.readValue(json.readNBytes(MAX_BYTES), Letter.class);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static List<String> question(String text) {
		return List.of("omnipaxos greeting", text);
	}

	private static List<String> answer(String asked, String text) {
		return List.of("omnipaxos greeting answer", asked, text);
	}

	/**
	 * What is sent.
	 *
	 * @param cluster name of the cluster
	 * @param time time of the sender, in milliseconds since 1970
	 * @param host name of the sender's host, or {@code null} if that is not known
	 * @param greeting greeting
	 */
	private record Letter(String cluster, long time, @Nullable String host, Greeting greeting) {

		Letter {
			Objects.requireNonNull(cluster);
			Objects.requireNonNull(greeting);
		}
	}

}
