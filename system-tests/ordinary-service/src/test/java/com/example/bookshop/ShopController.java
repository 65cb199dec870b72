package com.example.bookshop;

import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.spring.event.Projections;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
record ShopController(ReplicatedLog<Request> log, Projections projections, Outcomes outcomes) {

	@PostMapping("/customers")
	boolean register(@RequestParam UUID id, @RequestParam String email) {
		return submit(new Request.Register(id, checked(email), Instant.now()));
	}

	@PostMapping("/stock/{item}")
	boolean changeStock(@RequestParam UUID id, @PathVariable String item, @RequestParam int amount) {
		return submit(new Request.ChangeStock(id, checked(item), amount));
	}

	private boolean submit(Request request) {
		this.log.append(request).orTimeout(5, TimeUnit.SECONDS).join();
		this.projections.catchUp("shop");
		return this.outcomes.findById(request.id()).orElseThrow().accepted;
	}

	private static String checked(String text) {
		if (text.length() > 100) {
			throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "A text has at most 100 characters");
		}
		return text;
	}

}
