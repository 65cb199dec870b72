package io.omnipaxos.http.internal.recognising;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The answer of a node that would accept a stream, about itself and the sender.
 *
 * @param configurationId configuration of the node, or zero if the server does not report
 * it
 * @param learner whether the node has no vote, so that it may have any storage
 * @param replaced whether the sender had another storage before, so that it is only
 * accepted as a learner
 * @param oldest lowest configuration id of the node's logs
 */
public record Reception(int configurationId, boolean learner, boolean replaced, int oldest) {

	private static final String CONFIGURATION = "OmniPaxos-Configuration";

	private static final String REPLACED = "OmniPaxos-Replaced";

	/** Headers of the answer. */
	public static final List<String> HEADERS = List.of(CONFIGURATION, Introduction.ROLE, REPLACED, Introduction.OLDEST);

	/** Returns the headers of the answer. */
	public Map<String, String> headers() {
		Map<String, String> headers = new HashMap<>();
		headers.put(CONFIGURATION, Integer.toString(this.configurationId));
		headers.put(Introduction.ROLE, Introduction.role(this.learner));
		headers.put(REPLACED, Boolean.toString(this.replaced));
		if (this.oldest < this.configurationId) {
			headers.put(Introduction.OLDEST, Integer.toString(this.oldest));
		}
		return headers;
	}

	/**
	 * Reads the headers of an answer.
	 * @param headers returns the value of a header, or an empty text
	 */
	public static Reception read(Function<String, String> headers) {
		int configurationId = Introduction.configuration(headers.apply(CONFIGURATION));
		int oldest = Introduction.configuration(headers.apply(Introduction.OLDEST));
		return new Reception(configurationId, headers.apply(Introduction.ROLE).equals(Introduction.LEARNER),
				headers.apply(REPLACED).equals(Boolean.toString(true)),
				(oldest > 0) ? Math.min(oldest, configurationId) : configurationId);
	}

	/** Returns the values that the nonce of the receiver covers. */
	public List<String> said() {
		List<String> said = new ArrayList<>(List.of(Integer.toString(this.configurationId),
				Introduction.role(this.learner), Boolean.toString(this.replaced)));
		if (this.oldest < this.configurationId) {
			said.add(Integer.toString(this.oldest));
		}
		return said;
	}

}
