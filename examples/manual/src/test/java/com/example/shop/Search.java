package com.example.shop;

import java.time.Duration;
import java.util.Optional;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

@Service
class Search {

	private final Backend backend;

	Search(Backend backend) {
		this.backend = backend;
	}

	@Durable(name = "search.index")
	void index(String document, Steps steps) {
		String latest = steps.next("edit", String.class);
		for (int edits = 1; edits < 100; edits++) {
			Optional<String> later = steps.next("edit", String.class, Duration.ofMinutes(5));
			if (later.isEmpty()) {
				break;
			}
			latest = later.get();
		}
		String text = latest;
		steps.run("index", (key) -> this.backend.index(document, text));
		steps.restart(document);
	}

}
