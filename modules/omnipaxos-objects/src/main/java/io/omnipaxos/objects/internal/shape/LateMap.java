package io.omnipaxos.objects.internal.shape;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * An immutable map that is filled after it was created, as its entries may refer to it.
 */
final class LateMap extends AbstractMap<@Nullable Object, @Nullable Object> {

	private final Map<@Nullable Object, @Nullable Object> held;

	/** Whether it refuses null like {@link Map#of()}. */
	private final boolean refusesNull;

	LateMap(Map<@Nullable Object, @Nullable Object> held, boolean refusesNull) {
		this.held = Collections.unmodifiableMap(held);
		this.refusesNull = refusesNull;
	}

	boolean refusesNull() {
		return this.refusesNull;
	}

	@Override
	public @Nullable Object get(@Nullable Object key) {
		return this.held.get(checked(key));
	}

	@Override
	public boolean containsKey(@Nullable Object key) {
		return this.held.containsKey(checked(key));
	}

	@Override
	public boolean containsValue(@Nullable Object value) {
		return this.held.containsValue(checked(value));
	}

	private @Nullable Object checked(@Nullable Object asked) {
		if (asked == null && this.refusesNull && !this.held.containsKey(null) && !this.held.containsValue(null)) {
			throw new NullPointerException();
		}
		return asked;
	}

	@Override
	public Set<Map.Entry<@Nullable Object, @Nullable Object>> entrySet() {
		return this.held.entrySet();
	}

}
