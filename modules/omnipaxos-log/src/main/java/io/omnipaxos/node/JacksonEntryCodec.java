package io.omnipaxos.node;

import java.util.List;

import io.omnipaxos.objects.internal.json.Flaw;
import io.omnipaxos.objects.internal.json.JsonCodec;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes entries as JSON, which people can read. Thread-safe.
 * <p>
 * Before an entry is stored, the codec ensures that it can be read back unchanged.
 * Components that were added to or removed from a type do not prevent older entries from
 * being read.
 * <p>
 * The nesting is limited to 100 levels, and entries can't name classes: subtypes need
 * logical names. Jackson's modules on the class path are used, for example that for
 * Kotlin.
 * <p>
 * All nodes read entries as long as the log exists, so the settings of an application's
 * own mapper must not change while a log is in use.
 *
 * @param <T> type of the entries
 */
public final class JacksonEntryCodec<T> implements EntryCodec<T> {

	private final JsonCodec<T> json;

	private JacksonEntryCodec(JsonCodec<T> json) {
		this.json = json;
	}

	/** Returns a codec for a class. */
	public static <T> JacksonEntryCodec<T> of(Class<T> type) {
		return new JacksonEntryCodec<>(JsonCodec.of(type));
	}

	/** Returns a codec for a generic type. */
	public static <T> JacksonEntryCodec<T> of(TypeReference<T> type) {
		return new JacksonEntryCodec<>(JsonCodec.of(type.getType()));
	}

	/**
	 * Returns a codec that uses the application's mapper, whose limits and typing are the
	 * application's responsibility.
	 */
	public static <T> JacksonEntryCodec<T> of(Class<T> type, JsonMapper mapper) {
		return new JacksonEntryCodec<>(JsonCodec.of(type, mapper));
	}

	/** Returns a codec for a generic type that uses the application's mapper. */
	public static <T> JacksonEntryCodec<T> of(TypeReference<T> type, JsonMapper mapper) {
		return new JacksonEntryCodec<>(JsonCodec.of(type.getType(), mapper));
	}

	@Override
	public byte[] encode(T entry) {
		if (entry == null) {
			throw new IllegalArgumentException("An entry must not be null");
		}
		return this.json.encode(entry);
	}

	@Override
	public T decode(byte[] bytes) {
		return this.json.decode(bytes);
	}

	@Override
	public List<String> losses() {
		return this.json.flaws().stream().map(Flaw::toString).toList();
	}

}
