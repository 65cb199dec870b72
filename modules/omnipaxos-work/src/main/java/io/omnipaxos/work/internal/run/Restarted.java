package io.omnipaxos.work.internal.run;

/**
 * Leaves a method that restarts with {@code TestSteps}. An error, as methods catch
 * exceptions.
 */
public final class Restarted extends Error {

	private static final long serialVersionUID = 1L;

	public final transient Object argument;

	public Restarted(Object argument) {
		super("The method restarts: call it in untilRestart(...)");
		this.argument = argument;
	}

}
