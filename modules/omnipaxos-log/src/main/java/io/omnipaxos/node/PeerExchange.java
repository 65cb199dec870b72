package io.omnipaxos.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.omnipaxos.core.model.NodeId;

/**
 * Sends small requests between the nodes of a cluster, outside of their logs but over the
 * same connections, for example for the status of a peer.
 * <p>
 * Requests are not durable, ordered or repeated. A request may get no answer, and gets
 * none from a node whose version does not know the topic. Thread-safe.
 */
public interface PeerExchange {

	/**
	 * Maximum size of a question or answer in bytes. Messages have room for this with all
	 * possible limits of a node.
	 */
	int MAX_BYTES = 48 << 10;

	/**
	 * Sets the answerer for a type of question.
	 * @param topic type of the questions, at most 64 characters
	 * @param answerer answers them, and replaces the previous answerer
	 */
	void answer(String topic, Answerer answerer);

	/**
	 * Sends a question to a peer once.
	 * @param peer node to ask
	 * @param topic type of the question, at most 64 characters
	 * @param question question, at most {@value #MAX_BYTES} bytes
	 * @param patience maximum time to wait for the answer
	 * @return future of the answer; fails with
	 * {@link java.util.concurrent.TimeoutException} if there is none in time
	 * @throws IllegalArgumentException if the question or its topic is too long
	 */
	CompletableFuture<byte[]> ask(NodeId peer, String topic, byte[] question, Duration patience);

	/** Answers questions of one type. */
	@FunctionalInterface
	interface Answerer {

		/**
		 * Answers a question. Called on a thread that processes all questions and
		 * answers, one after the other.
		 * @param from node that asks
		 * @param question question
		 * @return future answer, at most {@value PeerExchange#MAX_BYTES} bytes. A failure
		 * is logged, and the peer gets no answer
		 */
		CompletionStage<byte[]> answer(NodeId from, byte[] question);

	}

}
