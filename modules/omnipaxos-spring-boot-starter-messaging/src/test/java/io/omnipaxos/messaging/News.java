package io.omnipaxos.messaging;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

/** An application that collects its events. */
@EnableAutoConfiguration
class News {

	final List<Headline> received = new CopyOnWriteArrayList<>();

	/** As a listener that writes to a browser that has gone. */
	volatile boolean failing;

	@Order(0)
	@EventListener
	void receive(Headline headline) {
		if (this.failing || headline.number() < 0) {
			throw new IllegalStateException("Refused: " + headline);
		}
		this.received.add(headline);
	}

	@ClusterEvent
	record Headline(String text, long number) {
	}

}
