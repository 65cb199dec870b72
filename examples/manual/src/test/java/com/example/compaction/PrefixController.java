package com.example.compaction;

import io.omnipaxos.autoconfigure.stream.ChangeStream;
import io.omnipaxos.node.ReplicatedLog;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
record PrefixController(ReplicatedLog<KeyValue> log) {

	@GetMapping("/changes/{prefix}")
	ChangeStream<KeyValue> changes(@PathVariable String prefix) {
		return ChangeStream.of(this.log)
			.filter((entry) -> entry.key().startsWith(prefix))
			.mapSnapshot(KeyValueSnapshot.class, (snapshot) -> {
				snapshot.values().keySet().removeIf((key) -> !key.startsWith(prefix));
				return snapshot;
			});
	}

}
