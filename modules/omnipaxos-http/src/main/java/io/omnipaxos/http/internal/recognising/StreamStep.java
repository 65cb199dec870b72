package io.omnipaxos.http.internal.recognising;

import java.util.List;

/**
 * What a sender does after the answer to its question, which it has to prove.
 *
 * @param name unique name of the step
 * @param details further values that the proof covers
 */
public record StreamStep(String name, List<String> details) {

	/** Opens a stream. */
	public static final StreamStep STREAM = new StreamStep("stream", List.of());

	/** Tests whether a stream would arrive. */
	public static final StreamStep TRIAL = new StreamStep("trial", List.of());

}
