package io.omnipaxos.benchmarks.store.app;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.benchmarks.store.app.Pair.KeyValue;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The controller of the README, as the page on compaction leaves it. */
@RestController
class MapStore {

	private final Map<String, KeyValue> latest = new HashMap<>();

	private final ReplicatedLog<KeyValue> log;

	private final Subscription applied;

	MapStore(ReplicatedLog<KeyValue> log) {
		this.log = log;
		this.applied = log.follow(0, this::apply, FollowOptions.DEFAULT.keepingHistory());
	}

	@PutMapping("/kv/{key}")
	CompletableFuture<Written> put(@PathVariable String key, @RequestBody long value) {
		return this.log.append(new KeyValue(key, value)).thenApply((at) -> new Written(key, at.index()));
	}

	/** The same request without a log shows what Tomcat and Spring MVC take. */
	@PutMapping("/floor/{key}")
	CompletableFuture<Written> putNowhere(@PathVariable String key, @RequestBody long value) {
		return CompletableFuture.completedFuture(new Written(key, value));
	}

	@GetMapping("/kv/{key}")
	CompletableFuture<ResponseEntity<KeyValue>> get(@PathVariable String key) {
		return this.applied.read(() -> ResponseEntity.ofNullable(this.latest.get(key)));
	}

	private void apply(LogEntry<KeyValue> entry) {
		if (entry instanceof LogEntry.Decided<KeyValue> decided) {
			this.latest.put(decided.value().key(), decided.value());
		}
		else if (entry instanceof LogEntry.Snapshotted<KeyValue> snapshotted) {
			Pair.Snapshot snapshot = snapshotted.snapshotAs(Pair.Snapshot.class);
			snapshot.values().forEach((key, value) -> this.latest.put(key, new KeyValue(key, value)));
		}
		else if (entry instanceof LogEntry.Trimmed) {
			throw new IllegalStateException("Entries are missing: " + entry);
		}
	}

	record Written(String key, long index) {
	}

}
