package io.omnipaxos.http.internal.sending;

import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;

import io.omnipaxos.http.internal.recognising.Reception;
import io.omnipaxos.http.internal.recognising.StreamHandshake;
import io.omnipaxos.http.internal.recognising.StreamOpening;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import org.jspecify.annotations.Nullable;

/**
 * A peer's answer to a stream, or to the question whether it would accept one.
 *
 * @param status HTTP status
 * @param text message for humans
 * @param handshake the peer's part of the handshake, by header name
 * @param certificates certificates of the peer, or {@code null} if there are none
 */
public record StreamAnswer(int status, String text, Map<String, String> handshake,
		Certificate @Nullable [] certificates) {

	private static final List<String> HEADERS = Stream
		.concat(Stream.of(StreamOpening.STORAGE, StreamHandshake.CHALLENGE, StreamHandshake.PROOF,
				StreamOpening.OPEN_MILLIS, StreamOpening.HEARD), Reception.HEADERS.stream())
		.toList();

	/** HTTP statuses of proxies and servlet filters that do not support streams. */
	private static final Set<Integer> OBSTACLES = Set.of(408, 411, 413, 501, 504);

	/** Stands for a missing answer. */
	static final StreamAnswer NONE = new StreamAnswer(0, "", Map.of(), null);

	static StreamAnswer of(HttpResponse<String> response) {
		HttpHeaders headers = response.headers();
		return new StreamAnswer(response.statusCode(), StreamRefusedException.describe(response.body()),
				HEADERS.stream()
					.collect(Collectors.toMap(Function.identity(), (name) -> headers.firstValue(name).orElse(""))),
				certificates(response));
	}

	private static Certificate @Nullable [] certificates(HttpResponse<String> response) {
		try {
			return response.sslSession().isPresent() ? response.sslSession().get().getPeerCertificates() : null;
		}
		catch (SSLPeerUnverifiedException ex) {
			return null;
		}
	}

	/** Returns the answer with an explanation if it does not come from a node. */
	StreamAnswer explained(Diagnosis diagnosis, URI address) {
		return new StreamAnswer(this.status, diagnosis.ofAnswer(this.status, this.text, address), this.handshake,
				this.certificates);
	}

	boolean isAccepted() {
		return this.status / 100 == 2;
	}

	/**
	 * Returns whether the peer is starting or stopping, according to itself or to a
	 * proxy.
	 */
	boolean isTemporary() {
		return this.status >= 502 && this.status <= 504;
	}

	/** Returns whether the answer comes from another node, or not from a node. */
	boolean isOfAnotherNode() {
		return this.status == 404 || this.status == 421;
	}

	/** Returns the identity of the peer's data, or an empty text. */
	String storageId() {
		return this.handshake.getOrDefault(StreamOpening.STORAGE, "");
	}

	/** Returns how the peer would accept the stream. */
	Reception reception() {
		return Reception.read((name) -> this.handshake.getOrDefault(name, ""));
	}

	/** Returns the nonce of the peer, or an empty text. */
	String challenge() {
		return this.handshake.getOrDefault(StreamHandshake.CHALLENGE, "");
	}

	/** Returns the peer's proof of the secret, or an empty text. */
	String proof() {
		return this.handshake.getOrDefault(StreamHandshake.PROOF, "");
	}

	/**
	 * Returns whether this answer to a trial is conclusive. For example, that of a node
	 * that is stopping is not.
	 */
	boolean tellsOfStreams() {
		return isAccepted() || OBSTACLES.contains(this.status);
	}

	/**
	 * Returns why streams do not arrive, according to this answer to a trial, or
	 * {@code null} if they do.
	 * @param open number of the open stream, or zero
	 */
	@Nullable String obstacle(long open) {
		if (!isAccepted()) {
			return this.toString();
		}
		if (open > 0 && Long.toString(open).equals(this.handshake.get(StreamOpening.HEARD))) {
			return null;
		}
		String millis = this.handshake.getOrDefault(StreamOpening.OPEN_MILLIS, "");
		return (millis.matches("[0-9]{1,9}") && Integer.parseInt(millis) >= TrialBody.OPEN_MILLIS / 2) ? null
				: "a request arrives only when it has ended";
	}

	@Override
	public String toString() {
		return this.text.isBlank() ? "status " + this.status : "status %s, %s".formatted(this.status, this.text);
	}

}
