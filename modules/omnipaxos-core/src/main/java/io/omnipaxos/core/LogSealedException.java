package io.omnipaxos.core;

/**
 * A stop-sign has ended the log's configuration. The entry was not appended; it can be
 * appended again once the nodes run in the next configuration. A caller that was waiting
 * for further entries gets this exception because none will follow.
 */
public class LogSealedException extends AppendRefusedException {

	private static final long serialVersionUID = 1L;

	public LogSealedException(String message) {
		super(message);
	}

}
