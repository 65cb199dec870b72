package io.omnipaxos.node.internal.follow;

/** What the failure of a listener means for the health of its node, the gravest first. */
enum Standing {

	/** The node may answer from what the listener builds, and is then down without it. */
	STATE,

	/** The listener runs as long as the application, so operators have to know. */
	SERVICE,

	/** Like a service, unless its failure shows that it has written to a client. */
	TASK,

	/** The listener was added for a client, so its failure is only logged. */
	GUEST

}
