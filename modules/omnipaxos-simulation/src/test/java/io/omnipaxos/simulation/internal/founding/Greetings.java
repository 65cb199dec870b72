package io.omnipaxos.simulation.internal.founding;

import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.receiving.StreamExchange;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of an instance over the simulated network. They are short, and have
 * no body.
 */
final class Greetings extends HttpClient {

	private final Platform platform;

	private final Pod sender;

	/** Addresses that have not answered yet. */
	private final Set<URI> open = new HashSet<>();

	Greetings(Platform platform, Pod sender) {
		this.platform = platform;
		this.sender = sender;
	}

	@Override
	public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request,
			HttpResponse.BodyHandler<T> bodyHandler) {
		CompletableFuture<HttpResponse<T>> answer = new CompletableFuture<>();
		URI address = request.uri();
		if (!this.open.add(address)) {
			this.platform.fail("%s greets %s again before its answer".formatted(this.sender, address));
		}
		Pod receiver = this.platform.at("%s://%s".formatted(address.getScheme(), address.getAuthority()));
		if (receiver == null) {
			this.open.remove(address);
			answer.completeExceptionally(new ConnectException());
			return answer;
		}
		answer.whenComplete((done, failure) -> this.open.remove(address));
		this.platform.network()
			.deliver(this.sender.pid(), receiver.pid(), () -> receiver
				.greeted(new Request(request, (headers) -> this.platform.network()
					.deliver(receiver.pid(), this.sender.pid(),
							() -> this.sender.work("answer", () -> answer.complete(new Answer<>(request, headers)))))));
		return answer.orTimeout(request.timeout().orElse(Duration.ofSeconds(10)).toMillis(), TimeUnit.MILLISECONDS);
	}

	@Override
	public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> bodyHandler)
			throws IOException, InterruptedException {
		try {
			return sendAsync(request, bodyHandler).get();
		}
		catch (ExecutionException ex) {
			throw new IOException(ex.getCause());
		}
	}

	@Override
	public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request,
			HttpResponse.BodyHandler<T> bodyHandler, HttpResponse.@Nullable PushPromiseHandler<T> pushes) {
		return sendAsync(request, bodyHandler);
	}

	@Override
	public Optional<CookieHandler> cookieHandler() {
		return Optional.empty();
	}

	@Override
	public Optional<Duration> connectTimeout() {
		return Optional.empty();
	}

	@Override
	public Redirect followRedirects() {
		return Redirect.NEVER;
	}

	@Override
	public Optional<ProxySelector> proxy() {
		return Optional.empty();
	}

	@Override
	public SSLContext sslContext() {
		throw new UnsupportedOperationException();
	}

	@Override
	public SSLParameters sslParameters() {
		throw new UnsupportedOperationException();
	}

	@Override
	public Optional<Authenticator> authenticator() {
		return Optional.empty();
	}

	@Override
	public Version version() {
		return Version.HTTP_1_1;
	}

	@Override
	public Optional<Executor> executor() {
		return Optional.empty();
	}

	/** A request as its receiver sees it. */
	private record Request(HttpRequest sent, Consumer<Map<String, String>> answer) implements PeerRequest {

		@Override
		public String method() {
			return this.sent.method();
		}

		@Override
		public @Nullable String header(String name) {
			return this.sent.headers().firstValue(name).orElse(null);
		}

		@Override
		public String remoteAddress() {
			return "simulated";
		}

		@Override
		public boolean isFromThisMachine() {
			return false;
		}

		@Override
		public Certificate @Nullable [] certificates() {
			return null;
		}

		@Override
		public void accept(Map<String, String> headers) {
			this.answer.accept(headers);
		}

		@Override
		public void refuse(StreamRefusedException reason) {
			this.answer.accept(Map.of());
		}

		@Override
		public InputStream body() {
			return InputStream.nullInputStream();
		}

		@Override
		public StreamExchange keepOpen() {
			throw new UnsupportedOperationException();
		}

	}

	/** An answer without a body. */
	private record Answer<T>(HttpRequest request, Map<String, String> fields) implements HttpResponse<T> {

		@Override
		public int statusCode() {
			return this.fields.isEmpty() ? 403 : 200;
		}

		@Override
		public Optional<HttpResponse<T>> previousResponse() {
			return Optional.empty();
		}

		@Override
		public HttpHeaders headers() {
			return HttpHeaders.of(
					this.fields.entrySet()
						.stream()
						.collect(Collectors.toMap(Map.Entry::getKey, (field) -> List.of(field.getValue()))),
					(name, value) -> true);
		}

		@Override
		@SuppressWarnings("unchecked")
		public T body() {
			return (T) "";
		}

		@Override
		public Optional<SSLSession> sslSession() {
			return Optional.empty();
		}

		@Override
		public URI uri() {
			return this.request.uri();
		}

		@Override
		public HttpClient.Version version() {
			return HttpClient.Version.HTTP_1_1;
		}

	}

}
