package io.omnipaxos.misplaced;

import io.omnipaxos.messaging.ClusterEvent;

import org.springframework.context.ApplicationEvent;

/** Outside the package of the other tests, whose applications would find them. */
public final class MisplacedAnnotations {

	@ClusterEvent
	interface Supertype {

	}

	@ClusterEvent
	static class Classic extends ApplicationEvent {

		Classic(Object source) {
			super(source);
		}

	}

}
