package com.example.visits;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.ReplicatedLog;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Visits {

	private final ReplicatedLog<Visit> log;

	Visits(ReplicatedLog<Visit> log) {
		this.log = log;
	}

	@PostMapping("/visits/{page}")
	CompletableFuture<Appended> add(@PathVariable String page) {
		return this.log.append(new Visit(page));
	}

	@GetMapping("/visits")
	List<LogEntry<Visit>> recent() {
		return this.log.readDecidedSuffix(0).orElseThrow();
	}

}
