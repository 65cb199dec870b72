package io.omnipaxos.sample.kv.order;

/** What became of an {@link Order} that was not undone. */
public enum Outcome {

	SENT, SOLD_OUT

}
