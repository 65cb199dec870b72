package io.omnipaxos.objects.internal.json;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Returns the only object of a singleton class, after it has checked that the JSON has no
 * unknown content.
 */
final class SingletonReader extends DelegatingDeserializer {

	private final Object only;

	SingletonReader(ValueDeserializer<?> delegatee, Object only) {
		super(delegatee);
		this.only = only;
	}

	@Override
	protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegatee) {
		return new SingletonReader(delegatee, this.only);
	}

	@Override
	public Object deserialize(JsonParser parser, DeserializationContext ctxt) {
		super.deserialize(parser, ctxt);
		return this.only;
	}

}
