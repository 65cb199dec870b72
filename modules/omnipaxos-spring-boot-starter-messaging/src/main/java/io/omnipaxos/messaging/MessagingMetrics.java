package io.omnipaxos.messaging;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/** Counts the messages that were dropped. */
record MessagingMetrics(Broadcast broadcast) implements MeterBinder {

	@Override
	public void bindTo(MeterRegistry registry) {
		FunctionCounter.builder("omnipaxos.messaging.dropped", this.broadcast, Broadcast::dropped)
			.description("Messages between instances that this one has not sent or not delivered")
			.register(registry);
	}

}
