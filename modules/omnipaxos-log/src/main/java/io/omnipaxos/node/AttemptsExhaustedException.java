package io.omnipaxos.node;

/**
 * Thrown by a listener that counts its attempts itself, after the last of them. It
 * receives nothing more until it is {@linkplain ReplicatedLog#resume resumed}, although
 * it is otherwise {@linkplain FollowOptions#retrying() retried}.
 */
public class AttemptsExhaustedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public AttemptsExhaustedException(Throwable cause) {
		super(cause);
	}

}
