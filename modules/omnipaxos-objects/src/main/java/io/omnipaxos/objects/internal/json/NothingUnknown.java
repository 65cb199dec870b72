package io.omnipaxos.objects.internal.json;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;

/**
 * Accepts an unknown component if it is null, because that is how a missing component is
 * read, too.
 */
final class NothingUnknown extends DeserializationProblemHandler {

	@Override
	public boolean handleUnknownProperty(DeserializationContext ctxt, JsonParser parser,
			ValueDeserializer<?> deserializer, Object objectOrClass, String name) {
		return parser.currentToken() == JsonToken.VALUE_NULL;
	}

}
