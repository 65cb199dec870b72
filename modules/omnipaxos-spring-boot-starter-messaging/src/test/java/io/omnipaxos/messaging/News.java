package io.omnipaxos.messaging;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionalEventListener;

/** An application that collects its events. */
@EnableAutoConfiguration
@EnableTransactionManagement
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

	@TransactionalEventListener
	Headline announce(Sequel sequel) {
		return new Headline(sequel.text(), 1);
	}

	/** A local event that becomes a headline after the commit. */
	record Sequel(String text) {
	}

	@ClusterEvent
	record Headline(String text, long number) {
	}

}
