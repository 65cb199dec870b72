package io.omnipaxos.work.internal.run;

/** A method waits for something that its test has not given to the {@code TestSteps}. */
public final class MissingValue extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	public MissingValue(String message) {
		super(message);
	}

}
