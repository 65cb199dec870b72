package io.omnipaxos.core;

/**
 * Too many requests are pending. The entry was not appended; a later attempt may succeed.
 */
public class OverloadedException extends AppendRefusedException {

	private static final long serialVersionUID = 1L;

	public OverloadedException(String message) {
		super(message);
	}

}
