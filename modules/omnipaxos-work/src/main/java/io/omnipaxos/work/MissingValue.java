package io.omnipaxos.work;

/** A method waits for something that its test has not given to the {@link TestSteps}. */
final class MissingValue extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	MissingValue(String message) {
		super(message);
	}

}
