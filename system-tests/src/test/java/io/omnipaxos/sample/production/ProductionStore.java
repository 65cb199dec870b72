package io.omnipaxos.sample.production;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.ReplicatedEntry;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.Projections;
import io.omnipaxos.spring.event.StartOver;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The store of the README, as the pages on compaction and on SQL extend it. */
@SpringBootApplication
@RestController
public class ProductionStore {

	private final Map<String, KeyValue> latest = new HashMap<>();

	private final ReplicatedLog<KeyValue> log;

	private final Subscription applied;

	ProductionStore(ReplicatedLog<KeyValue> log) {
		this.log = log;
		this.applied = log.follow(0, this::apply, FollowOptions.DEFAULT.keepingHistory());
	}

	public static void main(String[] args) {
		SpringApplication.run(ProductionStore.class, args);
	}

	@PutMapping("/kv/{key}")
	CompletableFuture<Written> put(@PathVariable String key, @RequestBody String value) {
		return this.log.append(new KeyValue(key, Long.parseLong(value)))
			.thenApply((at) -> new Written(key, at.index()));
	}

	@GetMapping("/kv/{key}")
	CompletableFuture<ResponseEntity<KeyValue>> get(@PathVariable String key) {
		return this.applied.read(() -> ResponseEntity.ofNullable(this.latest.get(key)));
	}

	@GetMapping("/values")
	CompletableFuture<Map<String, Long>> values() {
		return this.applied.read(() -> new Latest().create(List.copyOf(this.latest.values())).values());
	}

	/** Takes more heap than there is, as a careless query does. */
	@PostMapping("/spike")
	int spike() {
		return Stream.generate(() -> new byte[1 << 16]).toList().size();
	}

	private void apply(LogEntry<KeyValue> entry) {
		if (entry instanceof LogEntry.Decided<KeyValue> decided) {
			this.latest.put(decided.value().key(), decided.value());
		}
		else if (entry instanceof LogEntry.Snapshotted<KeyValue> snapshotted) {
			snapshotted.snapshotAs(Values.class)
				.values()
				.forEach((key, value) -> this.latest.put(key, new KeyValue(key, value)));
		}
		else if (entry instanceof LogEntry.Trimmed) {
			throw new IllegalStateException("Entries are missing: " + entry);
		}
	}

	@ReplicatedEntry(snapshotter = Latest.class)
	public record KeyValue(String key, long value) {
	}

	public record Values(Map<String, Long> values) {
	}

	record Written(String key, long index) {
	}

	public static class Latest implements Snapshotter<KeyValue, Values> {

		@Override
		public Values create(List<KeyValue> entries) {
			return new Values(entries.stream()
				.collect(Collectors.toMap(KeyValue::key, KeyValue::value, (earlier, later) -> later)));
		}

		@Override
		public Values merge(Values base, Values delta) {
			base.values().putAll(delta.values());
			return base;
		}

	}

	@Projection(name = "key-values", tables = "key_value")
	static class Table {

		private final JdbcTemplate jdbc;

		Table(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
			jdbc.execute(
					"CREATE TABLE IF NOT EXISTS key_value (name VARCHAR(100) PRIMARY KEY, amount BIGINT NOT NULL)");
		}

		@OnEvents
		void on(KeyValue entry) {
			this.jdbc.update("MERGE INTO key_value VALUES (?, ?)", entry.key(), entry.value());
		}

		@StartOver
		void startOver(Values snapshot) {
			this.jdbc.update("DELETE FROM key_value");
			snapshot.values().forEach((key, value) -> on(new KeyValue(key, value)));
		}

	}

	@RestController
	record Rows(Projections projections, JdbcTemplate jdbc) {

		/** In a large database, old pages are not in the cache. */
		@PostMapping("/evict")
		void evict() {
			this.jdbc.execute("SET CACHE_SIZE 16384");
		}

		@GetMapping("/rows")
		Map<String, Long> rows() {
			this.projections.catchUp("key-values");
			return this.jdbc
				.query("SELECT * FROM key_value", (row, number) -> Map.entry(row.getString(1), row.getLong(2)))
				.stream()
				.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		}

	}

}
