package io.omnipaxos.node;

/**
 * A subscription waits at an entry that this node can't read, usually because a newer
 * version of the application has written it. The request needs a later entry. Send it to
 * another node, or try again when this node is upgraded.
 */
public class EntryUnreadableException extends SubscriptionEndedException {

	private static final long serialVersionUID = 1L;

	public EntryUnreadableException(String message, Throwable cause) {
		super(message, cause);
	}

}
