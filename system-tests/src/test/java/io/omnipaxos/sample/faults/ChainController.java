package io.omnipaxos.sample.faults;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.work.DurableWork;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Starts workflows of {@link Chains}, and returns their results. */
@RestController
@RequestMapping("/chains/{id}")
class ChainController {

	private final DurableWork work;

	ChainController(DurableWork work) {
		this.work = work;
	}

	@PostMapping
	CompletableFuture<Boolean> start(@PathVariable String id) {
		return this.work.start(id, Chains::forge, id);
	}

	@GetMapping
	CompletableFuture<Map<String, String>> result(@PathVariable String id) {
		return this.work.result(id, String.class).thenApply((chain) -> Map.of("chain", chain));
	}

}
