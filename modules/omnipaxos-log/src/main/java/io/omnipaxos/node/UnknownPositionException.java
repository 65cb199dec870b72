package io.omnipaxos.node;

/**
 * A {@linkplain ReplicatedLog#watch(String, Watcher) watch} has ended before its first
 * entry, because the log can't show that it has the history of the position. The log may
 * have been restored from an older backup, may have started empty, or may be another one.
 * Discard what was derived from it, and watch it from its start.
 */
public class UnknownPositionException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public UnknownPositionException(String message) {
		super(message);
	}

}
