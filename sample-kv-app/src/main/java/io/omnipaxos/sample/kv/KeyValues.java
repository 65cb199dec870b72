package io.omnipaxos.sample.kv;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

import io.omnipaxos.core.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * The values at some index of the log. Applies decided entries in their order. Other
 * threads may read meanwhile, and then see the values between two entries.
 */
class KeyValues {

	private final NavigableMap<String, Object> values = new TreeMap<>();

	/**
	 * Applies the next entry of the log.
	 * @throws IllegalStateException if entries were trimmed that are needed for the
	 * values
	 */
	synchronized void apply(LogEntry<KeyValue> entry) {
		if (entry instanceof LogEntry.Decided<KeyValue> decided) {
			set(decided.value().key(), decided.value().value());
		}
		else if (entry instanceof LogEntry.Snapshotted<KeyValue> snapshotted) {
			// The snapshot contains every key that was written.
			snapshotted.snapshotAs(KeyValueSnapshot.class).values().forEach(this::set);
		}
		else if (entry instanceof LogEntry.Trimmed<KeyValue> trimmed) {
			throw new IllegalStateException("Entries below %s were trimmed".formatted(trimmed.index()));
		}
	}

	private void set(String key, @Nullable Object value) {
		if (value != null) {
			this.values.put(key, value);
		}
		else {
			this.values.remove(key);
		}
	}

	synchronized Optional<KeyValue> get(String key) {
		return Optional.ofNullable(this.values.get(key)).map((value) -> new KeyValue(key, value));
	}

	/**
	 * Returns the values in the order of their keys.
	 * @param after key before the first one, or {@code null} to start at the beginning
	 * @param limit maximum number, at least one
	 */
	synchronized Page page(@Nullable String after, int limit) {
		NavigableMap<String, Object> rest = (after != null) ? this.values.tailMap(after, false) : this.values;
		List<KeyValue> entries = rest.entrySet()
			.stream()
			.limit(limit + 1L)
			.map((entry) -> new KeyValue(entry.getKey(), entry.getValue()))
			.toList();
		if (entries.size() <= limit) {
			return new Page(entries, null);
		}
		return new Page(entries.subList(0, limit), entries.get(limit - 1).key());
	}

	/**
	 * A part of the values.
	 *
	 * @param entries values, in the order of their keys
	 * @param next key before the next page, or {@code null} on the last one
	 */
	record Page(List<KeyValue> entries, @Nullable String next) {
	}

}
