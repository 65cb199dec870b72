package com.example.totals;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.ReplicatedLog;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** The part of the tutorial's store that the page on SQL changes. */
@RestController
record Store(ReplicatedLog<KeyValue> log) {

	@PutMapping("/kv/{key}")
	CompletableFuture<Written> put(@PathVariable String key, @RequestBody long value) {
		if (key.length() > 100) {
			throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "A key has at most 100 characters");
		}
		return this.log.append(new KeyValue(key, value)).thenApply((at) -> new Written(key, at.index()));
	}

	record Written(String key, long index) {
	}

}
