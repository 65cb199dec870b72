package io.omnipaxos.work;

/**
 * What a step without a result does.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface StepAction {

	/**
	 * Runs the step.
	 * @param key as for {@link StepCall#run}
	 */
	void run(String key) throws Exception;

}
