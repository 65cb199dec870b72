package io.omnipaxos.spring.event;

import java.util.function.Supplier;

import io.omnipaxos.node.Subscription;

/**
 * A projection between the start and the stop of its application. A rebuild replaces its
 * subscription, so that it takes the same way as after a start. Thread-safe.
 */
final class RunningProjection {

	private final Supplier<ConsistentReads> subscriber;

	private volatile ConsistentReads reads;

	private volatile boolean stopped;

	RunningProjection(Supplier<ConsistentReads> subscriber) {
		this.subscriber = subscriber;
		this.reads = subscriber.get();
	}

	ConsistentReads reads() {
		return this.reads;
	}

	Source source() {
		return this.reads.source();
	}

	Subscription subscription() {
		return this.reads.subscription();
	}

	/** Subscribes again, after an action during which no event is processed. */
	synchronized void restart(Runnable between) {
		if (this.stopped) {
			throw new IllegalStateException("This node stops");
		}
		source().projector().progress().stop();
		subscription().close();
		between.run();
		this.reads = this.subscriber.get();
	}

	/** Lets the current batch end soon. The subscription is to be closed next. */
	synchronized void stop() {
		this.stopped = true;
		source().projector().progress().stop();
	}

	boolean isStopped() {
		return this.stopped;
	}

}
