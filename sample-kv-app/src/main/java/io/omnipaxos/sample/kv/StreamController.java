package io.omnipaxos.sample.kv;

import io.omnipaxos.autoconfigure.stream.ChangeStream;
import io.omnipaxos.node.ReplicatedLog;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Streams the changes of the store as server-sent events. */
@RestController
record StreamController(ReplicatedLog<KeyValue> log) {

	@GetMapping("/changes")
	ChangeStream<KeyValue> changes() {
		return ChangeStream.of(this.log);
	}

}
