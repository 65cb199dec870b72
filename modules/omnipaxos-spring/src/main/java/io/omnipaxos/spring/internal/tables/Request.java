package io.omnipaxos.spring.internal.tables;

import org.jspecify.annotations.Nullable;

/**
 * A step of a round, which its coordinator sends to each node. This is the format between
 * nodes, as JSON.
 *
 * @param round random number of the round
 * @param projection the projection to hold or digest
 * @param index where to digest it
 * @param result what the round ends with, unless it was given up
 */
record Request(Step step, long round, String projection, long index, @Nullable Comparison result) {

	/** A release that does not know the topic does not answer. */
	static final String TOPIC = "tables";

	enum Step {

		JOIN, HOLD, DIGEST, END

	}

	/**
	 * The answer of a node.
	 *
	 * @param refusal why the node leaves the round
	 * @param busy whether it is in another round, or is still reading its tables
	 * @param number digest of its schema, or the index at which it holds a projection
	 */
	record Reply(@Nullable String refusal, boolean busy, long number, @Nullable Digests digests) {

		static final Reply BUSY = new Reply(null, true, 0, null);

		/**
		 * The process has joined already. In the mode {@code directory}, one process has
		 * two nodes.
		 */
		static final Reply TWICE = refusing("it is the same process");

		static Reply of(long number) {
			return new Reply(null, false, number, null);
		}

		static Reply of(Digests digests) {
			return new Reply(null, false, 0, digests);
		}

		static Reply refusing(String reason) {
			return new Reply(reason, false, 0, null);
		}

	}

}
