package io.omnipaxos.objects.internal.json;

import java.lang.reflect.Array;

import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.jdk.NumberDeserializers;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Reads a primitive as Jackson does, which refuses null. A missing one becomes 0 or
 * false, because it was added to its type later.
 */
final class PrimitiveReader extends DelegatingDeserializer {

	private final Class<?> type;

	PrimitiveReader(Class<?> type) {
		this(type, NumberDeserializers.find(type));
	}

	private PrimitiveReader(Class<?> type, ValueDeserializer<?> delegatee) {
		super(delegatee);
		this.type = type;
	}

	@Override
	protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegatee) {
		return new PrimitiveReader(this.type, delegatee);
	}

	@Override
	public Object getAbsentValue(DeserializationContext ctxt) {
		return Array.get(Array.newInstance(this.type, 1), 0);
	}

}
