package io.omnipaxos.node.state;

/**
 * A command was applied, but its result is not known on this node.
 * <ul>
 * <li>A result has at most 8,388,608 characters. If the results of all requests with an
 * id have more in total, the oldest long ones are dropped.</li>
 * <li>For commands without an id, the state keeps the latest 1,024 results of each node,
 * if they have at most 4,096 characters. A node only needs them if it was behind and
 * received a snapshot. A command with an id can then be submitted again.</li>
 * <li>Some results can't be stored.</li>
 * </ul>
 */
public class AnswerUnknownException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/** Creates an exception. */
	public AnswerUnknownException(String message) {
		super(message);
	}

}
