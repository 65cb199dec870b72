package io.omnipaxos.core.message;

import io.omnipaxos.core.model.Ballot;

/**
 * Read barriers: the decided index that a linearizable read has to wait for.
 */
public sealed interface ReadMessage extends Message {

	/**
	 * Asks the leader for a barrier.
	 *
	 * @param session session of the sender, so that it can ignore answers to a previous
	 * one
	 * @param id number of the barrier; the answer also covers all lower ones
	 */
	record BarrierRequest(long session, long id) implements ReadMessage {

		@Override
		public void describe(Fields to) {
			to.mark("session", this.session).mark("id", this.id);
		}

	}

	/**
	 * Asks the leader for a barrier, and confirms that the sender votes and still obeyed
	 * {@code ballot} after the barrier was requested. On the wire, it is a
	 * {@link BarrierRequest} with one more field, which earlier releases ignore.
	 *
	 * @param ballot ballot that the sender has promised
	 * @param request barrier that is asked for
	 */
	record FollowerBarrierRequest(Ballot ballot, BarrierRequest request) implements ReadMessage {

		@Override
		public void describe(Fields to) {
			this.request.describe(to.ballot("ballot", this.ballot));
		}

	}

	/**
	 * Answers all barriers of the session up to {@code id}.
	 *
	 * @param session session of the request
	 * @param id number of the highest barrier that is answered
	 * @param index index above all appends that had completed before the barrier was
	 * requested
	 */
	record BarrierAnswer(long session, long id, long index) implements ReadMessage {

		public BarrierAnswer {
			Checks.index(index);
		}

		@Override
		public void describe(Fields to) {
			to.mark("session", this.session).mark("id", this.id).number("index", this.index);
		}

	}

	/**
	 * Asks whether the receiver still obeys {@code ballot}. {@code round} is a counter.
	 */
	record ReadProbe(Ballot ballot, long round) implements ReadMessage {

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot).mark("round", this.round);
		}

	}

	/**
	 * Confirms that the sender still obeyed {@code ballot} when it received the probe.
	 */
	record ReadAck(Ballot ballot, long round) implements ReadMessage {

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot).mark("round", this.round);
		}

	}

}
