package io.omnipaxos.objects.internal.json;

import io.omnipaxos.objects.internal.shape.Surrogates;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;

/** Writes the keys of maps, except those that could not be read back. */
final class KeyWriter extends ValueSerializer<String> {

	@Override
	public void serialize(String key, JsonGenerator json, SerializationContext context) {
		if (!Surrogates.arePaired(key)) {
			throw new IllegalArgumentException("a key of a map contains half of a surrogate pair, as remains"
					+ " where a text was cut within an emoji");
		}
		json.writeName(key);
	}

}
