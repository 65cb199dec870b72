package io.omnipaxos.sample.kv;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.ReplicatedLog;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** The log of this node: the reads and the snapshot of the tutorial. */
@RestController
@RequestMapping("/log")
class LogController {

	private static final int MAX_PAGE = 1000;

	/** Entries may be large, and there may be many clients. */
	private static final long MAX_PAGE_BYTES = 1 << 20;

	private final ReplicatedLog<KeyValue> log;

	private final KeyValueProperties properties;

	LogController(ReplicatedLog<KeyValue> log, KeyValueProperties properties) {
		this.log = log;
		this.properties = properties;
	}

	/**
	 * Returns the entries from an index on, including undecided ones: up to a megabyte,
	 * or one entry.
	 */
	@GetMapping
	List<LogLine> read(@RequestParam(defaultValue = "0") long from, @RequestParam(defaultValue = "100") int limit) {
		long end = this.log.indexes().accepted();
		if (from < 0 || limit < 1 || limit > MAX_PAGE) {
			throw new ResponseStatusException(HttpStatus.BAD_REQUEST,
					"from must not be negative, and limit must be 1 to %s".formatted(MAX_PAGE));
		}
		if (from >= end) {
			return List.of();
		}
		return this.log.read(from, Math.min(end, from + limit), MAX_PAGE_BYTES)
			.map((entries) -> entries.stream().map(LogLine::of).toList())
			.orElse(List.of());
	}

	/**
	 * Replaces the decided entries by a snapshot, on every node. If it takes longer than
	 * {@code kv.timeout}, it may still complete later.
	 */
	@PostMapping("/snapshot")
	CompletableFuture<LogIndexes> snapshot() {
		return this.properties.inTime(this.log.snapshot(false).thenApply((done) -> this.log.indexes()));
	}

	/**
	 * If the replica stops during a snapshot, it may have completed, or complete later.
	 */
	@ExceptionHandler
	ResponseEntity<ProblemDetail> stopped(ReplicaStoppedException ex, HttpMethod method) {
		return ProblemAdvice.unknown("stopped", 10, ex.getMessage(), method);
	}

	/**
	 * One element of the log.
	 *
	 * @param index its index; for a snapshot or trimmed entries, the first index after
	 * them
	 * @param kind {@code decided}, {@code undecided}, {@code trimmed},
	 * {@code snapshotted} or {@code stopsign}
	 * @param entry entry, if it is one
	 */
	record LogLine(long index, String kind, @Nullable KeyValue entry) {

		static LogLine of(LogEntry<KeyValue> element) {
			String kind = element.getClass().getSimpleName().toLowerCase(Locale.ROOT);
			return switch (element) {
				case LogEntry.Decided<KeyValue> decided -> new LogLine(decided.index(), kind, decided.value());
				case LogEntry.Undecided<KeyValue> undecided -> new LogLine(undecided.index(), kind, undecided.value());
				case LogEntry.Snapshotted<KeyValue> snapshotted -> new LogLine(snapshotted.index(), kind, null);
				case LogEntry.Trimmed<KeyValue> trimmed -> new LogLine(trimmed.index(), kind, null);
				case LogEntry.StopSign<KeyValue> stopSign -> new LogLine(stopSign.index(), kind, null);
			};
		}

	}

}
