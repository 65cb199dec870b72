package io.omnipaxos.http.internal.sending;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.StreamSettings;
import io.omnipaxos.http.internal.recognising.Members;
import io.omnipaxos.http.internal.recognising.PeerDirectory;
import io.omnipaxos.http.internal.recognising.PeerRecognition;
import io.omnipaxos.http.internal.recognising.Reception;
import io.omnipaxos.http.internal.recognising.ShortRequest;
import io.omnipaxos.http.internal.recognising.StreamHandshake;
import io.omnipaxos.http.internal.recognising.StreamOpening;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.recognising.StreamSecret;
import io.omnipaxos.http.internal.recognising.StreamStep;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.wire.FrameFormat;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a peer. The peer's host name is resolved for each connection; the JVM
 * caches the result for a while.
 */
public final class StreamClient {

	private final PeerHttp http;

	private final PeerDirectory directory;

	private final LocalNode self;

	private final NodeId peer;

	private final PeerRecognition recognition;

	private final String path;

	private volatile URI address;

	private final Duration answerTimeout;

	private final Diagnosis diagnosis;

	// Higher than all numbers before a restart, as streams are opened less than once per
	// millisecond. If the clock was set back, a new stream is refused until the peer has
	// detected that the previous one is lost.
	private final AtomicLong number = new AtomicLong(System.currentTimeMillis());

	/**
	 * Creates a client for a peer.
	 * @param http creates connections
	 * @param directory this node, and the addresses of its peers
	 * @param peer peer
	 * @param recognition checks the peers' storages
	 * @param settings path of the streams, and timeout for answers
	 * @param contextPath returns the context path of this node's application, or an empty
	 * text
	 * @throws IllegalArgumentException if no address of the peer is known
	 */
	public StreamClient(PeerHttp http, PeerDirectory directory, NodeId peer, PeerRecognition recognition,
			StreamSettings settings, Supplier<String> contextPath) {
		this.http = http;
		this.directory = directory;
		this.self = directory.self();
		this.peer = peer;
		this.recognition = recognition;
		this.path = settings.path();
		this.address = directory.addressesOf(peer)
			.stream()
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("The address of %s is not known".formatted(peer)));
		this.answerTimeout = settings.answerTimeout();
		this.diagnosis = new Diagnosis(peer, directory.isConfigured(peer), contextPath);
	}

	NodeId peer() {
		return this.peer;
	}

	URI uri() {
		String base = this.address.toString();
		return URI.create((base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + this.path);
	}

	/** Switches to another address, because the peer was not found at this one. */
	void lookElsewhere() {
		List<URI> addresses = this.directory.addressesOf(this.peer);
		if (!addresses.isEmpty()) {
			this.address = addresses.get((addresses.indexOf(this.address) + 1) % addresses.size());
		}
	}

	/** Records that the peer was found at the present address. */
	void found() {
		this.directory.reached(this.peer, this.address);
	}

	/** Starts the handshake for the next stream. */
	Conversation begin() {
		StreamOpening opening = new StreamOpening(this.self.cluster(), this.self.pid(), this.peer,
				this.directory.configuration().configurationId(), Members.of(this.directory.configuration()),
				this.self.storageId(), this.number.incrementAndGet(), this.directory.introduction());
		return new Conversation(StreamHandshake.begin(opening, System.currentTimeMillis()), this.http.secret());
	}

	private CompletableFuture<HttpResponse<String>> exchange(HttpRequest.Builder request) {
		return Exchanges.start(this.http.client(this.peer), request.build());
	}

	Diagnosis diagnosis() {
		return this.diagnosis;
	}

	/**
	 * Returns why this node refused to communicate with the server at the peer's address,
	 * or {@code null} if it did not.
	 */
	static @Nullable String objectionIn(@Nullable Throwable failure) {
		StreamRefusedException refusal = StreamRefusedException.in(failure);
		return (refusal != null) ? refusal.describe() : null;
	}

	/**
	 * The requests that open a stream. The peer is first asked whether it would accept
	 * the stream, because the client only reads the answer to a stream after that has
	 * ended.
	 */
	final class Conversation {

		private final StreamHandshake handshake;

		private final @Nullable StreamSecret secret;

		private final URI uri = uri();

		private Conversation(StreamHandshake handshake, @Nullable StreamSecret secret) {
			this.handshake = handshake;
			this.secret = secret;
		}

		/** Returns the address that is used for the peer. */
		URI address() {
			return this.uri;
		}

		/** Returns the number of the stream. */
		long number() {
			return this.handshake.opening().number();
		}

		/** Asks whether the peer would accept the stream. */
		CompletableFuture<StreamAnswer> ask() {
			HttpRequest.Builder request = request();
			if (this.secret != null) {
				this.handshake.write(request, this.secret.prove(this.handshake.question()));
			}
			return inTime(exchange(request.timeout(StreamClient.this.answerTimeout).GET()));
		}

		/**
		 * Adds a timeout for the whole answer, as the client's own one ends with its
		 * headers.
		 */
		private CompletableFuture<StreamAnswer> inTime(CompletableFuture<HttpResponse<String>> exchange) {
			return exchange.thenApply(StreamAnswer::of)
				.thenApply((answer) -> answer.explained(StreamClient.this.diagnosis, this.uri))
				.orTimeout(2 * StreamClient.this.answerTimeout.toNanos(), TimeUnit.NANOSECONDS)
				.whenComplete((answer, failure) -> exchange.cancel(true));
		}

		/**
		 * Returns why the stream must not be opened to the server that gave the answer,
		 * or {@code null} if it may.
		 */
		@Nullable String objectionTo(StreamAnswer answer) {
			try {
				checkNode(answer);
				checkProof(answer);
				StreamClient.this.http.checkServer(StreamClient.this.peer, answer.certificates());
				checkStorage(answer);
				return null;
			}
			catch (StreamRefusedException ex) {
				return ex.describe();
			}
		}

		/**
		 * Checks that the answer comes from a node, because an application may answer all
		 * paths with a page.
		 */
		private void checkNode(StreamAnswer answer) throws StreamRefusedException {
			if (answer.status() != 204 || answer.storageId().isEmpty() || answer.reception().configurationId() == 0) {
				throw new StreamRefusedException(421, "No OmniPaxos node answers at %s".formatted(this.uri),
						"Check %s.".formatted(StreamClient.this.diagnosis.address()));
			}
		}

		private void checkProof(StreamAnswer answer) throws StreamRefusedException {
			if (this.secret == null || !StreamClient.this.http.checks(answer)) {
				return;
			}
			if (!this.secret.isProven(this.handshake.answer(answer.challenge(), answer.storageId()), answer.proof())
					|| !StreamSecret.covers(answer.challenge(), answer.reception().said())) {
				throw StreamHandshake.unproven("It does not prove that it knows this node's secret");
			}
		}

		/**
		 * Checks the peer's storage, unless the peer is a learner or in a later
		 * configuration, where it may have another one.
		 */
		private void checkStorage(StreamAnswer answer) throws StreamRefusedException {
			Reception reception = answer.reception();
			int reached = StreamClient.this.directory.configuration().configurationId();
			if (reception.oldest() <= reached && !reception.learner()) {
				StreamClient.this.recognition.check(StreamClient.this.peer, answer.storageId(), reception.oldest());
			}
		}

		/**
		 * Opens the stream. Completes when it has ended; cancelling closes its
		 * connection.
		 */
		CompletableFuture<HttpResponse<String>> open(StreamAnswer answer, BodyPublisher body) {
			return exchange(request(answer, StreamStep.STREAM).POST(body));
		}

		/** Tests whether a stream would arrive, without opening it. */
		CompletableFuture<StreamAnswer> tryOut(StreamAnswer answer) {
			HttpRequest.Builder request = request(answer, StreamStep.TRIAL).header(StreamOpening.TRIAL, "true");
			return inTime(exchange(request.POST(new TrialBody())));
		}

		/**
		 * Sends one of the short requests that replace the stream. Cancelling aborts it.
		 */
		CompletableFuture<HttpResponse<String>> send(StreamAnswer answer, long number, boolean last, byte[] body) {
			ShortRequest part = new ShortRequest(number, last, (this.secret != null) ? ShortRequest.digest(body) : "");
			HttpRequest.Builder request = request(answer, part.step());
			part.write(request);
			return exchange(request.POST(BodyPublishers.ofByteArray(body)));
		}

		private HttpRequest.Builder request(StreamAnswer answer, StreamStep step) {
			HttpRequest.Builder request = request().header("Content-Type", FrameFormat.CBOR.mediaType());
			if (this.secret != null) {
				request.setHeader(StreamHandshake.CHALLENGE, answer.challenge());
				this.handshake.write(request,
						this.secret.prove(this.handshake.step(step, answer.challenge(), answer.storageId())));
			}
			return request;
		}

		private HttpRequest.Builder request() {
			HttpRequest.Builder request = HttpRequest.newBuilder(this.uri);
			this.handshake.opening().write(request);
			return request;
		}

	}

}
