package com.example.votes;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Polls {

	private final Replicated<Votes> votes;

	private final DurableWork work;

	Polls(Replicated<Votes> votes, DurableWork work) {
		this.votes = votes;
		this.work = work;
	}

	@Durable
	String poll(Duration time, Steps steps) {
		steps.sleep("open", time);
		return steps.run("count", String.class, (key) -> this.votes.read(Votes::counts).join().toString());
	}

	@PutMapping("/polls/{id}")
	CompletableFuture<Boolean> open(@PathVariable String id) {
		return this.work.start(id, Polls::poll, Duration.ofSeconds(10));
	}

	@GetMapping("/polls/{id}")
	CompletableFuture<String> result(@PathVariable String id) {
		return this.work.result(id, String.class);
	}

}
