package io.omnipaxos.http.internal.recognising;

import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

import io.omnipaxos.node.wire.FrameFormat;
import org.jspecify.annotations.Nullable;

/**
 * The handshake with which two nodes authenticate each other before a stream is opened.
 * <ol>
 * <li>The sender asks, with its opening, its time and a nonce.</li>
 * <li>The receiver answers with its own nonce, the challenge, and the identity of its
 * storage.</li>
 * <li>The sender opens the stream, or takes another {@link StreamStep}, and repeats the
 * challenge.</li>
 * </ol>
 * Each step contains a proof over its own name and all previous values. So a proof can't
 * be used for another step, another pair of nodes, the other direction, or again later,
 * when both nonces would be different.
 * <p>
 * Further information about the nodes is covered by the nonces, which end with a digest
 * of it.
 *
 * @param opening opening of the stream
 * @param time time of the sender, in milliseconds since 1970
 * @param nonce nonce of the sender
 */
public record StreamHandshake(StreamOpening opening, long time, String nonce) {

	static final String TIME = "OmniPaxos-Time";

	static final String NONCE = "OmniPaxos-Nonce";

	/** Nonce of the receiver. It is sent with the answer, and repeated in the stream. */
	public static final String CHALLENGE = "OmniPaxos-Challenge";

	public static final String PROOF = "OmniPaxos-Proof";

	private static final Pattern NONCE_FORM = Pattern.compile("[A-Za-z0-9_-]{16,64}");

	/** Starts a handshake. */
	public static StreamHandshake begin(StreamOpening opening, long time) {
		return new StreamHandshake(opening, time, StreamSecret.nonce(opening.introduction().said()));
	}

	/**
	 * Reads the sender's part of the handshake.
	 * @param headers returns the value of a header, or {@code null}
	 * @throws StreamRefusedException if a value is missing that every proof covers
	 */
	static StreamHandshake read(StreamOpening opening, Function<String, @Nullable String> headers)
			throws StreamRefusedException {
		String time = headers.apply(TIME);
		String nonce = headers.apply(NONCE);
		if (time == null || nonce == null || !time.matches("[0-9]{1,18}") || !NONCE_FORM.matcher(nonce).matches()) {
			throw unproven("This node requires a proof of the cluster's secret, and this stream has none");
		}
		if (!StreamSecret.covers(nonce, opening.introduction().said())) {
			throw new StreamRefusedException(401, "The proof does not match the headers",
					"Check whether a proxy changes or removes headers.");
		}
		return new StreamHandshake(opening, Long.parseLong(time), nonce);
	}

	public static StreamRefusedException unproven(String reason) {
		return new StreamRefusedException(401, reason,
				"Set 'omnipaxos.transport.secret' to the same secret on every node.");
	}

	public void write(HttpRequest.Builder request, String proof) {
		request.setHeader(TIME, Long.toString(this.time)).setHeader(NONCE, this.nonce).setHeader(PROOF, proof);
	}

	/** Returns the values that the sender proves in its question. */
	public List<String> question() {
		return said("question");
	}

	/** Returns the values that the receiver proves in its answer. */
	public List<String> answer(String challenge, String receiverStorageId) {
		return said("answer", challenge, receiverStorageId);
	}

	/** Returns the values that the sender proves when it continues after the answer. */
	public List<String> step(StreamStep step, String challenge, String receiverStorageId) {
		List<String> said = said(step.name(), challenge, receiverStorageId, FrameFormat.CBOR.mediaType());
		said.addAll(step.details());
		return said;
	}

	private List<String> said(String step, String... more) {
		List<String> said = new ArrayList<>();
		said.add("omnipaxos " + step);
		said.add(Integer.toString(StreamOpening.PROTOCOL_VERSION));
		said.add(this.opening.cluster());
		said.add(Long.toString(this.opening.from().value()));
		said.add(Long.toString(this.opening.to().value()));
		said.add(Integer.toString(this.opening.configurationId()));
		said.add(this.opening.members());
		said.add(this.opening.storageId());
		said.add(Long.toString(this.opening.number()));
		said.add(Long.toString(this.time));
		said.add(this.nonce);
		said.addAll(List.of(more));
		return said;
	}

}
