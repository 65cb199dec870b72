package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.omnipaxos.node.Appended;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/**
 * A store like that of the README, which also deletes and lists keys, and has faster
 * reads. Writes go to the log, and every node applies the decided entries to its own
 * values. No request occupies a thread while it waits for the cluster.
 */
@RestController
class Store {

	private static final int MAX_PAGE = 1000;

	private final KeyValues values = new KeyValues();

	private final ReplicatedLog<KeyValue> log;

	private final Subscription applied;

	private final JsonBody json;

	private final KeyValueProperties properties;

	Store(ReplicatedLog<KeyValue> log, JsonBody json, KeyValueProperties properties) {
		this.log = log;
		this.applied = log.follow(0, this.values::apply);
		this.json = json;
		this.properties = properties;
	}

	@PutMapping("/kv/{key}")
	CompletableFuture<Written> put(@PathVariable String key, InputStream body) throws IOException {
		Object value = this.json.read(body, Object.class, "a JSON string or number; DELETE removes a key");
		return write(JsonBody.valid(() -> new KeyValue(key, value)));
	}

	@DeleteMapping("/kv/{key}")
	CompletableFuture<Written> delete(@PathVariable String key) {
		return write(KeyValue.deleted(key));
	}

	@GetMapping("/kv/{key}")
	CompletableFuture<KeyValue> get(@PathVariable String key,
			@RequestParam(defaultValue = "linearizable") String consistency,
			@RequestParam(name = "min-index", required = false) @Nullable Long minIndex) {
		return read(consistency, minIndex, () -> this.values.get(key)).thenApply((found) -> found.orElseThrow(
				() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no key '%s'".formatted(key))));
	}

	@GetMapping("/kv")
	CompletableFuture<KeyValues.Page> page(@RequestParam(required = false) @Nullable String after,
			@RequestParam(defaultValue = "100") int limit,
			@RequestParam(defaultValue = "linearizable") String consistency,
			@RequestParam(name = "min-index", required = false) @Nullable Long minIndex) {
		if (limit < 1 || limit > MAX_PAGE) {
			throw JsonBody.badRequest("limit must be 1 to %s".formatted(MAX_PAGE));
		}
		return read(consistency, minIndex, () -> this.values.page(after, limit));
	}

	private CompletableFuture<Written> write(KeyValue entry) {
		try {
			return this.properties.inTime(this.log.append(entry).thenCompose(this::whenApplied))
				.thenApply((at) -> new Written(entry.key(), at.isIndexKnown() ? at.index() : null));
		}
		catch (IllegalArgumentException ex) {
			// These entries can only be refused because of their size.
			throw ProblemAdvice.tooLarge(ex);
		}
	}

	/**
	 * Lets a local read on this node see the write. A decided write is final, even if
	 * this node stops before it has applied it, or can't apply it.
	 */
	private CompletableFuture<Appended> whenApplied(Appended appended) {
		long position = appended.isIndexKnown() ? appended.index() + 1 : this.log.indexes().decided();
		return this.applied.reached(position).handle((reached, ended) -> appended);
	}

	/**
	 * A linearizable read sees every write that any node has confirmed. A local one sees
	 * what this node has applied, and never waits.
	 */
	private <R> CompletableFuture<R> read(String consistency, @Nullable Long minIndex, Supplier<R> query) {
		if (minIndex != null) {
			return reached(minIndex).thenApply((position) -> query.get());
		}
		return switch (consistency) {
			case "linearizable" -> this.properties.inTime(this.applied.read(query));
			case "local" -> CompletableFuture.completedFuture(query.get());
			default -> throw JsonBody.badRequest("consistency must be 'linearizable' or 'local'");
		};
	}

	/** Waits until this node has applied the write at an index. */
	private CompletableFuture<Long> reached(long index) {
		if (index < 0 || index == Long.MAX_VALUE) {
			throw JsonBody.badRequest("min-index must be an index that a write returned");
		}
		return this.properties.inTime(this.applied.reached(index + 1))
			.exceptionallyCompose((failure) -> CompletableFuture
				.failedFuture((failure instanceof TimeoutException) ? notReached(index) : failure));
	}

	private TimeoutException notReached(long index) {
		return new TimeoutException(("This node has applied the log up to index %s, and not %s: it is behind, or no"
				+ " write was answered with that index")
			.formatted(this.applied.position() - 1, index));
	}

	/**
	 * Answer to a write.
	 *
	 * @param key key that was written
	 * @param index where the write stands in the log, or {@code null} when this node took
	 * a snapshot from another node that covers it
	 */
	record Written(String key, @Nullable Long index) {
	}

}
