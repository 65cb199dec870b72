package io.omnipaxos.spring.internal.integration;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import org.jspecify.annotations.Nullable;

/** The metadata of Spring Integration, which is the same on every node. */
final class MetadataTable {

	private final Map<String, String> values = new HashMap<>();

	@Nullable String get(String key) {
		return this.values.get(key);
	}

	/** Writes or removes a value, and returns the previous one. */
	record Put(String key, @Nullable String value) implements Command<MetadataTable, Optional<String>> {

		@Override
		public Optional<String> applyTo(MetadataTable table, Applied at) {
			return Optional.ofNullable(
					(this.value != null) ? table.values.put(this.key, this.value) : table.values.remove(this.key));
		}

	}

	/** Writes a value if there is none, and returns the existing one. */
	record PutIfAbsent(String key, String value) implements Command<MetadataTable, Optional<String>> {

		@Override
		public Optional<String> applyTo(MetadataTable table, Applied at) {
			return Optional.ofNullable(table.values.putIfAbsent(this.key, this.value));
		}

	}

	/**
	 * Replaces a value by another, or null, which means none. Returns whether it was
	 * there.
	 */
	record Replace(String key, String before, @Nullable String value) implements Command<MetadataTable, Boolean> {

		@Override
		public Boolean applyTo(MetadataTable table, Applied at) {
			return table.values.replace(this.key, this.before, this.value);
		}

	}

}
