package io.omnipaxos.benchmarks.store.app;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.benchmarks.store.app.MapStore.Written;
import io.omnipaxos.benchmarks.store.app.Pair.Row;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.Projections;
import io.omnipaxos.spring.event.StartOver;

import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The same store, which answers from a table in H2. */
@RestController
record SqlStore(ReplicatedLog<Row> log, Projections projections, JdbcTemplate jdbc) {

	static final String PROJECTION = "rows";

	@PutMapping("/sql/{key}")
	CompletableFuture<Written> put(@PathVariable String key, @RequestBody long value) {
		return this.log.append(new Row(key, value)).thenApply((at) -> new Written(key, at.index()));
	}

	@GetMapping("/sql/{key}")
	ResponseEntity<Row> get(@PathVariable String key) {
		this.projections.catchUp(PROJECTION);
		List<Row> rows = this.jdbc.query("SELECT amount FROM key_value WHERE name = ?",
				(row, number) -> new Row(key, row.getLong(1)), key);
		return ResponseEntity.of(rows.stream().findFirst());
	}

	@Projection(name = PROJECTION, tables = "key_value")
	static class Table {

		/** Counts the snapshots with rows from which it has started over. */
		final AtomicInteger fills = new AtomicInteger();

		private final JdbcTemplate jdbc;

		Table(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
			jdbc.execute(
					"CREATE TABLE IF NOT EXISTS key_value (name VARCHAR(100) PRIMARY KEY, amount BIGINT NOT NULL)");
		}

		@OnEvents
		void on(Row row) {
			this.jdbc.update("MERGE INTO key_value VALUES (?, ?)", row.key(), row.value());
		}

		@StartOver
		void startOver(Pair.Snapshot snapshot) {
			this.fills.addAndGet(snapshot.values().isEmpty() ? 0 : 1);
			this.jdbc.update("DELETE FROM key_value");
			snapshot.values().forEach((key, value) -> on(new Row(key, value)));
		}

	}

}
