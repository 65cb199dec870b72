package com.example.chat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.omnipaxos.messaging.ClusterEvent;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

@RestController
class Ticker {

	private final Set<SseEmitter> browsers = ConcurrentHashMap.newKeySet();

	private final ApplicationEventPublisher events;

	Ticker(ApplicationEventPublisher events) {
		this.events = events;
	}

	@GetMapping("/headlines")
	SseEmitter follow() throws IOException {
		SseEmitter browser = new SseEmitter();
		browser.onCompletion(() -> this.browsers.remove(browser));
		this.browsers.add(browser);
		browser.send(SseEmitter.event().comment("connected"));
		return browser;
	}

	@PostMapping("/headlines")
	void publish(@RequestParam String text) {
		this.events.publishEvent(new Headline(text));
	}

	@EventListener
	void show(Headline headline) {
		for (SseEmitter browser : List.copyOf(this.browsers)) {
			try {
				browser.send(headline);
			}
			catch (IOException | IllegalStateException disconnected) {
				this.browsers.remove(browser);
			}
		}
	}

	@ClusterEvent
	record Headline(String text) {
	}

}
