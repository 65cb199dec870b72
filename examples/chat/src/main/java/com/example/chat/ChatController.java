package com.example.chat;

import java.security.Principal;
import java.time.Duration;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.annotation.SubscribeMapping;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class ChatController {

	private static final int MAX_LENGTH = 500;

	private final BucketConfiguration five;

	private final Topics topics;

	private final ProxyManager<String> buckets;

	private final SimpMessagingTemplate browsers;

	private final Environment environment;

	ChatController(Topics topics, ProxyManager<String> buckets, SimpMessagingTemplate browsers,
			Environment environment, @Value("${chat.period:1m}") Duration period) {
		this.five = BucketConfiguration.builder()
			.addLimit((limit) -> limit.capacity(5).refillIntervally(5, period))
			.build();
		this.topics = topics;
		this.buckets = buckets;
		this.browsers = browsers;
		this.environment = environment;
	}

	@GetMapping("/room")
	View room(Principal user, CsrfToken csrf, HttpServletRequest request) {
		return new View(user.getName(), this.topics.current(), csrf.getToken(), request.getLocalPort());
	}

	/** The answer shows a browser that its earlier subscription is in place. */
	@SubscribeMapping("/instance")
	String instance() {
		return this.environment.getRequiredProperty("local.server.port");
	}

	@PostMapping("/topic")
	void changeTopic(Principal user, @RequestParam String text) {
		admit(user, text);
		this.topics.change(text);
		this.browsers.convertAndSend("/topic/chat", user.getName() + " has changed the topic");
	}

	@PostMapping("/messages")
	void say(Principal user, @RequestParam String text) {
		admit(user, text);
		this.browsers.convertAndSend("/topic/chat", user.getName() + ": " + text);
	}

	private void admit(Principal user, String text) {
		if (text.isBlank() || text.length() > MAX_LENGTH) {
			throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "Write 1 to " + MAX_LENGTH + " characters");
		}
		if (!this.buckets.getProxy(user.getName(), () -> this.five).tryConsume(1)) {
			throw new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS, "You write too fast");
		}
	}

	record View(String user, String topic, String csrf, int instance) {
	}

}
