package io.omnipaxos.benchmarks.store.app;

import java.time.Duration;
import java.util.stream.IntStream;

import io.omnipaxos.benchmarks.store.Calls;
import io.omnipaxos.benchmarks.store.Keys;
import io.omnipaxos.benchmarks.store.app.Pair.KeyValue;
import io.omnipaxos.benchmarks.store.app.Pair.Row;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.spring.event.Projections;
import org.HdrHistogram.Histogram;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Writes much at once, within the process of a node. */
@RestController
record Bulk(ReplicatedLog<KeyValue> map, ReplicatedLog<Row> rows, Projections projections, SqlStore.Table table) {

	/** As on the page about imports. */
	private static final int PORTION = 1_000;

	/** Large entries replace each other, so that the snapshot stays small. */
	private static final int LARGE_KEYS = 16;

	@GetMapping("/import/{keys}/{waiting}")
	Calls importRows(@PathVariable int keys, @PathVariable boolean waiting) {
		Histogram nanos = new Histogram(2);
		for (int from = 0; from < keys; from += PORTION) {
			IntStream portion = IntStream.range(from, Math.min(keys, from + PORTION));
			long began = System.nanoTime();
			this.rows.appendAll(portion.mapToObj((key) -> new Row(Keys.of(key), 42)).toList()).join();
			nanos.recordValue(System.nanoTime() - began);
			if (waiting) {
				this.projections.catchUp(SqlStore.PROJECTION, Duration.ofMinutes(1));
			}
		}
		return Calls.of(nanos, 0);
	}

	@GetMapping("/megabytes/{entries}")
	Calls appendMegabytes(@PathVariable int entries) {
		Histogram nanos = new Histogram(2);
		String megabyte = "k".repeat(1_000_000);
		for (int entry = 0; entry < entries; entry++) {
			long began = System.nanoTime();
			this.map.append(new KeyValue(megabyte + entry % LARGE_KEYS, entry)).join();
			nanos.recordValue(System.nanoTime() - began);
		}
		return Calls.of(nanos, 0);
	}

	@GetMapping("/fills")
	int fills() {
		return this.table.fills.get();
	}

}
