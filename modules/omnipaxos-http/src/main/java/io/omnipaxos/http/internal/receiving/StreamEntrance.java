package io.omnipaxos.http.internal.receiving;

import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.http.internal.recognising.PeerCertificates;
import io.omnipaxos.http.internal.recognising.PeerDirectory;
import io.omnipaxos.http.internal.recognising.Reception;
import io.omnipaxos.http.internal.recognising.SecretLock;
import io.omnipaxos.http.internal.recognising.ShortRequest;
import io.omnipaxos.http.internal.recognising.StreamHandshake;
import io.omnipaxos.http.internal.recognising.StreamOpening;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.recognising.StreamSecret;
import io.omnipaxos.http.internal.recognising.StreamStep;
import io.omnipaxos.node.wire.FrameCodec;
import io.omnipaxos.node.wire.FrameFormat;
import io.omnipaxos.support.internal.text.Repetitions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the streams of the peers. Clients that are not authenticated get no
 * information about this node. Thread-safe.
 */
public final class StreamEntrance {

	private static final Logger logger = LoggerFactory.getLogger(StreamEntrance.class);

	/** A proxy on this machine makes each of its clients look local, except for these. */
	private static final List<String> PROXY_HEADERS = List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");

	private final IncomingStreams streams;

	private final StreamSecurity security;

	private final PeerDirectory directory;

	private final @Nullable SecretLock secret;

	private final @Nullable PeerCertificates certificates;

	private final FrameCodec codec;

	private final Repetitions repetitions = new Repetitions();

	private StreamEntrance(IncomingStreams streams, StreamSecurity security, PeerDirectory directory,
			@Nullable SecretLock secret, @Nullable PeerCertificates certificates, int maxFrameBytes) {
		this.streams = streams;
		this.security = security;
		this.directory = directory;
		this.secret = secret;
		this.certificates = certificates;
		this.codec = new FrameCodec(FrameFormat.CBOR, maxFrameBytes);
	}

	/**
	 * Creates an instance.
	 * @param streams reads accepted streams
	 * @param security how the nodes authenticate each other
	 * @param directory this node and its peers
	 * @param certificates checks the certificates of peers
	 * @param maxFrameBytes maximum size of a frame
	 */
	public static StreamEntrance of(IncomingStreams streams, StreamSecurity security, PeerDirectory directory,
			PeerCertificates certificates, int maxFrameBytes) {
		List<StreamSecret> secrets = security.secrets().stream().map(StreamSecret::new).toList();
		SecretLock lock = secrets.isEmpty() ? null
				: new SecretLock(secrets, streams.storageId(), security.maxClockSkew(), InstantSource.system());
		return new StreamEntrance(streams, security, directory, lock,
				security.requiresCertificates() ? certificates : null, maxFrameBytes);
	}

	public IncomingStreams streams() {
		return this.streams;
	}

	/**
	 * Handles a request. A {@code POST} is a stream or a part of one. A {@code GET} with
	 * the same headers asks whether the stream would be accepted.
	 * @throws StreamRefusedException if it is refused
	 * @throws IOException if the answer can't be sent
	 */
	public void receive(PeerRequest request) throws IOException, StreamRefusedException {
		switch (request.method()) {
			case "GET" -> answer(request);
			case "POST" -> take(request);
			default -> throw new StreamRefusedException(405, "This is not how a peer stream is opened",
					"Ask with 'GET', and send with 'POST'.");
		}
	}

	private void answer(PeerRequest request) throws IOException, StreamRefusedException {
		if (hasBody(request)) {
			throw new StreamRefusedException(400, "The question has a body", "Ask without a body.");
		}
		checkOrigin(request);
		StreamOpening opening = StreamOpening.read(request::header, this.streams.formatLevel());
		checkCertificate(opening, request);
		SecretLock.Question question = question(opening, request);
		Reception reception = this.streams.receive(opening);
		Map<String, String> headers = new HashMap<>(reception.headers());
		if (this.secret != null && question != null) {
			SecretLock.Answer answer = this.secret.answer(question, reception);
			headers.put(StreamHandshake.CHALLENGE, answer.challenge());
			headers.put(StreamHandshake.PROOF, answer.proof());
		}
		headers.put(StreamOpening.STORAGE, this.streams.storageId());
		request.accept(headers);
	}

	private static boolean hasBody(PeerRequest request) {
		String length = request.header("Content-Length");
		return request.header("Transfer-Encoding") != null || (length != null && !length.strip().equals("0"));
	}

	private void take(PeerRequest request) throws IOException, StreamRefusedException {
		checkContentType(request.header("Content-Type"));
		checkOrigin(request);
		StreamOpening opening = StreamOpening.read(request::header, this.streams.formatLevel());
		checkCertificate(opening, request);
		ShortRequest part = ShortRequest.read(request::header);
		if (part != null) {
			take(part, opening, request);
		}
		else if (request.header(StreamOpening.TRIAL) != null) {
			enter(opening, StreamStep.TRIAL, request);
			this.streams.tryOut(opening, request);
		}
		else {
			enter(opening, StreamStep.STREAM, request);
			this.streams.take(opening, this.codec, request);
		}
	}

	private @Nullable SecretLock lockFor(PeerRequest request) {
		return this.security.checks(request.header(StreamHandshake.PROOF)) ? this.secret : null;
	}

	private SecretLock.@Nullable Opened enter(StreamOpening opening, StreamStep step, PeerRequest request)
			throws StreamRefusedException {
		try {
			SecretLock lock = lockFor(request);
			return (lock != null) ? lock.enter(opening, step, request::header) : null;
		}
		catch (StreamRefusedException ex) {
			throw logged(ex, request);
		}
	}

	/** Handles one of the short requests that replace a stream, in the calling thread. */
	private void take(ShortRequest part, StreamOpening opening, PeerRequest request)
			throws IOException, StreamRefusedException {
		IncomingSeries series = (part.number() == 1)
				? this.streams.beginSeries(opening, this.codec, enter(opening, part.step(), request))
				: this.streams.series(opening);
		series.check(part, request::header);
		byte[] body = request.body().readNBytes(ShortRequest.MAX_BYTES + 1);
		boolean taken = false;
		try {
			if (body.length > ShortRequest.MAX_BYTES) {
				throw new StreamRefusedException(413, "The short request exceeds a megabyte", "Send several.");
			}
			series.take(part, body, request::header);
			taken = true;
		}
		finally {
			if (series.isOver()) {
				this.streams.ended(series.stream(), !taken);
			}
		}
		request.accept(Map.of());
	}

	private static void checkContentType(@Nullable String contentType) throws StreamRefusedException {
		if (contentType != null
				&& !contentType.split(";", 2)[0].strip().equalsIgnoreCase(FrameFormat.CBOR.mediaType())) {
			throw new StreamRefusedException(415, "This is not the content type of a peer stream",
					"Send 'application/cbor'.");
		}
	}

	private void checkOrigin(PeerRequest request) throws StreamRefusedException {
		boolean relayed = !this.security.allowsUnauthenticated()
				&& PROXY_HEADERS.stream().anyMatch((name) -> request.header(name) != null);
		if ((relayed || !request.isFromThisMachine())
				&& this.security.takesOnlyFromThisMachine(this.directory.addresses())) {
			throw logged(new StreamRefusedException(403,
					"This node has no secret, so it only accepts streams from its own machine, and none through a proxy",
					"Set 'omnipaxos.transport.secret' to the same secret on every node, or"
							+ " 'omnipaxos.transport.ssl.bundle' to the node's certificate."),
					request);
		}
	}

	private SecretLock.@Nullable Question question(StreamOpening opening, PeerRequest request)
			throws StreamRefusedException {
		try {
			SecretLock lock = lockFor(request);
			return (lock != null) ? lock.question(opening, request::header) : null;
		}
		catch (StreamRefusedException ex) {
			throw logged(ex, request);
		}
	}

	private void checkCertificate(StreamOpening opening, PeerRequest request) throws StreamRefusedException {
		if (this.certificates != null) {
			try {
				// The secret is proven in the next step, without which nothing happens.
				String told = (lockFor(request) != null) ? opening.introduction().address() : "";
				this.certificates.check(opening.from(), told, request.certificates());
			}
			catch (StreamRefusedException ex) {
				throw logged(ex, request);
			}
		}
	}

	private StreamRefusedException logged(StreamRefusedException refusal, PeerRequest request) {
		// The identity of the client is not verified yet.
		if (this.repetitions.isDue(this.directory.self().pid(), "kept out")) {
			logger.warn("Refused a client at {}. {}. Further refusals are not logged for a minute",
					request.remoteAddress(), refusal.describe());
		}
		return refusal;
	}

}
