package io.omnipaxos.http.internal.recognising;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The receiver's part of the handshake. Only accepts streams from senders that prove that
 * they know the secret, and proves the same in return. Thread-safe.
 * <p>
 * Recent questions are stored, so that none can be replayed: at most {@value #MAX_ASKED}
 * for each peer, and only from senders that know the secret.
 */
public final class SecretLock {

	private static final int MAX_ASKED = 1_000;

	private final List<StreamSecret> secrets;

	private final String storageId;

	private final long maxSkewMillis;

	private final InstantSource clock;

	private final Map<NodeId, Map<String, Asked>> asked = new HashMap<>();

	/**
	 * Creates a lock.
	 * @param secrets accepted secrets
	 * @param storageId identity of this node's data
	 * @param maxSkew maximum difference between the clocks of the two nodes
	 * @param clock clock of this node
	 */
	public SecretLock(List<StreamSecret> secrets, String storageId, Duration maxSkew, InstantSource clock) {
		this.secrets = List.copyOf(secrets);
		this.storageId = storageId;
		this.maxSkewMillis = maxSkew.toMillis();
		this.clock = clock;
	}

	/**
	 * Checks the proof and the time of a question. Has to be called before any
	 * information is sent, and before any of the sender's data are used.
	 * @param headers returns the value of a header, or {@code null}
	 * @throws StreamRefusedException if the secret is not proven, or the question is too
	 * old, or a replay
	 */
	public Question question(StreamOpening opening, Function<String, @Nullable String> headers)
			throws StreamRefusedException {
		StreamHandshake handshake = StreamHandshake.read(opening, headers);
		String proof = proof(headers);
		for (StreamSecret secret : this.secrets) {
			if (secret.isProven(handshake.question(), proof)) {
				checkNew(handshake);
				return new Question(handshake, secret);
			}
		}
		throw StreamHandshake.unproven("The sender does not know the secret of this node");
	}

	/**
	 * Answers the question of a peer and stores it.
	 * @param reception further content of the answer
	 * @throws StreamRefusedException if it was already answered, or the peer has asked
	 * too many
	 */
	public synchronized Answer answer(Question question, Reception reception) throws StreamRefusedException {
		StreamHandshake handshake = question.handshake();
		checkNew(handshake);
		Map<String, Asked> ofPeer = this.asked.computeIfAbsent(handshake.opening().from(), (peer) -> new HashMap<>());
		long oldest = this.clock.millis() - this.maxSkewMillis;
		ofPeer.values().removeIf((known) -> known.time() < oldest);
		if (ofPeer.size() >= MAX_ASKED) {
			throw new StreamRefusedException(429, "%s opens streams too often".formatted(handshake.opening().from()),
					"Find out why its streams end so soon, or raise 'omnipaxos.transport.reconnect.min-backoff'.");
		}
		String challenge = StreamSecret.nonce(reception.said());
		ofPeer.put(handshake.nonce(), new Asked(handshake.time(), question.secret(), challenge));
		return new Answer(challenge, question.secret().prove(handshake.answer(challenge, this.storageId)));
	}

	private synchronized void checkNew(StreamHandshake handshake) throws StreamRefusedException {
		checkTime(handshake);
		NodeId peer = handshake.opening().from();
		if (this.asked.getOrDefault(peer, Map.of()).containsKey(handshake.nonce())) {
			throw new StreamRefusedException(409, "This question was already answered",
					"Find out who replays the requests of %s.".formatted(peer));
		}
	}

	private void checkTime(StreamHandshake handshake) throws StreamRefusedException {
		long skew = Math.abs(this.clock.millis() - handshake.time());
		if (skew > this.maxSkewMillis) {
			throw new StreamRefusedException(403,
					"The clocks of %s and %s differ by %s or so, and at most %s are allowed".formatted(
							handshake.opening().from(), handshake.opening().to(), Duration.ofMillis(rounded(skew)),
							Duration.ofMillis(this.maxSkewMillis)),
					"Synchronise the clocks of both machines, for example with NTP, or raise"
							+ " 'omnipaxos.transport.max-clock-skew' on every node.");
		}
	}

	/**
	 * Rounds the difference, because the sender logs each reason only once if its text
	 * does not change.
	 */
	private long rounded(long skewMillis) {
		long step = Math.max(1, this.maxSkewMillis / 2);
		return (skewMillis + step / 2) / step * step;
	}

	/**
	 * Checks the proof of a sender that continues after the answer. Its challenge can't
	 * be used again.
	 * @return checks all further requests of the same step
	 * @throws StreamRefusedException if the secret is not proven, or there is no such
	 * challenge
	 */
	public synchronized Opened enter(StreamOpening opening, StreamStep step, Function<String, @Nullable String> headers)
			throws StreamRefusedException {
		StreamHandshake handshake = StreamHandshake.read(opening, headers);
		Map<String, Asked> ofPeer = this.asked.getOrDefault(opening.from(), Map.of());
		Asked open = ofPeer.get(handshake.nonce());
		if (open == null || open.challenge() == null
				|| !open.challenge().equals(headers.apply(StreamHandshake.CHALLENGE))) {
			throw notOpen();
		}
		Opened opened = new Opened(handshake, open.secret(), open.challenge(), this.storageId);
		opened.check(step, headers);
		ofPeer.put(handshake.nonce(), open.used());
		return opened;
	}

	private static StreamRefusedException notOpen() {
		return StreamHandshake.unproven("The stream does not answer an open challenge of this node");
	}

	private static String proof(Function<String, @Nullable String> headers) {
		return Objects.requireNonNullElse(headers.apply(StreamHandshake.PROOF), "");
	}

	/**
	 * A question of a node that knows a secret.
	 *
	 * @param handshake content of the question
	 * @param secret proven secret
	 */
	public record Question(StreamHandshake handshake, StreamSecret secret) {
	}

	/**
	 * The answer to a question.
	 *
	 * @param challenge nonce of this node
	 * @param proof proof that this node knows the secret, too
	 */
	public record Answer(String challenge, String proof) {
	}

	/**
	 * An authenticated sender.
	 *
	 * @param handshake content of the question
	 * @param secret proven secret
	 * @param challenge nonce in the answer
	 * @param storageId identity of this node's data
	 */
	public record Opened(StreamHandshake handshake, StreamSecret secret, String challenge, String storageId) {

		/**
		 * Checks that a request comes from the same sender.
		 * @throws StreamRefusedException if it does not prove that
		 */
		public void check(StreamStep step, Function<String, @Nullable String> headers) throws StreamRefusedException {
			if (!this.secret.isProven(this.handshake.step(step, this.challenge, this.storageId), proof(headers))) {
				throw notOpen();
			}
		}

	}

	/**
	 * A question that was answered.
	 *
	 * @param time time of the question by the sender's clock
	 * @param secret proven secret
	 * @param challenge nonce in the answer, or {@code null} after a stream has used it
	 */
	private record Asked(long time, StreamSecret secret, @Nullable String challenge) {

		Asked used() {
			return new Asked(this.time, this.secret, null);
		}

	}

}
