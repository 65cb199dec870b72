package io.omnipaxos.work;

/**
 * Leaves a method that restarts with {@link TestSteps}. An error, as methods catch
 * exceptions.
 */
final class Restarted extends Error {

	private static final long serialVersionUID = 1L;

	final transient Object argument;

	Restarted(Object argument) {
		super("The method restarts: call it in untilRestart(...)");
		this.argument = argument;
	}

}
